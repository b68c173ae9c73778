/** Calls on node-local tables with an idempotency key. */
import { expect, it } from "vitest";
import { idempotencyWindow } from "../../../../../shared/clock/dotted.ts";
import { increment, refusal, StrongCluster } from "../strong/cluster.ts";

const node = "node-1";
const local = { ...increment, isReplicated: false, token: "t1" };
const records = (cluster: StrongCluster) =>
  [...(cluster.machine(node).disk.calls ?? [])].map(({ key }) => key);

/** A tick at a much later time, without the gossip in between. */
function tickAfter(cluster: StrongCluster, ms: number): string[] {
  const { mutations } = cluster.replica(node).step({ kind: "tick" }, cluster.now + ms);
  return mutations.filter(({ table, row }) => table === "calls" && row === undefined).map(({ key }) => key);
}

it("gives a retry the first result, also after a restart, and refuses another call with the key", () => {
  const cluster = new StrongCluster(1);
  expect(cluster.order(node, local)).toEqual({ ok: true, result: 1, changed: 1 });
  cluster.restart(node);
  expect(cluster.order(node, local)).toEqual({ ok: true, result: 1, changed: 1, repeated: true });
  for (const other of [{ args: { name: "m" } }, { reducer: "reset" }, { isReplicated: true }])
    expect(cluster.order(node, { ...local, ...other })).toMatchObject(refusal("bad_value"));
  expect(cluster.order(node, { ...local, token: undefined })).toMatchObject({ result: 2 });
  expect(records(cluster)).toEqual(["t1"]);
});

it("repeats a refusal, so that a late copy of the call has no effect", () => {
  const cluster = new StrongCluster(1);
  const close = { module: "bank", reducer: "close", args: { account: "ann" }, token: "t1" };
  expect(cluster.order(node, close)).toMatchObject({ error: { code: "no_such_account" } });
  cluster.order(node, { ...close, reducer: "open", token: undefined });
  expect(cluster.order(node, close)).toMatchObject({ error: { code: "no_such_account" } });
});

it("recognises a retry while memory is full", () => {
  const cluster = new StrongCluster(1);
  cluster.order(node, local);
  cluster.input(node, {
    kind: "command",
    command: { kind: "memory", level: "no-writes", contents: "", advice: "" },
  });
  expect(cluster.order(node, local)).toMatchObject({ result: 1, repeated: true });
  expect(cluster.order(node, { ...local, token: "t2" })).toMatchObject(refusal("out_of_memory"));
});

it("recognises a retry after a take-over, but not a call that the take-over did not move", () => {
  const cluster = StrongCluster.founded(3);
  cluster.order(node, local);
  cluster.order(node, { kind: "take-over" });
  expect(cluster.order(node, { ...local, isReplicated: undefined })).toMatchObject({ repeated: true });
  cluster.order(node, { ...local, token: "t2" });
  expect(cluster.order(node, { ...increment, token: "t2" })).toMatchObject(refusal("bad_value"));
  expect(cluster.count(node)).toBe(1);
});

it("deletes a record after a day of running time, whatever the wall clock says", () => {
  const cluster = new StrongCluster(1);
  cluster.order(node, local);
  cluster.restart(node);
  cluster.input(node, { kind: "wall", offset: 2 * idempotencyWindow, driftPpm: 0 });
  expect(tickAfter(cluster, idempotencyWindow - 1_000)).toEqual([]);
  expect(tickAfter(cluster, idempotencyWindow + 1_000)).toEqual(["t1"]);
});
