/** A node whose disk is too slow for a goodbye: its leave makes no progress. */
import { expect, it } from "vitest";
import { RunningLab } from "../running-lab.ts";

it("is removed only when it is asked for a second time", async () => {
  const lab = await RunningLab.start({});
  const names = (await lab.state()).nodes.map(({ id }) => id);
  await lab.untilAlive(names);
  const { node } = await lab.call("node.add", {});
  await lab.untilAlive([...names, node]);
  await lab.call("disk.fault", { node, fault: { kind: "slow", ms: 15_000 } });
  await expect(lab.call("node.remove", { node })).rejects.toThrow(/has not (left|ended)/);
  expect((await lab.state()).nodes.map(({ id }) => id)).toContain(node);
  await lab.call("node.remove", { node });
  expect((await lab.state()).nodes.map(({ id }) => id)).toEqual(names);
  await lab.untilAlive(names);
  await lab.close();
});
