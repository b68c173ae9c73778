/** What the core counts as in flight, and what it refuses while its host reports overload. */
import { expect, it } from "vitest";
import { asKey, asNodeId } from "../../../../../shared/ids.ts";
import { valueBytes } from "../../../../../shared/kinds/store/replication/in-flight.ts";
import { Cluster } from "./cluster.ts";

const key = asKey("k");
const put = { op: "put", key, value: "x".repeat(50_000) } as const;

function started(nodes: number, quorum = { n: 3, r: 2, w: 2 }) {
  const cluster = new Cluster(quorum);
  cluster.startAll(nodes);
  const overload = (node: string, isOverloaded = true) =>
    cluster.input(node, { kind: "command", command: { kind: "overload", isOverloaded } });
  const retained = () => cluster.up.reduce((sum, node) => sum + cluster.replica(node).retainedBytes, 0);
  return { cluster, overload, retained };
}

it("a write counts after its response, until the silent owner has a hint", () => {
  const { cluster, retained } = started(3);
  cluster.lose("REPLICATE", "node-3");
  expect(cluster.ask("node-1", put).ok).toBe(true);
  expect(retained()).toBeGreaterThan(50_000);
  cluster.runUntil(() => retained() === 0, 10_000);
  expect(cluster.replica("node-1").hints()).toMatchObject([{ target: "node-3" }]);
});

it.each([undefined, "token"])("a forwarded write counts at its coordinator, with the token %s", (token) => {
  const { cluster, retained } = started(3, { n: 2, r: 2, w: 2 });
  const owners = cluster.replica("node-1").owners(key);
  cluster.lose(token === undefined ? "REPLICATE" : "READ", owners[1]);
  const id = cluster.request(
    cluster.up.find((node) => !owners.includes(node))!,
    { ...put, ...(token && { token }) },
  );
  cluster.run(50);
  expect([cluster.outcomes.has(id), retained() > 50_000]).toEqual([false, true]);
  cluster.runUntil(() => retained() === 0, 10_000);
});

it("a read that waits for an owner counts only the values that the node does not have", () => {
  const { cluster, retained } = started(3);
  cluster.ask("node-1", { ...put, quorum: { w: 3 } });
  cluster.lose("READ", "node-3");
  expect(cluster.ask("node-1", { op: "get", key }).ok).toBe(true);
  expect(retained()).toBe(0);

  cluster.heal();
  cluster.lose("REPLICATE", "node-1");
  cluster.ask("node-2", { ...put, value: "y".repeat(50_000) });
  cluster.lose("READ", "node-3");
  cluster.ask("node-1", { op: "get", key });
  expect(cluster.replica("node-1").retainedBytes).toBeGreaterThan(50_000);
  cluster.runUntil(() => retained() === 0, 10_000);
});

it("an overloaded owner refuses forwarded puts, and nothing else", () => {
  const { cluster, overload } = started(3, { n: 2, r: 2, w: 2 });
  const owners = cluster.replica("node-1").owners(key);
  const other = cluster.up.find((node) => !owners.includes(node))!;
  for (const owner of owners) overload(owner);
  expect(cluster.ask(other, put)).toMatchObject({ ok: false, error: { code: "busy", definite: true } });
  expect(cluster.ask(owners[0]!, put).ok).toBe(true);
  for (const op of ["get", "delete"] as const) expect(cluster.ask(other, { op, key }).ok).toBe(true);
});

it("overloaded nodes elect a leader and replicate, and a forwarded strong write waits until the leader has room", () => {
  const { cluster, overload } = started(3);
  const strong = { ...put, consistency: "strong" } as const;
  const groupOf = (node: string) => cluster.replica(node).strong.groups[0];
  for (const node of cluster.up) overload(node);
  cluster.ask("node-1", { op: "get", key, consistency: "strong" });
  const leader = asNodeId(cluster.up.find((node) => groupOf(node)?.raft.role === "leader")!);

  const bytes = valueBytes(put.value);
  const own = cluster.request(leader, strong);
  cluster.runUntil(() => groupOf(leader)!.requests.loggedBytes === bytes, 1_000);
  cluster.runUntil(() => cluster.outcomes.has(own), 1_000);
  expect([cluster.outcomes.get(own)!.ok, groupOf(leader)!.requests.loggedBytes]).toEqual([true, 0]);

  const { lastIndex } = groupOf(leader)!.raft.log;
  const follower = cluster.up.find((node) => node !== leader)!;
  const forwarded = cluster.request(follower, strong);
  cluster.run(50);
  expect(groupOf(leader)!.raft.log.lastIndex).toBe(lastIndex);
  overload(leader, false);
  cluster.runUntil(() => groupOf(follower)!.requests.loggedBytes === bytes, 10_000);
  cluster.runUntil(() => cluster.outcomes.has(forwarded), 10_000);
  expect(cluster.outcomes.get(forwarded)!.ok).toBe(true);
});
