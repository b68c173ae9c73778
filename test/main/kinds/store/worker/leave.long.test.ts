/** Leaves of real processes that take many seconds. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { asNodeId } from "../../../../../shared/ids.ts";
import { patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster.end());

const keys = Array.from({ length: 40 }, (_, i) => `key-${i}`);
const oneCopy = ["--n=1", "--r=1", "--w=1", patient];

const leave = async (some: TestNode[]) => Promise.all(some.map(async (node) => (await node.leave()).code));

async function expectAllAt(node: TestNode): Promise<void> {
  for (const key of keys) expect((await node.get(key)).status, key).toBe(200);
}

it("a leave goes on for as long as its keys move", async () => {
  const [one, two] = (await cluster.startMany(2, { flags: oneCopy, control: true })) as [TestNode, TestNode];
  // Each value fills a batch.
  for (const key of keys) await one.put(key, "v".repeat(200_000));
  const rule = { do: "delay", message: "HANDOVER", from: asNodeId("node-2"), by: 800 } as const;
  two.tell({ kind: "rules", rules: [{ id: 1, rule, seen: {} }] });
  await two.fence();
  const began = performance.now();
  expect(await two.leave()).toEqual({ code: 0, signal: null });
  expect(performance.now() - began).toBeGreaterThan(10_000);
  expect(two.stderr).toMatch(/keys are still to be handed over/);
  await expectAllAt(one);
});

it("four of seven nodes leave at once, and then the others stop together", async () => {
  const nodes = await cluster.startMany(7, { flags: [patient] });
  for (const key of keys) await nodes[0]!.put(key, "v".repeat(100_000));
  expect(await leave(nodes.slice(3))).toEqual([0, 0, 0, 0]);
  expect(await nodes[0]!.ring()).toHaveLength(3);
  await expectAllAt(nodes[0]!);
  expect(await leave(nodes.slice(0, 3))).toEqual([0, 0, 0]);
});
