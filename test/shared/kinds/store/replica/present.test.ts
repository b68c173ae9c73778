/** What a node tells a lab that has missed its events. */
import { expect, it } from "vitest";
import { asKey } from "../../../../../shared/ids.ts";
import { presentDetail, restatedEvents } from "../../../../../shared/kinds/store/replica/present.ts";
import { Cluster } from "./cluster.ts";

const [cart, lamp] = [asKey("cart"), asKey("lamp")];

function started(): Cluster {
  const cluster = new Cluster();
  cluster.startAll(3);
  return cluster;
}

const restated = (cluster: Cluster, name: string) =>
  restatedEvents(cluster.replica("node-1"), cluster.now).filter((event) => event.name === name);

it("has the ring, each value or its beginning, and each tombstone without a value", () => {
  const cluster = started();
  const put = (key: string, value: string) => cluster.ask("node-1", { op: "put", key: asKey(key), value });
  put(cart, "milk");
  put("book", "x".repeat(100_000));
  put(lamp, "on");
  cluster.ask("node-1", { op: "delete", key: lamp });
  const dot = expect.stringMatching(/^node-1:\d+$/);
  expect(presentDetail(cluster.replica("node-1"))).toMatchObject({
    keys: 3,
    heldValues: [
      [cart, dot, "milk"],
      [lamp, dot],
    ],
    longValues: [["book", dot, `${"x".repeat(200)}… (100000 characters)`]],
    onRing: ["node-1", "node-2", "node-3"],
    offRing: [],
  });
});

it("restates who is dead, and the hints that wait for it", () => {
  const cluster = started();
  cluster.kill("node-3");
  cluster.run(5_000);
  cluster.ask("node-1", { op: "put", key: cart, value: "milk" });
  cluster.ask("node-1", { op: "delete", key: lamp });
  expect(restated(cluster, "member").map(({ detail }) => detail)).toContainEqual(
    expect.objectContaining({ about: "node-3", status: "dead", previous: "dead", restated: true }),
  );
  expect(restated(cluster, "hint-kept")).toMatchObject([
    { op: "put", key: cart, detail: { target: "node-3" } },
    { op: "delete", key: lamp, detail: { target: "node-3" } },
  ]);
  expect(restated(cluster, "raft-charter")).toEqual([]);
});

it("restates a Raft log up to its end, with the node's role", () => {
  const cluster = started();
  expect(cluster.ask("node-1", { op: "put", key: cart, value: "milk", consistency: "strong" }).ok).toBe(true);
  cluster.run(1_000);
  const { raft } = cluster.replica("node-1").strong.groups[0]!;
  const { index, entries } = restated(cluster, "raft-append")[0]!.detail as { index: number; entries: [] };
  expect(index + entries.length - 1).toBe(raft.log.lastIndex);
  expect(JSON.stringify(entries.at(-1))).toContain("milk");
  expect(restated(cluster, "raft-role")).toMatchObject([{ detail: { group: 0, role: raft.role } }]);
  expect(restated(cluster, "raft-charter")).toHaveLength(1);
});

it("lists a write that the leader has in its log, and cannot commit", () => {
  const cluster = started();
  const put = { op: "put", key: cart, consistency: "strong" } as const;
  cluster.ask("node-1", { ...put, value: "milk" });
  const nodes = ["node-1", "node-2", "node-3"];
  const leader = nodes.find((node) => cluster.replica(node).strong.groups[0]!.raft.role === "leader")!;
  for (const node of nodes) if (node !== leader) cluster.kill(node);
  expect(cluster.ask(leader, { ...put, value: "eggs" }).ok).toBe(false);
  const log = restatedEvents(cluster.replica(leader), cluster.now).find(({ name }) => name === "raft-log");
  expect(log?.detail).toMatchObject({ unapplied: [{ key: cart, value: "eggs" }] });
});
