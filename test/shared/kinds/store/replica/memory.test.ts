/** What a node still stores at each level of its memory. */
import { describe, expect, it } from "vitest";
import { asKey, asRequestId } from "../../../../../shared/ids.ts";
import type { StrongAsk } from "../../../../../shared/kinds/store/replica/types.ts";
import type { MemoryLevel } from "../../../../../shared/kinds/store/replication/memory.ts";
import type { ClientRequest } from "../../../../../shared/kinds/store/replication/types.ts";
import { Cluster } from "./cluster.ts";

const [old, fresh] = [asKey("old"), asKey("fresh")];
const refused = { ok: false, error: { code: "out_of_memory", definite: true } };
const put = (key = fresh, more: Partial<ClientRequest> = {}) =>
  ({ op: "put", key, value: "x", ...more }) as const;

function started(nodes = 3, quorum = { n: 3, r: 2, w: 2 }) {
  const cluster = new Cluster(quorum);
  cluster.startAll(nodes);
  const setLevel = (node: string, level: MemoryLevel) =>
    cluster.input(node, { kind: "command", command: { kind: "memory", level, contents: "", advice: "" } });
  return { cluster, setLevel };
}

describe("eventual keys", () => {
  it.each(["no-writes", "no-copies", "no-keys"] as const)(
    "are read and deleted, not written, at %s",
    (level) => {
      const { cluster, setLevel } = started();
      cluster.ask("node-1", put(old, { quorum: { w: 3 } }));
      for (const node of cluster.up) setLevel(node, level);
      expect(cluster.ask("node-1", put())).toMatchObject(refused);
      expect(cluster.ask("node-1", { op: "get", key: old }).ok).toBe(true);
      expect(cluster.ask("node-1", { op: "delete", key: old, quorum: { w: 3 } }).ok).toBe(true);
      expect(cluster.ask("node-1", { op: "delete", key: asKey("absent") }).ok).toBe(level !== "no-keys");
      expect(cluster.up.filter((node) => cluster.replica(node).keys.has(fresh))).toEqual([]);
    },
  );

  it("are refused by a full owner, also through another node", () => {
    const { cluster, setLevel } = started(2, { n: 1, r: 1, w: 1 });
    const [owner] = cluster.replica("node-1").owners(fresh);
    const other = cluster.up.find((node) => node !== owner)!;
    setLevel(owner!, "no-writes");
    expect(cluster.ask(other, put())).toMatchObject(refused);
  });

  it("are still copied to a node that refuses clients", () => {
    const { cluster, setLevel } = started();
    setLevel("node-3", "no-writes");
    expect(cluster.ask("node-1", put(fresh, { quorum: { w: 3 } })).ok).toBe(true);
  });

  it("reach an overfull node on no way and are not acknowledged by it, until it has room", () => {
    const { cluster, setLevel } = started();
    setLevel("node-3", "no-copies");
    expect(cluster.ask("node-1", put(fresh, { quorum: { w: 3 } }))).toMatchObject({
      error: { code: "timed_out" },
    });
    for (const node of ["node-1", "node-3"]) {
      const read = cluster.ask(node, { op: "get", key: fresh, quorum: { r: 3 } });
      expect(read).toMatchObject({ result: { state: { versions: [{ value: "x" }] } } });
      for (const peer of cluster.up.filter((each) => each !== node))
        cluster.input(node, {
          kind: "command",
          command: { kind: "compare", exchange: `${node} ${peer}`, peer },
        });
    }
    cluster.run(4_000);
    expect(cluster.replica("node-3").keys.size).toBe(0);
    expect(cluster.replica("node-3").waitsFor).toEqual([expect.stringContaining("waits for memory")]);
    setLevel("node-3", "free");
    cluster.runUntil(() => cluster.replica("node-3").keys.has(fresh), 10_000);
  });

  it("are not handed over to an overfull node, whose join waits for them", () => {
    const { cluster, setLevel } = started(2);
    cluster.ask("node-1", put());
    cluster.start("node-3", ["node-1"]);
    setLevel("node-3", "no-copies");
    cluster.run(3_000);
    expect([cluster.replica("node-3").keys.size, cluster.replica("node-1").ring.nodes.length]).toEqual([
      0, 2,
    ]);
    setLevel("node-3", "free");
    cluster.settle(3);
    expect(cluster.replica("node-3").keys.size).toBe(1);
  });
});

describe("strong keys", () => {
  const strong = { consistency: "strong" } as const;
  function founded() {
    const { cluster, setLevel } = started();
    cluster.runUntil(() => cluster.ask("node-1", put(old, strong)).ok, 20_000);
    cluster.run(1_000);
    const group = (node: string) => cluster.replica(node).strong.groups[0]!;
    const leader = cluster.up.find((node) => group(node).raft.role === "leader")!;
    return { cluster, setLevel, group, leader, follower: cluster.up.find((node) => node !== leader)! };
  }

  it("are read and deleted by overfull nodes, also in a transaction", () => {
    const { cluster, setLevel, follower } = founded();
    for (const node of cluster.up) setLevel(node, "no-copies");
    const transact = (id: string, success: Extract<StrongAsk, { kind: "transaction" }>["success"]) => {
      const asked = { kind: "transaction", compare: [], success, failure: [] } as const;
      cluster.input(follower, { kind: "request", id: asRequestId(id), request: { kind: "strong", asked } });
      cluster.runUntil(() => cluster.called.has(id), 2_000);
      return cluster.called.get(id);
    };
    expect(cluster.ask(follower, put(fresh, strong))).toMatchObject(refused);
    expect(transact("put", [{ kind: "put", key: fresh, value: "x" }])).toMatchObject(refused);
    expect(cluster.ask(follower, { op: "get", key: old, ...strong }).ok).toBe(true);
    expect(transact("delete", [{ kind: "delete", key: old }])).toMatchObject({ ok: true });
    expect(cluster.ask(follower, { op: "delete", key: old, ...strong }).ok).toBe(true);
    expect(cluster.happenings.findLast(({ event }) => event.name === "raft-request")).toMatchObject({
      event: { detail: { request: "delete", type: "transaction", keys: [old] } },
    });
  });

  it("are not appended by an overfull follower, which catches up when it has room", () => {
    const { cluster, setLevel, group, leader, follower } = founded();
    setLevel(follower, "no-copies");
    const { lastIndex } = group(follower).raft.log;
    expect(cluster.ask(leader, put(fresh, strong)).ok).toBe(true);
    cluster.run(1_000);
    expect(group(follower).raft.log.lastIndex).toBe(lastIndex);
    setLevel(follower, "free");
    cluster.runUntil(() => group(follower).raft.log.commit > lastIndex, 2_000);
  });

  it("are not appended by an overfull leader for another node", () => {
    const { cluster, setLevel, group, leader, follower } = founded();
    setLevel(leader, "no-copies");
    const { lastIndex } = group(leader).raft.log;
    expect(cluster.ask(follower, put(fresh, strong)).ok).toBe(false);
    expect(group(leader).raft.log.lastIndex).toBe(lastIndex);
  });
});

it("a full node calls only the reducers that delete", () => {
  const { cluster, setLevel } = started(1, { n: 1, r: 1, w: 1 });
  const call = (reducer: string) =>
    cluster.call("node-1", { module: "counter", reducer, args: { name: "a" } });
  call("add");
  setLevel("node-1", "no-writes");
  expect(call("add")).toMatchObject(refused);
  expect(call("reset")).toMatchObject({ ok: true, result: 1 });
});
