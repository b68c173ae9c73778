/** Node-local tables in the cuts of real replicas, and where a restore puts them. */
import { expect, it } from "vitest";
import { asNodeId } from "../../../../../shared/ids.ts";
import { Content, groupSources } from "../../../../../shared/kinds/store/cluster-snapshots/content.ts";
import { placedTables } from "../../../../../shared/kinds/store/cluster-snapshots/local-changes.ts";
import { Strategies } from "../../../../../shared/kinds/store/replication/strategies/behaviours.ts";
import { Runtime } from "../../../../../shared/kinds/store/tables/runtime.ts";
import { increment, refusal, StrongCluster } from "../strong/cluster.ts";

const [one, two] = [asNodeId("node-1"), asNodeId("node-2")];
const local = { ...increment, isReplicated: false };
const counter = (value: number) => new Map([["counter/counters/n", ["counter", "counters", "n", value]]]);

function snapshotOf(cluster: StrongCluster): Content {
  const outcome = cluster.order(one, { kind: "cluster-snapshot" });
  cluster.run(300);
  const epoch = Number(outcome.ok && outcome.result);
  const cuts = new Map(cluster.up.map((node) => [node, cluster.replica(node).takeCut(epoch)!]));
  const facts = new Map(cuts.entries().map(([node, cut]) => [node, cut.facts]));
  const content = new Content(new Strategies({}), groupSources(facts.get(one)!, facts));
  for (const [node, cut] of cuts) for (const row of cut.rows()) content.add(node, row);
  return content;
}

it("counts the rows of a take-over once when the node has not learned of its commit", () => {
  const cluster = StrongCluster.founded(3);
  cluster.order(two, local);
  cluster.lose("APPEND", two);
  cluster.begin(two, { kind: "take-over" });
  cluster.run(50);
  const content = snapshotOf(cluster);
  expect(content.ownTables.get(two)!.taking).not.toBeNull();
  expect(content.rows).toEqual(counter(1));
  expect(content.localTables().get(two)).toEqual({ rows: new Map(), wereTaken: true });
});

it("keeps the rows of a take-over that is not committed, and does not replace them meanwhile", () => {
  const cluster = StrongCluster.founded(3);
  cluster.order(two, local);
  cluster.lose("PROPOSE", one);
  cluster.begin(two, { kind: "take-over" });
  const range = { kind: "replace-rows", after: "", upTo: null, rows: [] } as const;
  expect(cluster.order(two, { kind: "replace-local-rows", range, wereTaken: false })).toMatchObject(
    refusal("unavailable"),
  );
  const content = snapshotOf(cluster);
  expect(content.rows.size).toBe(0);
  expect(content.localTables().get(two)).toEqual({ rows: counter(1), wereTaken: false });
});

it("combines moved rows as a take-over does, and refuses those that cannot be combined", () => {
  const cluster = StrongCluster.founded(3);
  const move = (from = two) =>
    placedTables(
      snapshotOf(cluster).localTables(),
      { moved: new Map([[from, one]]), skipped: new Set() },
      new Runtime().modules,
    );
  for (const node of [one, two, two]) cluster.order(node, local);
  expect(Object.fromEntries(move() as ReadonlyMap<string, unknown>)).toEqual({
    "node-1": { rows: counter(3), wereTaken: false },
    "node-2": { rows: new Map(), wereTaken: false },
    "node-3": { rows: new Map(), wereTaken: false },
  });
  expect(move(asNodeId("typo"))).toBe("The snapshot has no node-local tables of typo.");
  for (const node of [one, two])
    cluster.order(node, { module: "bank", reducer: "open", args: { account: "ann" } });
  expect(move()).toMatch(/cannot move to node-1, which gets another row "ann" in bank\/accounts/);
});
