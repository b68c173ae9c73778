/** Zones in scenario files: what is refused, and how the actions on zones are played. */
import { expect, it } from "vitest";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { scenarioToYaml } from "../../../shared/scenario/write.ts";
import { minimise } from "../../../shared/simulation/minimise.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { zonesIn } from "../../../shared/trace/zones.ts";

const parsed = (cluster: string, rest = ""): Scenario =>
  parseScenario(`name: test\ncluster: { nodes: [A, B, C], ${cluster} }\n${rest}`, "x.yaml");
const doing = (action: string): string => `steps: [{ do: { ${action} } }]`;

it.each([
  ["zones: [a, b, a]", "", 'the zone "a" appears twice'],
  ["zones: [a, b, c, d]", "", "4 zones need at least 4 nodes, and the cluster has 3"],
  ["zones: [eu west]", "", "must be 1 to 63 letters"],
  ["zones: { a: [A], b: [B] }", "", "C is in no zone"],
  ["zones: { a: [A, B], b: [B, C] }", "", '"B" is in both a and b'],
  ["zones: { a: [A, B], b: [C, D] }", "", '"D", and there is no such node'],
  ["zoneAware: false", "", '"zoneAware" needs zones'],
  ["zoneLatency: 2ms", "", '"zoneLatency" needs zones'],
  ["zones: [a, b], zoneLatency: 2s", "", "must be at most 1s"],
  ["n: 3", doing("kill-zone: a"), '"kill-zone" needs zones'],
  ["n: 3", doing("settings: { zoneAware: true }"), '"zoneAware" needs zones'],
  ["zones: [west, east]", doing("isolate-zone: wets"), 'there is no zone "wets": did you mean "west"?'],
  ["zones: [west, east]", doing("pause-zone: A"), 'there is no zone "A": the zones are west, east'],
])("refuses %s %s", (cluster, rest, sentence) => {
  expect(() => parsed(cluster, rest)).toThrow(sentence);
});

it("plays a zone that appears, and knows the state of a zone's nodes after each action", () => {
  const scenario = parsed(
    "zones: { a: [A, B], b: [C], c: [D] }, zoneLatency: 2ms",
    `steps:
  - do: [{ add: D }, { zone-latency: 1ms }]
  - { when: { settled: true }, do: { add: E } }
  - { when: { settled: true }, do: { pause-zone: b } }
  - { when: { settled: [A, B, D] }, do: [{ resume-zone: b }, { kill-zone: c }] }
  - { when: { settled: [A, B, C, E] }, do: [{ restart-zone: c }, { restart-zone: a }] }
  - { when: { settled: true }, do: { note: done } }
label: { paused: { action: pause-zone }, killed: { action: kill-zone } }
expect: [{ order: [paused, killed] }, { event: { name: kill, count: 3 } }]`,
  );
  expect(parseScenario(scenarioToYaml(scenario), "x.yaml")).toEqual(scenario);
  const { verdict, record } = simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null });
  expect([verdict.broken, verdict.verdict]).toEqual([null, "holds"]);
  expect(Object.fromEntries(zonesIn(record.events))).toEqual({ A: "a", B: "a", C: "b", D: "c", E: "b" });
});

it("a minimised scenario keeps a node for each of its zones", () => {
  const scenario = parsed("zones: [a, b]", "load: { for: 1s }");
  const { scenario: smallest } = minimise({ scenario, seed: 1, budget: 100, fails: () => true });
  expect(parseScenario(scenarioToYaml(smallest), "x.yaml").cluster.nodes).toHaveLength(2);
});
