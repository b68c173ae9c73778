/** The lab's load with a configured client, and the nodes' capacity. */
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { CommandParams } from "../../../shared/contract/contract.ts";
import { detailOf } from "../../../shared/events/typed.ts";
import { inFlightMax, openRequestsMax } from "../../../shared/lab/load-limits.ts";
import { clientDefaults, typicalDriver } from "../../../shared/overload/client-settings.ts";
import type { RequestRecord } from "../../../shared/overload/retrying.ts";
import { SimulatedBackend } from "../../../shared/simulation/lab/backend.ts";
import { DrivenLab } from "../simulation/lab/driven-lab.ts";

async function started(cluster: CommandParams<"cluster.new"> = {}): Promise<DrivenLab> {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, load: 0, ...cluster });
  return lab;
}

const named = (lab: DrivenLab, name: string) => lab.recorded().filter((event) => event.name === name);
const requestsOf = (lab: DrivenLab) =>
  named(lab, "client-request").map((event) => detailOf(event, "client-request") as RequestRecord);
const errorsOf = (lab: DrivenLab) =>
  new Set(requestsOf(lab).flatMap(({ attempts }) => attempts.map(({ error }) => error)));

async function pauseAll(lab: DrivenLab): Promise<void> {
  for (const { id } of lab.state().nodes) await lab.call("node.pause", { node: id });
}

const overloadedCounts = async (client: typeof clientDefaults | null) => {
  const lab = await started();
  await lab.call("capacity.set", { capacity: { rate: 0.1 } });
  await lab.call("load.set", { running: true, opsPerSecond: 100, client });
  await lab.pass(2_000);
  await lab.call("load.set", { running: false });
  await lab.call("capacity.set", { capacity: null });
  await lab.pass(100);
  const { ok, failed, skipped = 0 } = lab.state().load;
  return { sent: ok + failed, skipped, recorded: requestsOf(lab).length };
};

const failuresAfterDetection = async (client: typeof typicalDriver | null) => {
  const lab = await started({ nodes: 5 });
  await lab.call("load.set", { running: true, opsPerSecond: 60, to: "all", client });
  await lab.call("node.kill", { node: "node-5" });
  await lab.until(() => {
    const beliefs = named(lab, "member").map((event) => detailOf(event, "member"));
    expect(beliefs.filter(({ status }) => status === "dead")).toHaveLength(4);
  });
  const before = lab.state().load;
  await lab.pass(3_000);
  const { ok, failed } = lab.state().load;
  expect(ok - before.ok).toBeGreaterThan(120);
  return { failed: failed - before.failed, errors: errorsOf(lab) };
};

const naming = (params: object) => ({
  code: "bad_input",
  message: expect.stringContaining(Object.keys(params)[0]!),
});

describe("the client", () => {
  it("stays until it is replaced, has defaults, and is undone", async () => {
    const lab = await started();
    const client = () => lab.state().load.client;
    await lab.call("load.set", { running: true, client: typicalDriver });
    expect(client()).toMatchObject({ timeout: 1_000, retries: 3, backoff: 50, retryOn: "other-node" });
    await lab.call("load.set", { running: true, opsPerSecond: 7 });
    await lab.call("load.set", { running: true, client: typicalDriver });
    expect([client(), lab.state().undo]).toEqual([typicalDriver, expect.stringMatching(/a second$/)]);
    await lab.call("load.set", { running: true, client: { retries: 1 } });
    expect(client()).toEqual({ ...clientDefaults, retries: 1 });
    await lab.call("load.set", { running: true, client: null });
    expect([client(), lab.state().undo]).toEqual([undefined, "Go back to the previous client"]);
    await lab.call("undo", {});
    await lab.call("undo", {});
    expect(lab.state().load).toMatchObject({ running: true, opsPerSecond: 7, client: typicalDriver });
    expect(detailOf(named(lab, "load").at(-1), "load").clientSettings).toEqual(typicalDriver);
  });

  it("shares one budget between its requests, keeps its deadline, and may omit idempotency keys", async () => {
    const lab = await started();
    const client = { timeout: 200, retries: 3, budget: 70, deadline: 500, idempotent: false };
    await pauseAll(lab);
    await lab.call("load.set", { running: true, opsPerSecond: 2, to: "all", client });
    await lab.pass(4_000);
    const ends = requestsOf(lab).map(({ ms, stoppedBy }) => `${stoppedBy} ${Math.round(ms)}`);
    expect(ends.slice(0, 4)).toEqual(["deadline 500", "deadline 500", "budget 400", "budget 200"]);
    await lab.call("node.resume", { node: "node-1" });
    await lab.pass(100);
    const writes = named(lab, "request").filter(({ op }) => op !== "get");
    expect(new Set(writes.map((event) => detailOf(event, "request").token))).toEqual(new Set([undefined]));
    await lab.call("load.set", {
      running: true,
      opsPerSecond: 2,
      to: "all",
      client: { ...client, budget: 500 },
    });
    expect(lab.state()).toMatchObject({
      load: { client: { budget: 500 } },
      undo: "Go back to the previous client",
    });
  });

  it("keeps the rate however slow the cluster is, while the simple client skips requests", async () => {
    expect(await overloadedCounts(clientDefaults)).toEqual({ sent: 200, skipped: 0, recorded: 200 });
    const sent = inFlightMax + 3;
    expect(await overloadedCounts(null)).toEqual({ sent, skipped: 200 - sent, recorded: 0 });
  });

  it("skips and counts the requests beyond its bound", async () => {
    const lab = await started();
    await pauseAll(lab);
    const client = { timeout: 60_000 };
    await lab.call("load.set", { running: true, opsPerSecond: 200, to: "all", client });
    await lab.pass(26_000);
    await lab.call("load.set", { running: false });
    const { skipped } = lab.state().load;
    expect([openRequestsMax, skipped]).toEqual([5_000, 200]);
    const counts = named(lab, "load-skipped").map((event) => detailOf(event, "load-skipped").count!);
    expect(counts.reduce((sum, count) => sum + count)).toBe(skipped);
  });

  it("makes up for a second in which the lab stood still, and counts the rest as skipped", async () => {
    const lab = await started();
    const stoodStill = vi.spyOn(SimulatedBackend.prototype, "now");
    await lab.call("load.set", { running: true, opsPerSecond: 10, client: {} });
    stoodStill.mockReturnValue(stoodStill.mock.results.at(-1)!.value + 5_150);
    onTestFinished(() => stoodStill.mockRestore());
    await lab.pass(500);
    expect(lab.state().load).toMatchObject({ ok: 11, skipped: 40 });
  });

  it("hides a killed node once it is detected, which the simple client does not", async () => {
    expect(await failuresAfterDetection(typicalDriver)).toEqual({
      failed: 0,
      errors: new Set([undefined, "unreachable"]),
    });
    expect((await failuresAfterDetection(null)).failed).toBeGreaterThan(20);
  });

  it("waits long enough for slow motion, and no longer at real speed", async () => {
    const lab = await started();
    await lab.call("pace.set", { pace: "slow" });
    await lab.call("load.set", { running: true, opsPerSecond: 2, to: "all", client: { timeout: 100 } });
    await lab.pass(4_000);
    expect(Math.max(...requestsOf(lab).map(({ ms }) => ms))).toBeGreaterThan(500);
    expect(errorsOf(lab)).toEqual(new Set([undefined]));
    await lab.call("pace.set", { pace: "real" });
    await pauseAll(lab);
    await lab.pass(1_000);
    expect(requestsOf(lab).at(-1)!.attempts).toMatchObject([{ ms: 100, abandoned: true }]);
  });

  it("makes no attempt while messages are delivered by hand, and does not catch up afterwards", async () => {
    const lab = await started();
    await lab.call("node.kill", { node: "node-3" });
    const client = { retries: 10, backoff: 500 };
    await lab.call("load.set", { running: true, opsPerSecond: 50, to: "all", client });
    await lab.pass(1_000);
    await lab.call("hand.set", { on: true });
    await lab.call("hand.deliverAll", {});
    await lab.pass(3_000);
    expect(lab.state().byHand?.waiting).toEqual([]);
    const { ok, failed } = lab.state().load;
    expect(ok + failed).toBe(50);
    await lab.call("hand.set", { on: false });
    await lab.pass(200);
    expect(requestsOf(lab).length).toBeLessThan(65);
  });
});

describe("the capacity", () => {
  it("has the largest queue by default, stays after a heal and a restart, and is undone", async () => {
    const lab = await started();
    await lab.call("capacity.set", { capacity: { rate: 5 } });
    expect(lab.state().capacity).toEqual({ rate: 5, queue: 2_000 });
    await lab.call("capacity.set", { capacity: { rate: 0.1, queue: 0 } });
    await lab.call("node.kill", { node: "node-1" });
    await lab.call("node.restart", { node: "node-1" });
    await lab.call("partition.heal", { all: true });
    await lab.pass(1_000);
    const read = () => lab.call("data.get", { node: "node-1", key: "k" });
    await read();
    await expect(read()).rejects.toMatchObject({ definite: true, message: expect.stringMatching(/no room/) });
    expect(lab.state().undo).toBe("Go back to capacity 5 requests/s per node, queue of 2,000");
    await lab.call("undo", {});
    await lab.call("undo", {});
    expect(lab.state().capacity).toBeUndefined();
    await read();
  });

  it("begins without a wait when it is set again", async () => {
    const lab = await started();
    for (let round = 0; round < 2; round++) {
      await lab.call("capacity.set", { capacity: { rate: 0.1, queue: 0 } });
      await lab.call("data.get", { node: "node-1", key: "k" });
      await lab.call("capacity.set", { capacity: null });
    }
  });

  it("holds its queues while messages are delivered by hand, and lets new requests pass", async () => {
    const lab = await started();
    await lab.call("capacity.set", { capacity: { rate: 2 } });
    await lab.call("load.set", { running: true, opsPerSecond: 50, client: {} });
    await lab.pass(500);
    await lab.call("load.set", { running: false });
    await lab.call("hand.set", { on: true });
    await lab.call("hand.deliverAll", {});
    const own = lab.send("data.put", { node: "node-1", key: "own", value: "v" });
    await lab.pass(2_000);
    expect(lab.state().byHand?.waiting.map(({ key }) => key)).toEqual(["own", "own"]);
    await lab.call("hand.set", { on: false });
    await lab.until(() => expect(lab.state().load).toMatchObject({ ok: 25, failed: 0 }));
    await own;
  });
});

describe("refusals", () => {
  it("other kinds of node have only the simple client, and no capacity", async () => {
    const lab = await started({ kind: "register" });
    const refused = { code: "refused" };
    await expect(lab.call("capacity.set", { capacity: { rate: 1 } })).rejects.toMatchObject(refused);
    await expect(lab.call("load.set", { running: true, client: {} })).rejects.toMatchObject(refused);
    await lab.call("load.set", { running: true, client: null });
  });

  it("bad parameters are named, and change nothing", async () => {
    const lab = await started();
    const clients = [
      { timeout: 0 },
      { timeout: "1s" },
      { retries: 11 },
      { retries: 0.5 },
      { backoff: -1 },
      { retryOn: "any" },
      { keys: 5 },
      { jitter: 3 },
    ];
    const capacities = [{ rate: 0 }, { queue: 2_001, rate: 1 }, { queue: -1, rate: 1 }, { size: 1, rate: 1 }];
    for (const client of clients)
      await expect(lab.call("load.set", { running: true, client } as never)).rejects.toMatchObject(
        naming(client),
      );
    for (const capacity of capacities)
      await expect(lab.call("capacity.set", { capacity })).rejects.toMatchObject(naming(capacity));
    await expect(lab.call("capacity.set", {} as never)).rejects.toMatchObject(naming({ capacity: 1 }));
    expect(lab.state()).toMatchObject({ load: { running: false }, undo: null });
  });
});
