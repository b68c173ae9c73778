/** A kind of node other than the store, as real processes in the lab. */
import { describe, expect, it, onTestFinished } from "vitest";
import { HandEvents } from "../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../shared/formats/saved-scenario/saved-scenario.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { backendFor } from "../../../main/kinds/hosts.ts";
import { workerEntry } from "../../entries.ts";
import { eventually, RunningLab } from "./running-lab.ts";
import { sharedSetup } from "../../shared-setup.ts";

const valuesOf = async (lab: RunningLab, node: string, key: string) =>
  (await lab.call("data.get", { node, key })).values.map(({ value }) => value);
const ownValueOf = async (lab: RunningLab, node: string, key: string) =>
  ((await lab.call("node.call", { node, request: { kind: "state", key } })).result as { value: unknown })
    .value;

describe("a cluster of registers", () => {
  let lab: RunningLab;
  const setup = sharedSetup(
    async () => void (lab = await RunningLab.start({ kind: "register" })),
    () => lab.close(),
  );

  it("names its kind in the state and in the recording", async () => {
    const kind = {
      kind: "register",
      features: expect.arrayContaining(["keys"]) as unknown,
      settings: { writeBack: true },
    };
    expect((await lab.state()).cluster).toMatchObject(kind);
    expect((await lab.acts("cluster"))[0]!.detail).toMatchObject(kind);
  });

  it("puts, gets and deletes through any node, and records the messages", async () => {
    await lab.call("data.put", { node: "node-1", key: "a", value: "1", context: {} });
    expect(await valuesOf(lab, "node-2", "a")).toEqual(["1"]);
    await lab.call("data.delete", { node: "node-3", key: "a" });
    expect(await valuesOf(lab, "node-1", "a")).toEqual([]);
    await eventually(async () =>
      expect(await lab.recorded()).toContainEqual(
        expect.objectContaining({ node: "node-2", type: "receive", name: "WRITE", key: "a" }),
      ),
    );
  });

  it("serves while a node is paused or killed, and a restarted node has its disk", async () => {
    await lab.call("node.pause", { node: "node-3" });
    await lab.call("data.put", { node: "node-1", key: "b", value: "1" });
    await lab.call("node.kill", { node: "node-2" });
    await lab.call("node.resume", { node: "node-3" });
    await lab.call("data.put", { node: "node-1", key: "b", value: "2" });
    await lab.call("node.restart", { node: "node-2" });
    expect(await ownValueOf(lab, "node-2", "b")).toBe("1");
    expect(await valuesOf(lab, "node-2", "b")).toEqual(["2"]);
  });

  it("saves a call as a step of a scenario", async () => {
    await ownValueOf(lab, "node-3", "asked");
    const { text } = savedScenario(new HandEvents().add(await lab.recorded()), { name: "mine" });
    expect(parseScenario(text, "mine.yaml").steps.flatMap((step) => step.do)).toContainEqual({
      name: "call",
      value: expect.objectContaining({ node: "node-3", request: { kind: "state", key: "asked" } }) as unknown,
    });
  });

  it("shows the log of a node, and keeps its writes through a power cut", async () => {
    const node = "node-1";
    await lab.call("data.put", { node, key: "d", value: "1" });
    const { log } = await lab.call("node.storage", { node });
    expect(log.segments).not.toEqual([]);
    await lab.call("disk.fault", { node, fault: { kind: "power-cut" } });
    expect((await lab.call("node.storage", { node })).log.segments).toHaveLength(log.segments.length);
    await lab.call("undo", {});
    expect(await ownValueOf(lab, node, "d")).toBe("1");
    await eventually(async () => expect(await valuesOf(lab, node, "d")).toEqual(["1"]));
  });

  it("takes a load", async () => {
    await lab.call("load.set", { running: true, opsPerSecond: 100 });
    await eventually(async () => expect((await lab.state()).load.ok).toBeGreaterThan(20));
    await lab.call("load.set", { running: false });
    expect((await lab.state()).load.failed).toBe(0);
  });

  it("refuses a command that needs a feature which it lacks", async () => {
    await expect(lab.call("snapshot.take", {})).rejects.toMatchObject({
      code: "refused",
      message: "snapshot.take is not possible: a register has no hash ring.",
    });
  });

  it("answers in slow motion, where a request takes longer than the store would wait", async () => {
    setup.spoil();
    await lab.call("pace.set", { pace: "slow" });
    const { latencyMs } = await lab.call("data.put", { node: "node-1", key: "c", value: "1" });
    expect(latencyMs).toBeGreaterThan(4 * 330);
  });
});

it("a register on the small side of a partition refuses writes, and its cluster can be resumed", async () => {
  const settings = { writeBack: false, requestTimeout: 1_000 };
  const first = await RunningLab.start({ nodes: 1 });
  onTestFinished(() => first.close());
  await first.call("cluster.new", { nodes: 3, kind: "register", settings });
  await first.call("partition.make", { kind: "isolate", node: "node-3" });
  await eventually(() => first.call("data.put", { node: "node-1", key: "a", value: "1" }));
  await expect(first.call("data.put", { node: "node-3", key: "a", value: "2" })).rejects.toMatchObject({
    code: "timed_out",
    definite: true,
  });
  await first.lab.close();

  const second = await RunningLab.start({ dataDir: first.dataDir, resume: true });
  onTestFinished(() => second.lab.close());
  expect((await second.state()).cluster).toMatchObject({ kind: "register", settings });
  expect(await ownValueOf(second, "node-3", "a")).toBeNull();
  await eventually(async () => expect(await valuesOf(second, "node-3", "a")).toEqual(["1"]));
});

it("the lab uses the backend that it is given, and refuses the faults that this does not list", async () => {
  const lab = await RunningLab.start({
    nodes: 1,
    kind: "register",
    backendFor: (settings) => Object.assign(backendFor(settings, workerEntry), { faults: ["kill"] }),
  });
  onTestFinished(() => lab.close());
  await expect(lab.call("node.pause", { node: "node-1" })).rejects.toThrow(
    "node.pause is not possible: this cluster allows no pause faults.",
  );
  await lab.call("node.kill", { node: "node-1" });
  expect((await lab.node("node-1")).status).toBe("killed");
});
