/** The outline of a session of real processes, whose events arrive lane by lane. */
import { expect, it, onTestFinished } from "vitest";
import { explainRow } from "../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../shared/explain/explanation.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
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
      "read seat, at node-1: no response",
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

it("blames a write that was not flushed on the power cuts, and not on an earlier restart", async () => {
  const lab = RunningLab.withoutCluster();
  onTestFinished(() => lab.close());
  const nodes = ["node-1", "node-2", "node-3"];
  await lab.call("cluster.new", { nodes: 3, load: 0, storage: { sync: "off" } });
  await lab.call("node.restart", { node: "node-3" });
  await lab.untilAlive(nodes);
  await lab.call("data.put", { node: "node-1", key: "order", value: "paid", w: 3 });
  // A node may answer before the lab has its events, and a power cut would lose those too.
  await eventually(async () => {
    const names = (await lab.recorded()).filter(({ key }) => key === "order").map(({ name }) => name);
    expect(names.filter((name) => name === "stored" || name === "reply")).toHaveLength(4);
  });
  for (const node of nodes) await lab.call("disk.fault", { node, fault: { kind: "power-cut" } });
  await Promise.all(nodes.map((node) => lab.call("node.restart", { node })));
  await eventually(async () => {
    const eventLog = EventLog.of(await lab.recorded());
    const { rows } = outlineOf(eventLog);
    const place = rows.findIndex(({ kind }) => kind === "loss");
    expect(place).toBeGreaterThan(rows.findLastIndex(({ title }) => title.endsWith("lost its power")));
    expect(explainRow(new Inquiry(eventLog, new Causality(eventLog)), rows[place]!)?.answer).toBe(
      "order = paid was stored on node-1, node-2 and node-3. Then node-1, node-2 and node-3 lost their power before they had flushed it.",
    );
  });
});
