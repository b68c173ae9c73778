/** `merkle.differ` with many keys, in the simulated lab. */
import { describe, expect, it } from "vitest";
import type { CommandParams } from "../../../../../shared/contract/contract.ts";
import type { Pace } from "../../../../../shared/contract/state.ts";
import { detailOf, isLab } from "../../../../../shared/events/typed.ts";
import { HandEvents } from "../../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { asNodeId } from "../../../../../shared/ids.ts";
import { inWritableOrder } from "../../../../../shared/kinds/store/lab/differ/order.ts";
import { placementIn } from "../../../../../shared/kinds/store/trace/divergence/placement.ts";
import { modelAt } from "../../../../../shared/trace/state/model.ts";
import { progressIn } from "../../../../../shared/kinds/store/lab/differ/progress.ts";
import { exchangeOf } from "../../../../../shared/kinds/store/trace/exchange.ts";
import { diagramClockOf } from "../../../../../shared/trace/diagram/clocks.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../../shared/trace/outline/outline.ts";
import { DrivenLab } from "../../../simulation/lab/driven-lab.ts";

type Settings = CommandParams<"cluster.new">;
const pair = { from: "node-1", to: "node-2" };
const many = { ...pair, keys: 500 };
const few = { ...pair, keys: 60 };

async function started(settings: Settings, pace: Pace = "real"): Promise<DrivenLab> {
  const lab = new DrivenLab(pace);
  await lab.call("cluster.new", { preset: "lab", load: 0, ...settings });
  return lab;
}

const writesIn = (lab: DrivenLab): number => lab.recorded().filter(({ name }) => name === "request").length;
const titlesIn = (lab: DrivenLab): string[] =>
  outlineOf(EventLog.of(lab.recorded())).rows.map(({ title }) => title);

/** The requests that the diagram clock takes for the user's. */
function ownKeysIn(lab: DrivenLab): (string | undefined)[] {
  const eventLog = EventLog.of(lab.recorded());
  return eventLog.all
    .filter((event) => event.name === "request" && diagramClockOf(eventLog, event) !== null)
    .map(({ key }) => key);
}

/** The repaired keys, the number of levels that were opened below the range, and the share of bytes that was saved. */
async function compared(lab: DrivenLab, nodes = pair) {
  const { exchange } = await lab.call("merkle.compare", nodes);
  await lab.until(() => {
    const end = lab.recorded().findLast((event) => detailOf(event, "exchange-ended").exchange === exchange);
    if (end === undefined) throw new Error("The comparison has not ended.");
  });
  const { messages, ended } = exchangeOf(EventLog.of(lab.recorded()), exchange!)!;
  return {
    keys: ended!.keys,
    levels: Math.max(...messages.map(({ send }) => detailOf(send, "COMPARE").level ?? 0)),
    saving: 1 - ended!.bytes / ended!.everything,
  };
}

describe("merkle.differ with many keys", () => {
  it.each<[Pace, number]>([
    ["real", 1_000],
    ["slow", 6_000],
  ])("at the pace %s, ends within %i ms, tells its progress, and is one row", async (pace, msMax) => {
    const lab = await started({ nodes: 5 }, pace);
    const { key } = await lab.call("merkle.differ", many);
    const events = lab.recorded();
    const announcement = events.find((event) => isLab(event, "demonstration"))!;
    expect(events.at(-1)!.at - announcement.at).toBeLessThan(msMax);
    const progressAt = (id: number, after = 0) =>
      progressIn(EventLog.of(events.filter((event) => event.id <= id)), asNodeId("node-1"), after);
    const replies = events.filter(({ name }) => name === "reply");
    expect(
      [announcement.id - 1, announcement.id, replies[99]!.id, Infinity].map((id) => progressAt(id)),
    ).toEqual([null, ...[0, 100, 500].map((written) => ({ written, total: 500 }))]);
    expect(progressAt(Infinity, announcement.id)).toBeNull();
    expect(titlesIn(lab)).toEqual(["Make node-1 and node-2 differ: 501 writes"]);
    expect(ownKeysIn(lab)).toEqual([]);
    await lab.pass(10_000);
    const { keys, levels, saving } = await compared(lab);
    expect([keys, levels]).toEqual([[key], 3]);
    expect(saving).toBeGreaterThan(0.9);
  });

  it.each<Settings>([
    { nodes: 2, n: 2 },
    { nodes: 3, n: 5, r: 1, w: 1 },
    { nodes: 6, zones: ["a", "b", "c"] },
    { nodes: 8, n: 8 },
    { nodes: 16 },
  ])("saves over 90 percent with at least three levels in %j", async (settings) => {
    const lab = await started(settings);
    const { key } = await lab.call("merkle.differ", many);
    const { keys, levels, saving } = await compared(lab);
    expect(keys).toEqual([key]);
    expect(levels).toBeGreaterThanOrEqual(3);
    expect(saving).toBeGreaterThan(0.9);
  });

  it("leaves a node behind that is alone in its zone, and so never the last owner", async () => {
    const lab = await started({ nodes: 3, zones: { a: ["node-1", "node-3"], b: ["node-2"] } });
    const { key } = await lab.call("merkle.differ", few);
    expect(await compared(lab)).toMatchObject({ keys: [key], levels: 3 });
  });

  it("needs two nodes in the other order if the first is never the earlier owner", async () => {
    const lab = await started({ nodes: 32, n: 2 });
    const model = modelAt(EventLog.of(lab.recorded()), null);
    const [to, from] = placementIn(model)!.pairs.find((each) => inWritableOrder(model, each)[0] !== each[0])!;
    await expect(lab.call("merkle.differ", { ...few, from: to, to: from })).rejects.toThrow(
      "swap the two nodes",
    );
    await lab.call("merkle.differ", { ...few, from, to });
  });

  it("writes only the key that differs the second time, and few keys for another pair", async () => {
    const lab = await started({ nodes: 3 });
    await lab.call("merkle.differ", many);
    await compared(lab);
    const { key } = await lab.call("merkle.differ", many);
    expect(writesIn(lab)).toBe(501 + 2);
    expect(await compared(lab)).toMatchObject({ keys: [key], levels: 3 });
    const other = { from: "node-2", to: "node-3" };
    await lab.call("merkle.differ", { ...many, ...other });
    expect(writesIn(lab)).toBeLessThan(560);
    expect(await compared(lab, other)).toMatchObject({ levels: 3 });
  });

  it("stays within a request queue, and refuses a capacity that is too low", async () => {
    const lab = await started({ nodes: 3 });
    await lab.call("capacity.set", { capacity: { rate: 2, queue: 4 } });
    await expect(lab.call("merkle.differ", few)).rejects.toThrow("raise or remove the capacity first");
    await lab.call("capacity.set", { capacity: { rate: 50, queue: 4 } });
    await lab.call("merkle.differ", few);
    expect(writesIn(lab)).toBe(61);
  });

  it("says how far it came when an owner fails, ends its rules, and goes on from there", async () => {
    const lab = await started({ nodes: 3 });
    const failure = lab.send("merkle.differ", many).catch((error: Error) => error.message);
    await lab.until(() => expect(writesIn(lab)).toBeGreaterThan(150));
    await lab.call("node.kill", { node: "node-3" });
    await lab.pass(3_000);
    expect(await failure).toMatch(/^The lab stopped after \d+ of 500 keys, .* node-3/);
    expect(lab.recorded().filter((event) => isLab(event, "end-rule"))).toHaveLength(1);
    await lab.call("node.restart", { node: "node-3" });
    await lab.pass(5_000);
    await lab.call("merkle.differ", many);
    expect(writesIn(lab)).toBeLessThan(570);
  });

  it.each([0, 49, 1_001, 99.5, "many"])("refuses %j keys", async (keys) => {
    const refusal = new DrivenLab().send("merkle.differ", { ...pair, keys: keys as number });
    await expect(refusal).rejects.toMatchObject({
      code: "bad_input",
      message: expect.stringContaining("keys"),
    });
  });
});

describe("a session with the many keys", () => {
  const cart = { node: "node-1", key: "cart", value: "eggs" };

  it("is saved as a scenario with the requests that follow them", async () => {
    const lab = await started({ nodes: 3 });
    await lab.call("merkle.differ", many);
    await compared(lab);
    await lab.call("data.put", cart);
    const { text, notes } = savedScenario(new HandEvents().add(lab.recorded()), { name: "x" });
    expect(notes).toEqual([]);
    expect(text).toContain("key: cart");
  });

  it.each<Settings>([{}, { replication: { conflicts: { "": "last-write-wins" } } }])(
    "goes back with %j, and they remain the lab's own",
    async (settings) => {
      const lab = await started({ nodes: 3, ...settings }, "slow");
      await lab.call("merkle.differ", many);
      await lab.call("hand.set", { on: true });
      void lab.send("data.put", cart).catch(() => null);
      await lab.pass(100);
      const before = titlesIn(lab);
      await lab.call("hand.continue", {});
      expect(titlesIn(lab)).toEqual(before);
      expect(ownKeysIn(lab)).toEqual(["cart"]);
    },
  );
});
