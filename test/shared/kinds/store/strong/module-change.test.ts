/** A cluster changes a user's module: no call is run by two versions of a reducer. */
import { expect, it } from "vitest";
import { Tables } from "../../../../../shared/node/tables/tables.ts";
import { assertModulesMayChange } from "../../../../../shared/kinds/store/strong/module-change.ts";
import { withUserModules } from "../../../../../shared/kinds/store/tables/modules.ts";
import { loaded, stock } from "../tables/user/modules.ts";
import { increment, StrongCluster } from "./cluster.ts";

const first = withUserModules([loaded(stock)]);
const doubling = withUserModules([loaded(stock.replace("+ count", "+ 2 * count"))]);
const receive = { module: "stock", reducer: "receive", args: { item: "tea", count: 5 }, isReplicated: true };
const nodes = ["node-1", "node-2", "node-3"];

function restartAll(cluster: StrongCluster, modules: typeof first): void {
  for (const node of cluster.up) cluster.kill(node);
  cluster.run(1);
  cluster.modules = modules;
  for (const node of nodes) cluster.start(node, ["node-1"]);
  cluster.run(3_000);
}

function mayChange(cluster: StrongCluster, node: string): void {
  const tables = new Tables();
  tables.applyAll({ mutations: [...(cluster.machine(node).disk.tables ?? [])] });
  assertModulesMayChange(tables, doubling);
}

it.each([
  ["changed", first, 5],
  ["added", withUserModules([]), undefined],
])("a node that missed a call gets the rows of the others after the module was %s", (_, before, left) => {
  const cluster = StrongCluster.founded(3);
  restartAll(cluster, before);
  cluster.kill("node-3");
  cluster.run(3_000);
  cluster.order("node-1", receive);
  cluster.run(500);
  for (const node of nodes) mayChange(cluster, node);
  restartAll(cluster, doubling);
  const rows = () =>
    nodes.map((node) => cluster.replica(node).strong.groups[0]!.machine.tables.row("stock", "items", "tea"));
  expect(rows()).toEqual([left, left, left]);
  cluster.order("node-3", receive);
  cluster.run(500);
  expect(rows()).toEqual(nodes.map(() => (left ?? 0) + 10));
});

it("a node with a call that is not applied may not change, unless that call is of a built-in module", () => {
  const cluster = StrongCluster.founded(3);
  restartAll(cluster, first);
  const leader = nodes.find((node) => cluster.raft(node).role === "leader")!;
  cluster.isolate(leader);
  cluster.begin(leader, increment);
  cluster.run(5);
  mayChange(cluster, leader);
  cluster.begin(leader, receive);
  cluster.run(5);
  expect(() => mayChange(cluster, leader)).toThrow(
    /^The modules have changed from stock@1#\w+ to .* not applied yet/,
  );
});
