/** The load that repeats operations of an earlier run. */
import { expect, it } from "vitest";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { scenarioToYaml } from "../../../../shared/scenario/write.ts";
import { played, scenarioOf } from "../../kinds/program/scenario/scenarios.ts";

const load = `load:
  for: 50ms
  replay:
    - { id: 3, at: 10ms, client: 2, f: echo, value: a }
    - { id: 5, at: 20ms, client: 2, f: echo, value: b }
    - { id: 6, at: 30ms, client: 1, f: echo, value: c, uses: [5] }
    - { id: 9, at: 40ms, client: 3, f: echo, value: d }
expect: [check: { model: lin-kv, is: any }]`;

it("keeps nodes and times, and waits for a busy client and for a needed answer", () => {
  const { calls } = played(scenarioOf("echo", 3, load), { answerMs: () => 100 });
  expect(calls.map(({ call, invokedAt }) => `${call.node} ${invokedAt}`)).toEqual([
    "n1 10",
    "n2 40",
    "n1 110",
    "n0 210",
  ]);
});

it("begins an operation when those under `after` have ended", () => {
  const scenario = scenarioOf("echo", 3, load.replace("value: d", "value: d, after: [3]"));
  const { calls } = played(scenario, { answerMs: () => 100 });
  expect(calls.find(({ call }) => call.node === "n2")!.invokedAt).toBe(110);
});

it("is written as it is read", () => {
  const scenario = scenarioOf("echo", 3, load);
  expect(parseScenario(scenarioToYaml(scenario), "a.yaml")).toEqual(scenario);
});

it("has only operations of its workload", () => {
  expect(() => scenarioOf("g-set", 3, load)).toThrow('has no operation "echo"');
});

it.each([
  ["client: 3", "client: 99", "no client 99"],
  ["id: 9", "id: 3", "two operations have the id 3"],
])("refuses a replay in which %s becomes %s", (right, wrong, message) => {
  expect(() => scenarioOf("echo", 3, load.replace(right, wrong))).toThrow(message);
});
