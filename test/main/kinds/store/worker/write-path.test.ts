/** The short cuts of a plain put, on real nodes without a lab. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";

let cluster: TestCluster;
let node: TestNode;
beforeEach(async () => {
  cluster = new TestCluster();
  node = (await cluster.startMany(2, { flags: [patient, "--n=2"] }))[0]!;
});
afterEach(() => cluster.end());

it("the stamp of an answer is still known after a SIGKILL", async () => {
  const stampOf = async (query = "") =>
    (
      (await node.put("k", "v", undefined, query)).body as {
        vector_clock: { clocks: Record<string, number> };
      }
    ).vector_clock.clocks;
  const before = await stampOf();
  for (const each of cluster.started) await each.signal("SIGKILL");
  node = await cluster.restart(node, { flags: [patient, "--n=2"] });
  expect((await stampOf("?w=1"))["node-2"]).toBeGreaterThanOrEqual(before["node-2"]!);
});

const sent = async () => {
  const metrics = await (await fetch(`http://${node.address}/metrics`)).text();
  return Number(/^\w*(?:bytes_sent|sent_bytes)\w* (\d+)/m.exec(metrics)![1]);
};

it("copies travel without the names of their fields", async () => {
  const before = await sent();
  await Promise.all(Array.from({ length: 200 }, () => node.put("k", "v")));
  expect(((await sent()) - before) / 200).toBeLessThan(220);
});
