import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { detailOf } from "../../../../../shared/events/typed.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../../shared/simulation/simulate.ts";

it("nodes that leave together pass their hints to a node that stays", () => {
  const file = join(import.meta.dirname, "../../../../broken/scenarios/hints-passed-back.yaml");
  const scenario = parseScenario(readFileSync(file, "utf8"), file);
  const { record } = simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null });
  const passed = record.events
    .filter(({ name }) => name === "hints-passed")
    .map((event) => `${event.node} to ${detailOf(event, "hints-passed").to}`);
  expect(new Set(passed)).toEqual(new Set(["A to C", "B to C"]));
});
