/** A lab joins a real cluster in which one node has left and another is dead. */
import { afterAll, expect, it } from "vitest";
import { isRestated } from "../../../../shared/trace/state/present.ts";
import { eventually, TestCluster, type TestNode } from "../cluster.ts";
import { closeLabs, TestLab } from "./test-lab.ts";

const cluster = new TestCluster();
afterAll(() => {
  closeLabs();
  return cluster.end();
});

it("learns the ring, the dead member and the hints for it, and sees a stop that stays", async () => {
  const flags = ["--on-terminate=stay", "--shutdown-delay=0"];
  const [one, two, dead, gone] = (await cluster.startMany(4, { flags })) as [
    TestNode,
    TestNode,
    TestNode,
    TestNode,
  ];
  await gone.leave();
  await dead.signal("SIGKILL");
  await eventually("the verdict", async () => (await one.beliefs())["node-3"] === "dead");
  await one.put("x", "1");
  const labs = await Promise.all([one, two].map(async ({ address }) => (await TestLab.join(address)).tell()));
  expect(labs[0]!.events[0]!.detail).toMatchObject({
    onRing: ["node-1", "node-2", "node-3"],
    offRing: ["node-4"],
  });
  const restated = labs.flatMap(({ events }) => events.filter(isRestated));
  const facts = restated.map(({ name, key, detail }) => ({ name, key, ...detail }));
  expect(facts).toContainEqual(expect.objectContaining({ name: "member", about: "node-3", status: "dead" }));
  expect(facts).toContainEqual(expect.objectContaining({ name: "hint-kept", key: "x", target: "node-3" }));
  expect((await one.signal("SIGTERM")).code).toBe(0);
  expect((await labs[0]!.closed).reason).toBe("ended");
});
