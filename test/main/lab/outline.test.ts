/** The outline of a session of real processes, whose events arrive lane by lane. */
import { expect, it, onTestFinished } from "vitest";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import { type OutlineUpdate, updated } from "../../../shared/trace/outline/revisions.ts";
import { emptyOutline } from "../../../shared/trace/outline/types.ts";
import { eventually, RunningLab } from "./running-lab.ts";

it("tells what the user did and saw, and the lab's index tells the same", async () => {
  const lab = await RunningLab.start();
  onTestFinished(() => lab.close());
  const outline = async () => outlineOf(EventLog.of(await lab.recorded()));
  expect((await outline()).rows).toEqual([]);
  await lab.call("load.set", { running: true, opsPerSecond: 100 });
  await eventually(async () => expect((await lab.state()).load.ok).toBeGreaterThan(50));
  await lab.call("load.set", { running: false });
  const node = "node-1";
  await lab.call("partition.make", { kind: "isolate", node: "node-2" });
  await lab.call("partition.make", { kind: "isolate", node });
  await lab.call("data.put", { node, key: "seat", value: "sold", w: 1 });
  await lab.call("node.pause", { node });
  const reading = lab.call("data.get", { node, key: "seat" }).catch(() => null);
  await eventually(async () => expect(await lab.acts("request-sent")).toHaveLength(1));
  await lab.call("node.kill", { node });
  await reading;
  await lab.call("node.wipe", { node });
  await lab.call("disk.fault", { node: "node-2", fault: { kind: "power-cut" } });
  process.kill((await lab.node("node-3")).pid!, "SIGKILL");
  await eventually(async () => {
    const [{ load, session }, made] = [await lab.state(), await outline()];
    const told = made.rows.filter(({ kind }) => kind !== "repair" && kind !== "conflict");
    expect(told.map(({ title, status, outcome }) => (status ? `${title}: ${outcome}` : title))).toEqual([
      `Load: ${load.ok + load.failed} requests`,
      "node-2 cut off",
      "node-1 cut off",
      "write seat = sold, W 1, at node-1: ok",
      "node-1 paused",
      "read seat, at node-1: no answer",
      "node-1 killed",
      "Disk of node-1 wiped",
      "An acknowledged write is lost: seat = sold",
      "node-2 lost its power",
      "node-3 killed from outside",
    ]);
    const { update } = await lab.call("events.outline", { session: session.id });
    expect(updated(emptyOutline, update as OutlineUpdate)).toEqual(made);
  });
});
