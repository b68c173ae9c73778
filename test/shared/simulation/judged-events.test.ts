import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { sweepOver } from "../../sweep.ts";

test.each(
  sweepOver([
    { storm: "storm-broadcast", isSmaller: false },
    { storm: "storm-kv", isSmaller: true },
  ]),
)("$storm has the same verdict when only the judged events are kept", ({ storm, isSmaller }) => {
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

const onePut = (expectation: string, keepEvents: true | "judged") => {
  const text = `name: One put
cluster: { nodes: 3 }
steps: [{ at: 1s, do: [{ put: { node: node-1, key: k, value: v } }] }]
expect: [${expectation}]`;
  const scenario = parseScenario(text, "one-put.yaml");
  const { record, verdict } = simulate({
    scenario,
    seed: 1,
    version: "test",
    buggify: false,
    hasher: null,
    keepEvents,
  });
  return {
    hash: record.events.find(({ name }) => name === "reply")?.detail?.["hash"],
    verdict: verdict.verdict,
  };
};

test("replies and their causal hashes are left out with the messages, unless an expectation may mean one", () => {
  const anyReply = "{ event: { type: local, name: reply } }";
  const hash = onePut(anyReply, true).hash as string;
  expect(hash).toMatch(/^[0-9a-f]{64}$/);
  expect(onePut("{ event: { type: local, name: stored } }", "judged")).toEqual({ verdict: "holds" });
  expect(onePut(anyReply, "judged")).toEqual({ hash, verdict: "holds" });
  const withHash = `{ event: { type: local, detail: { hash: "${hash}" } } }`;
  expect(onePut(withHash, "judged")).toEqual({ hash, verdict: "holds" });
});
