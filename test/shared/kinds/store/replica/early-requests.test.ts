/** Requests that come while a node is on its way into the ring. */
import { expect, it } from "vitest";
import { asKey } from "../../../../../shared/ids.ts";
import { Cluster } from "./cluster.ts";

const key = asKey("k");

/** Two nodes, at the moment when `one` of them knows both alive and only one of them counts. */
function entering(one: string): Cluster {
  const cluster = new Cluster();
  cluster.start("node-1");
  cluster.run(1_000);
  cluster.start("node-2", ["node-1"]);
  cluster.runUntil(() => cluster.replica(one).members().length === 2, 1_000);
  expect(cluster.replica("node-1").ring.nodes).toEqual(["node-1"]);
  return cluster;
}

it.each(["node-1", "node-2"])("a write and a read through %s wait until there is room for them", (node) => {
  const cluster = entering(node);
  const begun = cluster.now;
  const read = cluster.request(node, { op: "get", key });
  expect(cluster.ask(node, { op: "put", key, value: "red" })).toMatchObject({ ok: true });
  expect(cluster.outcomes.get(read)).toMatchObject({ ok: true });
  expect(cluster.now - begun).toBeLessThan(1_000);
  expect(cluster.values(key)).toEqual({ "node-1": ["red"], "node-2": ["red"] });
});

it("is told for whom it waited when its time is over, and certainly did nothing", () => {
  const cluster = entering("node-1");
  const begun = cluster.now;
  // The newcomer is heard and never hears that it may enter.
  cluster.cut("node-1", "node-2");
  const outcome = cluster.ask("node-1", { op: "put", key, value: "red" });
  const message = expect.stringMatching(/node-2 is still entering the ring .* after 1000 ms/) as string;
  expect(outcome).toMatchObject({ ok: false, error: { code: "quorum_not_met", definite: true, message } });
  expect(cluster.now - begun).toBe(1_000);
  expect(cluster.values(key)).toEqual({ "node-1": [], "node-2": [] });
});

it("is refused at once where nobody is on the way", () => {
  const cluster = new Cluster();
  cluster.start("node-1");
  const begun = cluster.now;
  expect(cluster.ask("node-1", { op: "put", key, value: "red" })).toMatchObject({
    ok: false,
    error: { message: expect.stringContaining("add nodes") as string },
  });
  expect(cluster.now).toBe(begun);
});
