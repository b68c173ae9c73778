import { describe, expect, it } from "vitest";
import { asKey } from "../../../../../shared/ids.ts";
import { increment, refusal, StrongCluster, strongPut } from "./cluster.ts";

describe("a write without a name is carried out once", () => {
  it.each([0, 1, 2, 3, 4])("when the leader is killed %i ms after it arrived", (ms) => {
    const cluster = StrongCluster.founded(3);
    const outcome = cluster.begin("node-2", increment);
    cluster.run(ms);
    cluster.kill("node-1");
    expect(outcome()).toMatchObject({ ok: true, result: 1 });
    expect(cluster.count("node-3")).toBe(1);
  });

  it.each([
    ["PROPOSE", "node-1"],
    ["APPEND", "node-2"],
  ])("when %s to %s is lost for a while, so that it is proposed again", (kind, to) => {
    const cluster = StrongCluster.founded(3);
    cluster.lose(kind, to);
    const outcome = cluster.begin("node-2", increment);
    cluster.run(400);
    cluster.lose();
    expect(outcome()).toMatchObject({ ok: true, result: 1 });
    expect(cluster.seen("PROPOSE").filter((node) => node === "node-2").length).toBeGreaterThan(1);
    expect(cluster.count("node-3")).toBe(1);
  });

  it("when its node catches up by a snapshot, and then its client is told that it may have happened", () => {
    const cluster = StrongCluster.founded(3, { keptEntries: 1 });
    cluster.lose("APPEND", "node-2");
    const outcome = cluster.begin("node-2", increment);
    for (const value of "abcd") cluster.put("node-1", "k", value);
    expect(outcome()).toMatchObject(refusal("timed_out", false));
    expect(cluster.count("node-3")).toBe(1);
  });
});

it("a retry under its name gets the first result after restarts, compaction and a lost disk", () => {
  const cluster = StrongCluster.founded(3, { keptEntries: 1 });
  const named = { ...increment, token: "once" };
  for (const call of [named, increment, increment]) cluster.order("node-1", call);
  cluster.kill("node-3");
  cluster.wipe("node-3");
  for (const node of ["node-1", "node-2", "node-3"]) cluster.restart(node);
  cluster.run(2_000);
  expect(cluster.order("node-3", named)).toMatchObject({ result: 1, repeated: true });
  expect(cluster.count("node-3")).toBe(3);
});

it.each(["node-1", "node-2", "node-3"])(
  "the first write succeeds at %s, also if it needs a snapshot first",
  (node) => {
    expect(new StrongCluster(3, { voters: 1 }).put(node, "k", "v").ok).toBe(true);
  },
);

it("a write that the dead leader got goes on right after the election", () => {
  const cluster = StrongCluster.founded(3);
  cluster.kill("node-1");
  const id = cluster.request("node-2", strongPut("k", "2"));
  cluster.lose("PRE_VOTE", "node-3");
  cluster.runUntil(() => cluster.raft("node-3").role === "leader", 1_000);
  cluster.run(10);
  expect(cluster.outcomes.get(id)?.ok).toBe(true);
});

it("a call under the name of another call is refused at any node", () => {
  const cluster = StrongCluster.founded(3);
  cluster.order("node-1", { ...increment, token: "t" });
  for (const other of [
    { args: { name: "m" } },
    { module: "bank", reducer: "open", args: { account: "ann" } },
  ])
    expect(cluster.order("node-2", { ...increment, ...other, token: "t" })).toMatchObject(
      refusal("bad_value"),
    );
  expect(cluster.order("node-3", { ...increment, token: "t" })).toMatchObject({ result: 1, repeated: true });
});

it("raised versions stay with their group through a restart", () => {
  const cluster = StrongCluster.founded(3, { splits: ["m"] });
  cluster.order("node-2", { kind: "raise-versions", from: "m", above: 1_000 });
  cluster.run(500);
  cluster.restart("node-3");
  cluster.run(1_000);
  expect(cluster.put("node-3", "x", "1")).toMatchObject({ result: { raft: { version: 1_001 } } });
  expect(cluster.put("node-1", "x", "2", { expected: { version: 1_001 } }).ok).toBe(true);
  expect(cluster.replica("node-3").strong.groups[0]!.machine.versionOffset).toBe(0);
});

it("an applied write names its version only where that is not its index", () => {
  const cluster = StrongCluster.founded(3);
  const applied = () => cluster.happenings.findLast(({ event }) => event.name === "raft-apply")!.event;
  cluster.put("node-1", "x", "1");
  expect(applied()).not.toHaveProperty("detail.version");
  cluster.order("node-2", { kind: "raise-versions", from: "", above: 1_000 });
  cluster.put("node-1", "x", "2");
  expect(applied()).toMatchObject({ detail: { values: ["2"], version: 1_001 } });
});

it("without a leader, the error names the election timeout", () => {
  const cluster = StrongCluster.founded(3);
  cluster.isolate("node-2");
  cluster.run(600);
  expect(JSON.stringify(cluster.put("node-2", "k", "v"))).toContain("raise raft.electionTimeout");
});

it("requests of one moment share their messages", () => {
  const cluster = StrongCluster.founded(3);
  cluster.happenings.length = 0;
  const ids = Array.from({ length: 50 }, (_, i) => cluster.request("node-2", strongPut(`k${i}`, "v")));
  expect(ids.every((id) => cluster.outcome(id).ok)).toBe(true);
  expect(cluster.seen("APPEND")).toEqual(["node-1", "node-1", "node-2", "node-3"]);
});

it("a minority says in time whether a write may have happened, and goes on with eventual keys", () => {
  const cluster = StrongCluster.founded(3);
  cluster.isolate("node-1");
  const start = cluster.now;
  expect(cluster.put("node-1", "k", "taken")).toMatchObject(refusal("timed_out", false));
  expect(cluster.put("node-1", "k", "refused")).toMatchObject(refusal("quorum_not_met"));
  expect(cluster.get("node-1", "k")).toBe("quorum_not_met");
  expect(cluster.now - start).toBeCloseTo(3_000);
  expect(cluster.ask("node-1", { op: "put", key: asKey("e"), value: "v", quorum: { w: 1 } }).ok).toBe(true);
  cluster.heal();
  expect(cluster.get("node-1", "k")).toBe("1");
});

it("a follower that is behind waits with a read until it has the read index", () => {
  const cluster = StrongCluster.founded(3);
  cluster.lose("APPEND", "node-3");
  cluster.put("node-1", "k", "2");
  expect(cluster.get("node-3", "k")).toBe("quorum_not_met");
  cluster.lose();
  expect(cluster.get("node-3", "k")).toBe("2");
});

describe("taking over a node's own rows", () => {
  const own = { ...increment, isReplicated: false };

  it.each([0, 1, 2, 3, 4, 5])(
    "counts them once when the node is killed after %i ms and the step is repeated",
    (ms) => {
      const cluster = StrongCluster.founded(3);
      cluster.order("node-2", own);
      cluster.begin("node-2", { kind: "take-over" });
      expect(cluster.order("node-2", own)).toMatchObject(refusal("unavailable"));
      cluster.run(ms);
      cluster.restart("node-2");
      expect(cluster.order("node-2", { kind: "take-over" }).ok).toBe(true);
      cluster.restart("node-2");
      expect(cluster.order("node-2", { ...increment, isReplicated: undefined })).toMatchObject({ result: 2 });
      expect(cluster.saved("node-2", "counter", "counters")).toEqual([]);
    },
  );

  it("moves nothing when an account exists twice, and works when one of them is closed", () => {
    const cluster = StrongCluster.founded(3);
    const open = { module: "bank", reducer: "open", args: { account: "ann" } };
    for (const call of [own, open, { ...open, isReplicated: true }]) cluster.order("node-2", call);
    expect(cluster.order("node-2", { kind: "take-over" })).toMatchObject({ error: { code: "row_exists" } });
    expect(cluster.count("node-2")).toBe(0);
    cluster.order("node-2", { ...open, reducer: "close" });
    cluster.order("node-2", { kind: "take-over" });
    expect(cluster.count("node-1")).toBe(1);
  });

  it("leaves them usable when no leader took the request", () => {
    const cluster = new StrongCluster(1);
    expect(cluster.order("node-1", { kind: "take-over" })).toMatchObject(refusal("quorum_not_met"));
    expect(cluster.order("node-1", own)).toMatchObject({ result: 1 });
  });
});
