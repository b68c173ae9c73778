import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";

test.each([
  { storm: "storm-kv", isSmaller: true },
  { storm: "storm-broadcast", isSmaller: false },
])("$storm has the same verdict when only the judged events are kept", ({ storm, isSmaller }) => {
  const text = readFileSync(new URL(`../../../assets/scenarios/${storm}.yaml`, import.meta.url), "utf8");
  const options = {
    scenario: parseScenario(text, `${storm}.yaml`),
    seed: 1,
    version: "test",
    buggify: true,
    hasher: null,
  };
  const whole = simulate(options);
  const judged = simulate({ ...options, keepEvents: "judged" });
  expect(judged.verdict).toEqual(whole.verdict);
  expect(judged.events).toBe(whole.events);
  expect(judged.record.events.length < whole.events).toBe(isSmaller);
});
