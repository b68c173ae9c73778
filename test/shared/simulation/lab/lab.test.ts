/** What only a simulated lab does. The rest is in test/main/lab/contract.test.ts. */
import { describe, expect, it, vi } from "vitest";
import type { CommandParams } from "../../../../shared/contract/contract.ts";
import type { Pace } from "../../../../shared/contract/state.ts";
import { Replica } from "../../../../shared/kinds/store/replica/replica.ts";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { sentenceOf } from "../../../../shared/trace/words/sentences.ts";
import { DrivenLab } from "./driven-lab.ts";

async function started(pace?: Pace, seed?: number): Promise<DrivenLab> {
  const lab = new DrivenLab(pace, seed);
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  return lab;
}

const write = (lab: DrivenLab, node = "node-1") =>
  lab.call("data.put", { node, key: "cart", value: "tea", w: 3 });

const run = async (seed: number) => {
  const lab = await started("real", seed);
  await lab.call("load.set", { running: true, opsPerSecond: 50 });
  await lab.call("node.restart", { node: "node-2" });
  await lab.pass(1_000);
  return JSON.stringify(lab.recorded());
};

it("gives the same events for the same seed and commands, and others for another seed", async () => {
  const first = await run(1);
  expect([first === (await run(1)), first === (await run(2))]).toEqual([true, false]);
});

describe("slow motion", () => {
  it("holds for restarted and added nodes, leaves the links at rest, and makes nobody doubt anybody", async () => {
    const lab = await started("slow");
    await lab.call("node.restart", { node: "node-1" });
    await lab.call("node.add", {});
    await lab.pass(30_000);
    const since = lab.recorded().length;
    for (const node of ["node-1", "node-4"]) expect((await write(lab, node)).latencyMs).toBeGreaterThan(600);
    expect(lab.state().links.filter(({ settings }) => settings.latency !== null)).toEqual([]);
    await lab.call("pace.set", { pace: "real" });
    expect((await write(lab)).latencyMs).toBeLessThan(10);
    await lab.call("pace.set", { pace: "slow" });
    await lab.pass(15_000);
    const doubts = lab.recorded().filter(({ id, name }) => id > since && name === "member");
    expect(doubts).toEqual([]);
  });

  it("adds the latency of a link to it", async () => {
    const lab = await started("slow");
    const before = (await write(lab)).latencyMs;
    await lab.call("link.set", {
      from: "node-1",
      to: "node-3",
      settings: { latency: { kind: "constant", ms: 300 } },
    });
    expect((await write(lab)).latencyMs - before).toBeCloseTo(300, -1);
  });
});

it("ends one fault of a disk and keeps the others", async () => {
  const lab = await started();
  const fail = { kind: "fail", operation: "sync", nth: 1, lasts: "always" } as const;
  await lab.call("disk.fault", { node: "node-2", fault: { kind: "slow", ms: 200 } });
  await lab.call("disk.fault", { node: "node-2", fault: fail });
  await lab.call("undo", {});
  expect((await write(lab)).latencyMs).toBeGreaterThan(200);
  await lab.call("disk.fault", { node: "node-2", fault: { kind: "full" } });
  await lab.pass(500);
  expect(lab.notices).toEqual([
    "node-2 has failed. Its disk could not store a commit (the disk is full), so it acknowledges nothing more.",
  ]);
  await lab.call("node.restart", { node: "node-2" });
  await lab.pass(2_000);
  expect((await write(lab)).latencyMs).toBeLessThan(10);
});

it("gives up a request to a paused node, which may still carry it out", async () => {
  const lab = await started();
  await lab.call("node.pause", { node: "node-1" });
  await expect(write(lab)).rejects.toMatchObject({ code: "timed_out", definite: false });
});

it("removes a node that is killed while it leaves, once", async () => {
  const lab = await started("slow");
  const removals = Promise.allSettled([1, 2].map(() => lab.send("node.remove", { node: "node-3" })));
  await lab.until(() => expect(lab.state().nodes[2]?.status).toBe("stopping"));
  await lab.call("node.kill", { node: "node-3" });
  expect(await removals).toMatchObject([{ status: "fulfilled" }, { reason: { code: "unknown_node" } }]);
  expect(lab.recorded().filter(({ name }) => name === "node-removed")).toHaveLength(1);
});

it("shows a failed leave, and removes the node only when it is asked again", async () => {
  const lab = await started();
  await write(lab);
  await lab.call("partition.make", { kind: "isolate", node: "node-3" });
  await lab.pass(5_000);
  await expect(lab.call("node.remove", { node: "node-3" })).rejects.toThrow(
    /has not left.*The node was not removed/,
  );
  expect(lab.state().nodes[2]).toMatchObject({
    status: "failed",
    error: expect.stringMatching(/Keep its data folder/),
  });
  await lab.call("node.remove", { node: "node-3" });
  expect(lab.state().nodes).toHaveLength(2);
});

describe("a new cluster", () => {
  it("ends the commands of the old one, keeps the pace, and goes on in time", async () => {
    const lab = await started("slow");
    const writing = lab
      .send("data.put", { node: "node-1", key: "cart", value: "tea" })
      .catch((error: unknown) => error);
    await lab.pass(100);
    const end = lab.recorded().at(-1)!.at;
    await lab.call("cluster.new", { nodes: 4, preset: "lan", replication: { consistency: "strong" } });
    expect(await writing).toMatchObject({ message: "The cluster has ended before this was done." });
    expect(lab.recorded()[0]).toMatchObject({ id: 1, name: "cluster" });
    expect(lab.recorded()[0]!.at).toBeGreaterThanOrEqual(end);
    expect(lab.state().pace).toBe("slow");
    expect((await lab.call("data.put", { node: "node-4", key: "a", value: "1" })).raft).toBeDefined();
  });

  it("answers a write that comes while it forms", async () => {
    const lab = new DrivenLab();
    void lab.send("cluster.new", { nodes: 3, preset: "lab" });
    expect((await write(lab)).successful).toHaveLength(3);
  });

  it("can be started after an error in the core has stopped the old one", async () => {
    const lab = await started();
    const step = vi.spyOn(Replica.prototype, "step").mockImplementationOnce(() => {
      throw new Error("a bug");
    });
    await lab.pass(500);
    step.mockRestore();
    expect(lab.notices).toEqual([expect.stringContaining("(a bug): start a new cluster.")]);
    await expect(write(lab)).rejects.toThrow("start a new cluster");
    await lab.call("cluster.new", { nodes: 3, preset: "lab" });
    expect((await write(lab)).successful).toHaveLength(3);
  });

  it.each<[Partial<CommandParams<"cluster.new">>, string]>([
    [{ storage: { log: "sqlite" } }, "A simulated node has no files"],
    [{ replication: { conflicts: { "": "custom:union" } } }, "cannot run custom:union"],
    [{ replication: { hintLifetime: 9e9 } }, "must be shorter than tombstoneLifetime"],
    [{ n: 2, w: 3 }, "w = 3 cannot be met"],
  ])("with %j is refused, and the old one goes on", async (settings, words) => {
    const lab = await started();
    await expect(lab.call("cluster.new", { nodes: 2, preset: "lab", ...settings })).rejects.toThrow(words);
    expect((await write(lab)).successful).toHaveLength(3);
  });
});

it("refuses what a simulated disk does not have", async () => {
  const lab = await started();
  const fault = { kind: "fail", operation: "rename", nth: 1, lasts: "once" } as const;
  await expect(lab.call("disk.fault", { node: "node-1", fault })).rejects.toThrow("has no rename operation");
  await expect(lab.call("node.restart", { node: "node-1", clockStore: "file" })).rejects.toThrow(
    "has no files",
  );
  expect(lab.state().undo).toBeNull();
});

it("leaves a session that speaks of no process, and can be saved as a scenario", async () => {
  const lab = await started("slow");
  await write(lab);
  await lab.call("node.restart", { node: "node-2" });
  const eventLog = new EventLog();
  eventLog.append(lab.recorded());
  const sentences = eventLog.lab.map((event) => sentenceOf(event, eventLog)).join(" ");
  expect(sentences).toContain("The lab killed node-2. node-2 ended. The lab restarted node-2. node-2 runs.");
  expect(sentences).not.toMatch(/process|SIGKILL/);
  const { text } = savedScenario(new HandEvents().add(lab.recorded()), { name: "By hand" });
  expect(text).toMatch(/put:.*cart.*tea.*w: 3[^]*restart:.*node-2/);
});
