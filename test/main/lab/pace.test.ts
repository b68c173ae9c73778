import { describe, expect, it } from "vitest";
import { Pacer, travelFrom } from "../../../shared/lab/pacer.ts";
import { restingLink } from "../../../shared/contract/state.ts";
import { text } from "../../../shared/events/detail.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { eventually, RunningLab } from "./running-lab.ts";
import { sharedSetup } from "../../shared-setup.ts";

const names = ["node-1", "node-2", "node-3"];

/** How long the messages took that were sent since. */
function travelled(events: readonly RecordedEvent[], since: number): number[] {
  const sent = new Map(
    events.filter(({ type, at }) => type === "send" && at >= since).map((event) => [event.message, event.at]),
  );
  return events.flatMap(({ type, message, at }) =>
    type === "receive" && sent.has(message) ? [at - sent.get(message)!] : [],
  );
}

describe("the way of a message in slow motion", () => {
  it("differs for each receiver, and not in proportion to the lanes between", () => {
    const nodes = ["a", "b", "c", "d", "e"];
    const { to } = travelFrom("c", nodes);
    expect(to).toEqual({ a: 400, b: 330, d: 370, e: 440 });
    expect(new Set(Object.values(to)).size).toBe(4);
  });
});

it("messages are slow only while every node has the patience for it", async () => {
  const timers = { real: { kind: "retime" }, slow: { kind: "retime" }, settleMs: 0 } as const;
  const steps: string[] = [];
  const pacer = new Pacer({
    timers,
    nodes: () => ["a"],
    send(_node, message) {
      if (message.kind === "retime") steps.push(message === timers.real ? "usual" : "patient");
      if (message.kind === "travel") steps.push(message.travel === null ? "fast" : "slow");
    },
    wait: () => Promise.resolve(),
    now: () => 0,
    async fence() {
      await Promise.resolve();
      steps.push("in force");
    },
  });
  await pacer.set("slow");
  await pacer.set("real");
  const slower = ["patient", "fast", "in force", "patient", "slow"];
  expect(steps).toEqual([...slower, "patient", "fast", "in force", "usual", "fast"]);
});

describe("slow motion", () => {
  let running: RunningLab;
  /** The cluster forms at real speed, where a slow machine may make a node suspect one that is still starting. */
  let formedAt: number;
  const setup = sharedSetup(
    async () => {
      running = await RunningLab.start({ pace: "slow" });
      await running.untilAlive(names);
      formedAt = performance.timeOrigin + performance.now();
    },
    () => running.close(),
  );

  /** Writes, and returns how long each message took that was sent meanwhile. */
  async function waysOfWrite(node: string, slowest = 0): Promise<number[]> {
    const before = performance.timeOrigin + performance.now();
    await running.call("data.put", { node, key: "a", value: "1" });
    let ways: number[] = [];
    await eventually(async () => {
      ways = travelled(await running.recorded(), before);
      expect(ways.length).toBeGreaterThanOrEqual(4);
      expect(Math.max(...ways)).toBeGreaterThan(slowest);
    });
    return ways;
  }

  const doubts = async () =>
    (await running.recorded()).filter(
      ({ at, name, detail }) =>
        at > formedAt && name === "member" && ["suspect", "dead"].includes(text(detail?.["status"]) ?? ""),
    );

  it("makes every message slow and leaves the links at rest", async () => {
    const [begun] = await running.acts("pace");
    expect(begun?.detail).toEqual({ pace: "slow" });
    expect(Math.min(...(await waysOfWrite("node-1")))).toBeGreaterThan(250);
    const { links, pace } = await running.state();
    expect(pace).toBe("slow");
    for (const { settings, counts } of links) {
      expect(settings).toEqual(restingLink);
      expect(counts.delayed).toBe(0);
    }
  });

  it("ends and comes back while the cluster runs, and makes nobody doubt anybody", async () => {
    await running.call("pace.set", { pace: "real" });
    expect(Math.min(...(await waysOfWrite("node-1")))).toBeLessThan(250);
    expect((await running.state()).undo).toBe("Go back to slow motion");
    expect(await running.call("undo", {})).toMatchObject({ undone: "Go back to slow motion" });
    expect((await running.state()).pace).toBe("slow");
    expect(await doubts()).toEqual([]);
  });

  it("holds for a node that is started again, and faults act on top of it", async () => {
    setup.spoil();
    await running.call("node.restart", { node: "node-2" });
    await running.untilAlive(names);
    await running.call("link.set", {
      from: "node-2",
      to: "node-3",
      settings: { latency: { kind: "constant", ms: 500 } },
    });
    expect(Math.min(...(await waysOfWrite("node-2", 800)))).toBeGreaterThan(250);
  });
});
