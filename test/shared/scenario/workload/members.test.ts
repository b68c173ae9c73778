/** A scenario's load goes to the members of the moment. */
import { expect, it } from "vitest";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { expand } from "../../../../shared/scenario/plan.ts";
import type { Scenario } from "../../../../shared/scenario/schema.ts";
import { scenarioToYaml } from "../../../../shared/scenario/write.ts";
import { played } from "../../../../shared/kinds/store/experiment/play.ts";
import { finish } from "../../../../shared/work.ts";

const scenarioOf = (load: string, cluster = ""): Scenario =>
  parseScenario(
    `name: Members
cluster: { nodes: [A, B, C], virtualNodes: 4, ${cluster} }
load: { rate: 60, for: 5s, keys: 10, ${load} }
steps: [{ at: 1s, do: [{ add: D }, { add: E }] }, { after: 500ms, do: { remove: A } }]`,
    "members.yaml",
  );

/** The nodes of the calls, in the order in which they were made. */
function askedIn(scenario: Scenario, from = 0, to = Infinity): string[] {
  const { calls } = finish(played(scenario, 1)).result().record;
  return calls.flatMap(({ call, invokedAt }) => (from <= invokedAt && invokedAt < to ? call.node : []));
}

const distinct = (nodes: readonly string[]): string => [...new Set(nodes)].sort().join("");

it.each(["clients: 3", "client: { retries: 0 }"])(
  "new nodes get their share, and a removed one gets nothing: %s",
  (load) => {
    const late = askedIn(scenarioOf(load), 3_000);
    expect(distinct(late)).toBe("BCDE");
    for (const own of Map.groupBy(late, (node) => node).values())
      expect(Math.abs(own.length / late.length - 1 / 4)).toBeLessThan(0.1);
  },
);

it("a request that has waited for its client goes to the members of the time when it is sent", () => {
  // One client takes about 6 s for the requests of the first second.
  const slow = scenarioOf("clients: 1", "capacity: { rate: 3 }");
  expect(distinct(askedIn({ ...slow, load: { ...slow.load!, for: 1_000 } }, 3_000))).toBe("BCDE");
});

it("the plan repeats the run, and without `followsMembers` each request keeps the node that it names", () => {
  const scenario = scenarioOf("client: { retries: 0 }");
  const text = scenarioToYaml(expand(scenario, 1));
  expect(askedIn(parseScenario(text, "plan.yaml"))).toEqual(askedIn(scenario));
  expect(distinct(askedIn(parseScenario(text.replace(/ *followsMembers.*\n/, ""), "plan.yaml")))).toBe("ABC");
});

it("a client that sticks keeps its node", () => {
  expect(distinct(askedIn(scenarioOf("clients: 3, stick: true")))).toBe("ABC");
});
