/** `expect` adds to the load's check, and only an expectation that names a check replaces it. */
import { expect, it } from "vitest";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { onlyExpectation } from "../../../../shared/scenario/workload/defaults.ts";
import { scenarioToYaml } from "../../../../shared/scenario/write.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { scenarioOf as programScenario } from "../../kinds/program/scenario/scenarios.ts";
import { scenarioOf as systemScenario } from "../../kinds/system/scenario/scenarios.ts";

const share = "{ operations: { outcome: ok, share: 0.5 } }";
const check = (model: string, more = {}) => ({ check: { model, is: "valid", ...more } });
const explained = { "explained-reads": "unless-lost" };

const scenarioOf = (cluster: string, load: string, expected: string) =>
  parseScenario(`name: x\ncluster: { ${cluster} }\nload: { ${load} }\nexpect: [${expected}]`, "x.yaml");

it.each([
  ["", share, [explained]],
  ["", "{ no-lost-writes: true }", [explained]],
  ["", "{ explained-reads: true }", []],
  ["", "{ lost-writes: { at-least: 1 } }", []],
  ["", "{ check: { model: kv, is: invalid } }", []],
  ["", "{ check: { model: kv, only: strong } }", [explained]],
  ["consistency: strong", share, [check("kv")]],
  ["consistency: strong", "{ check: { model: session } }", []],
  ["consistency: strong", "{ check: { model: kv, is: any } }", []],
  ["consistency: strong, mix: { mint: 1 }", "{ check: { model: kv } }", [check("unique-ids")]],
  ["workload: unique-ids", "{ unique-ids: false }", []],
])("the store's load { %s } with %s gains %j", (load, written, added) => {
  const scenario = scenarioOf("nodes: 3", `for: 1s, ${load}`, written);
  expect(scenario.expect.slice(1)).toEqual(added);
  expect(parseScenario(scenarioToYaml(scenario), "x.yaml").expect).toEqual(scenario.expect);
});

it.each([
  [share, [{ workload: {} }]],
  ["{ workload: { maelstromRules: true } }", []],
  ["{ check: { model: lin-kv, is: any } }", []],
])("a program's load with %s gains %j", (written, added) => {
  const scenario = programScenario("lin-kv", 3, `load: { for: 1s }\nexpect: [${written}]`);
  expect(scenario.expect.slice(1)).toEqual(added);
});

it.each([
  [share, [check("lin-kv")]],
  ["{ workload: { availability: 0.9 } }", [check("lin-kv")]],
  ["{ check: { model: lin-kv, is: invalid } }", []],
])("a load of real servers with %s gains %j", (written, added) => {
  const scenario = systemScenario(`load: { for: 1s, workload: lin-kv }\nexpect: [${written}]`);
  expect(scenario.expect.slice(1)).toEqual(added);
});

it.each([
  ["", [check("lin-kv")]],
  [", { check: { model: lin-kv, is: invalid } }", [check("lin-kv", { is: "any" })]],
  [", { check: { model: session } }", [check("session", { is: "any" })]],
])("the file of one expectation, taken from [share%s], gains %j", (others, added) => {
  const whole = systemScenario(`load: { for: 1s, workload: lin-kv }\nexpect: [${share}${others}]`);
  const file = scenarioToYaml({ ...whole, expect: onlyExpectation(whole, 0) });
  expect(parseScenario(file, "x.yaml").expect.slice(1)).toEqual(added);
});

/** The write reaches only A and B, which then lose their disks. */
const lossy = (expected: string) => `name: x
cluster: { kind: register, nodes: [A, B, C] }
rarePaths: false
load: { for: 1s }
steps:
  - do: [{ isolate: C }, { put: { node: A, key: k, value: v } }]
  - do: [{ kill: A }, { kill: B }, { wipe: A }, { wipe: B }, { restart: A }, { restart: B }, { heal: all }]
expect: [${expected}]`;
const some = "{ operations: { outcome: ok, at-least: 1 } }";

it.each([
  [some, "violated"],
  [`${some}, { check: { model: kv, is: invalid } }`, "holds"],
  [`${some}, { check: { model: kv, is: any } }`, "holds"],
  ["{ check: { model: kv, is: any } }", "unknown"],
])("a run that loses a write, and expects %s, is judged %s", (expected, verdict) => {
  const scenario = parseScenario(lossy(expected), "x.yaml");
  const run = simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null });
  expect(run.verdict.verdict).toBe(verdict);
});

it("the added check of eventual keys counts a write that succeeded only when it was retried", () => {
  const text = `name: x
cluster: { nodes: [A, B, C], virtualNodes: 2, replication: { consistency: { s: strong } } }
rarePaths: false
load: { for: 2s, prefixes: [s, e] }
steps: [{ at: 500ms, do: [{ kill: C }, { delete: { node: C, key: s1 } }, { restart: C }] }]
expect: [{ check: { model: kv, only: strong } }]`;
  const scenario = parseScenario(text, "x.yaml");
  const { verdict } = simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null });
  expect(verdict.results).toMatchObject([{ verdict: "holds" }, { verdict: "holds" }]);
});
