import { expect, it } from "vitest";
import { commandSchemas } from "../../../../shared/contract/contract.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { sweep, sweepOver } from "../../../sweep.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { falsehoods } from "./compare.ts";
import { findingsInStored, playSimulated, truthsIn, withRetries } from "./simulated.ts";
import { steps, withoutStep } from "./steps.ts";
import { ownTrees, sentFalsehoods, treeFalsehoods } from "./trees.ts";

const isExcused = (name: string) => Object.values(withoutStep).some((pattern) => pattern.test(name));

it("each command of the lab has a step, or a reason to have none", () => {
  expect(Object.keys(commandSchemas).filter((name) => name in steps === isExcused(name))).toEqual([]);
});

it.each(Array.from({ length: sweep(30, 2) }, (_, index) => index + 1))(
  "the views show what the nodes hold after each step of session %i",
  async (seed) => expect((await playSimulated(seed)).findings).toEqual([]),
);

it.each(Array.from({ length: sweep(10, 1) }, (_, index) => index + 1))(
  "the views are also true in session %i with deliveries by hand",
  async (seed) => expect((await playSimulated(seed, null)).findings).toEqual([]),
);

it.each(Array.from({ length: sweep(6, 1) }, (_, index) => index + 1))(
  "the views are also true in session %i with retried writes",
  async (seed) => expect((await playSimulated(seed, undefined, withRetries)).findings).toEqual([]),
);

it.each([
  ["a node stays off the ring after another has abandoned its eviction", "abandoned-eviction"],
  ["a restarted node gets hints for keys that it does not own on the newest ring", "hints-for-former-owner"],
  ["concurrent deletes are purged at once", "concurrent-deletes"],
])("the views are true when %s", async (_, name) => {
  expect(await findingsInStored(name)).toEqual([]);
});

it("a recording without its handovers is found false", async () => {
  const { lab } = await playSimulated(4, /^hand\.|^node\.clock|^capacity\./);
  const eventLog = EventLog.of(lab.recorded().filter(({ name }) => name !== "handover"));
  const views = falsehoods(eventLog, await truthsIn(lab)).map((text) => text.split(":")[0]);
  expect(views).toEqual(expect.arrayContaining(["Merkle diff", "timeline", "cluster", "inspector"]));
});

it("a recording with outdated digests is found false", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await lab.call("data.put", { node: "node-1", key: "cart", value: "milk", w: 3 });
  await lab.call("merkle.compare", { from: "node-1", to: "node-2" });
  await lab.pass(200);
  const outdated = lab.recorded().map((event) => {
    const report = event.detail?.["merkle"] as object | undefined;
    const isKept = report === undefined || event.name !== "stored";
    return isKept ? event : { ...event, detail: { ...event.detail, merkle: { ...report, keys: [] } } };
  });
  expect(treeFalsehoods(EventLog.of(outdated), ownTrees(lab)).join()).toContain("have other hashes");
  expect(sentFalsehoods(EventLog.of(outdated)).join()).toContain("has another hash");
});

it.each(sweepOver([4, 7, 15, 24]))(
  "session %i is also true without the fields that 0.6.0 did not record",
  async (seed) => {
    const { lab } = await playSimulated(seed);
    const old = lab.recorded().map((event) => {
      const { held: _held, reason: _reason, ...detail } = event.detail ?? {};
      return ["stored", "overtaken", "handover"].includes(event.name) ? { ...event, detail } : event;
    });
    expect(falsehoods(EventLog.of(old), await truthsIn(lab))).toEqual([]);
  },
);
