/** The lab does not remove a real node that has node-local rows. */
import { expect, it, onTestFinished } from "vitest";
import { RunningLab } from "./running-lab.ts";

it("refuses node.remove, and the undo of node.add, until the rows are gone", async () => {
  const lab = await RunningLab.start();
  onTestFinished(() => lab.close());
  const { node } = await lab.call("node.add", {});
  await lab.untilAlive(["node-1", "node-2", "node-3", node]);
  const { address } = (await lab.state()).nodes.find(({ id }) => id === node)!;
  const call = (reducer: string) =>
    fetch(`http://${address}/api/v1/call/counter/${reducer}`, { method: "POST", body: '{"name": "n"}' });
  expect((await call("add")).status).toBe(200);
  const refusal = { code: "refused", message: expect.stringMatching(/tables of counter.*take-over/) };
  await expect(lab.call("node.remove", { node })).rejects.toMatchObject(refusal);
  await expect(lab.call("undo", {})).rejects.toMatchObject(refusal);
  await call("reset");
  await lab.call("node.remove", { node });
  expect((await lab.state()).nodes).toHaveLength(3);
});
