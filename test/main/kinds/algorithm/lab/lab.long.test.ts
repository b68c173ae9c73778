/** An algorithm's real nodes in the cases that take time. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { setTimeout as wait } from "node:timers/promises";
import { eventually, RunningLab } from "../../../lab/running-lab.ts";
import { numbers, probe, Probes } from "./probe.ts";

let running: RunningLab;
let probes: Probes;

beforeEach(async () => {
  running = await RunningLab.start({ kind: "paxos", nodes: 1 });
  probes = new Probes(running);
  await running.call("cluster.new", { source: { file: "probe.ts", text: probe } });
});
afterEach(() => running.close());

it("keeps messages for a paused node beyond every time limit, with a connection or without", async () => {
  await running.call("node.pause", { node: "B" });
  await running.call("node.restart", { node: "C" });
  await probes.act("A", "tell", { to: "B", from: 100, count: 10 });
  await probes.act("C", "tell", { to: "B", from: 200, count: 10 });
  // Longer than a handshake or a confirmation of the store may take.
  await wait(7_000);
  await probes.act("A", "tell", { to: "B", from: 110, count: 10 });
  await running.call("node.kill", { node: "A" });
  await running.call("node.resume", { node: "B" });
  await probes.untilArrived("B", 100, 20);
  await probes.untilArrived("B", 200, 10);
  expect(
    (await running.recorded()).filter(({ type, name }) => type === "lost" || name === "stranger"),
  ).toEqual([]);
  expect(probes.notices).toEqual([]);
});

it("keeps the order under a latency that varies, and delivers what a killed node had sent", async () => {
  const latency = { kind: "uniform", minMs: 0, maxMs: 1_500 } as const;
  await running.call("link.set", { from: "A", to: "B", settings: { latency } });
  await probes.act("A", "tell", { to: "B", from: 100, count: 50 });
  await running.call("node.restart", { node: "A" });
  await probes.act("A", "tell", { to: "B", from: 150, count: 1 });
  await probes.untilArrived("B", 100, 51);
});

it("loses the messages of a cut when the links are lossy", async () => {
  await running.call("cluster.new", {
    source: { file: "probe.ts", text: probe },
    settings: { links: "lossy" },
  });
  await running.call("partition.make", { kind: "isolate", node: "B" });
  await probes.act("A", "tell", { to: "B", from: 99, count: 1 });
  await running.call("partition.heal", {});
  await probes.act("A", "tell", { to: "B", from: 100, count: 1 });
  await probes.untilArrived("B", 100, 1);
  expect(await probes.arrived("B", 99, 1)).toEqual([]);
});

it("bounds the messages that wait, and says so", async () => {
  await running.call("partition.make", { kind: "isolate", node: "B" });
  // Negative numbers are not output: so many effects at once would count as a flood.
  for (const from of [-12_000, -8_000, -4_000]) {
    await probes.act("A", "tell", { to: "B", from, count: 4_000 });
    // More within one second would count as a flood.
    await wait(1_100);
  }
  await running.call("partition.heal", {});
  await eventually(async () => expect(await probes.events("B", "N")).toHaveLength(10_000));
  expect((await probes.events("B", "N")).map(({ detail }) => detail!["n"])).toEqual(numbers(-12_000, 10_000));
  expect(probes.notices).toEqual([expect.stringMatching(/^warning: 10000 messages of A wait for B/)]);
});

it("says that a node hangs, and can kill and restart it", async () => {
  const hung = probes.act("A", "hang").catch(() => undefined);
  await eventually(() =>
    expect(probes.notices.join()).toMatch(/A has not reacted for 5 s: a handler in probe\.ts/),
  );
  await running.call("node.restart", { node: "A" });
  await hung;
  await probes.act("A", "tell", { to: "B", from: 100, count: 1 });
  await probes.untilArrived("B", 100, 1);
});

it("sends nothing when the disk fails, keeps the disk over a power cut, and can be resumed", async () => {
  await probes.act("A", "save", 5);
  await running.call("disk.fault", { node: "A", fault: { kind: "power-cut" } });
  await running.call("disk.fault", { node: "B", fault: { kind: "full" } });
  await expect(probes.act("B", "tell", { to: "C", from: 100, count: 1 })).rejects.toThrow(/B|durable/);
  await probes.untilStatus("B", "failed");
  expect(await probes.arrived("C", 100)).toEqual([]);
  const { name } = (await running.state()).cluster;
  await running.call("cluster.new", { kind: "paxos", nodes: 1 });
  await running.call("cluster.resume", { cluster: name });
  await eventually(async () => expect(await probes.outputs("A")).toMatchObject([{ saved: 5 }]));
});
