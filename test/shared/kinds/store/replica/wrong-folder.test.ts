/** A start on a wrong, empty folder, such as a volume that is not mounted, proves nothing about the right one. */
import { expect, it } from "vitest";
import { asKey } from "../../../../../shared/ids.ts";
import { StrongCluster } from "../strong/cluster.ts";
import { nothingRestored } from "./nothing-restored.ts";

const three = ["node-1", "node-2", "node-3"];
const two = three.slice(1);
const key = asKey("eventual");

it.each(["killed", "stopped"])("two of three nodes lose nothing by three such starts, each %s", (how) => {
  const cluster = StrongCluster.founded(3);
  cluster.kill("node-1");
  cluster.run(2_000);
  expect(cluster.put("node-2", "k", "2").ok).toBe(true);
  expect(cluster.ask("node-2", { op: "put", key, value: "kept" }).ok).toBe(true);
  const folders = two.map((node) => cluster.machine(node).disk);
  const members = two.map((node) => cluster.raft(node).self);
  for (const node of two) {
    cluster.kill(node);
    cluster.machine(node).disk = nothingRestored;
  }
  cluster.start("node-1", three);
  for (let start = 0; start < 3; start++) {
    for (const node of two) cluster.start(node, three);
    cluster.run(3_000);
    expect(cluster.replica("node-1").waitsFor).toEqual([
      expect.stringContaining("The vote of node-2 and node-3 is in a different data directory"),
    ]);
    for (const node of two) {
      if (how === "stopped") cluster.leave(node);
      cluster.run(1_500);
      cluster.kill(node);
    }
  }
  for (const [i, node] of two.entries()) {
    cluster.machine(node).disk = folders[i]!;
    cluster.start(node, three);
  }
  cluster.settle(3);
  cluster.run(2_000);
  expect(three.map((node) => cluster.get(node, "k"))).toEqual(["2", "2", "2"]);
  expect(two.map((node) => cluster.raft(node).self)).toEqual(members);
  for (const node of three)
    expect(cluster.ask(node, { op: "get", key })).toMatchObject({
      result: { state: { versions: [{ value: "kept" }] } },
    });
});
