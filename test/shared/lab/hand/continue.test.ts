/** Continuing a demonstration in the simulated lab. */
import { expect, it } from "vitest";
import type { CommandParams } from "../../../../shared/contract/contract.ts";
import { drawFrom } from "../../../../shared/draw.ts";
import type { Source } from "../../../../shared/contract/source.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { codeBlocks, guideText } from "../../../docs/guides/guide.ts";
import { sweepSeeds } from "../../../sweep.ts";
import { playContinued, titlesIn } from "./continued.ts";
import { demonstrations } from "./demonstrations.ts";
import { Instructor } from "./instructor.ts";
import { beginFigure8, endFigure8WithCommit, endFigure8WithLoss } from "./raft-demonstrations.ts";
import { simulatedLab } from "./simulated.ts";
import { lastWriteWins, spacingIn, winnersAfter, writeWithPauses } from "./timestamps.ts";

type Lab = ReturnType<typeof simulatedLab>;

/** Four steps, after which one write is over and another waits. */
async function twoWrites(): Promise<{ lab: Lab; by: Instructor }> {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  await by.begin();
  await by.put(1, "milk", { client: "Ann" });
  await by.deliver("copy 1>2", "ack 2>1");
  await by.put(3, "eggs", { client: "Bob" });
  return { lab, by };
}

function recordRun(lab: Lab, text: string): { session: string } {
  const { record } = simulate({
    scenario: parseScenario(text, "x"),
    seed: 1,
    version: "test",
    buggify: false,
  });
  const source: Source = { format: 1, kind: "scenario", file: "x", text, seed: 1, holds: true };
  lab.recordings.set("run", { events: record.events, source });
  return { session: "run" };
}

it.each(sweepSeeds(12, 4))(
  "ends as generated demonstration %i did, unless a random timer decided",
  async (seed) => {
    const { difference, hadTimers } = await playContinued(simulatedLab(seed), seed);
    expect(hadTimers ? null : difference).toBeNull();
  },
);

it("takes the other way, goes back again, and can be saved", async () => {
  const { lab, by } = await twoWrites();
  const titles = await titlesIn(lab);
  const { earlier, requests } = await lab.call("hand.continue", { step: 1 });
  expect([earlier, await by.waiting()]).toEqual(["session-1", ["copy 1>2 milk", "copy 1>3 milk"]]);
  expect(requests).toEqual([
    { number: 1, client: "Ann", op: "put", node: "node-1", key: "cart", value: "milk", isOpen: true },
  ]);
  const milk = await by.answer(1);
  await by.deliver("copy 1>3", "ack 3>1");
  expect(milk.outcome).toEqual(["milk"]);
  await lab.call("hand.continue", { step: 2 });
  expect([await by.waiting(), (await by.save()).notes]).toEqual([["copy 1>2 milk", "ack 3>1"], []]);
  await lab.call("hand.continue", { from: { session: "session-1" } });
  expect(await titlesIn(lab)).toEqual(titles);
  await lab.call("hand.continue", { step: 0 });
  expect([await titlesIn(lab), await by.waiting()]).toEqual([[], []]);
});

it("adds no row for the slow motion that it restores", async () => {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  const rows = () => outlineOf(EventLog.of(lab.recorded())).rows.map(({ title }) => title);
  await lab.call("cluster.new", { nodes: 3, load: 0 });
  await lab.call("data.put", { node: "node-1", key: "cart", value: "bread", w: 3 });
  await lab.call("hand.set", { on: true });
  await by.put(1, "milk");
  const first = rows();
  await lab.call("hand.continue", {});
  expect([rows(), lab.state().pace]).toEqual([first, "slow"]);
});

const caughtClusters: Record<string, CommandParams<"cluster.new">> = {
  "three nodes": { nodes: 3 },
  "a forwarded request": { nodes: 5 },
  "last write wins": { nodes: 3, replication: { conflicts: { "": "last-write-wins" } } },
  "the register": { nodes: 3, kind: "register" },
};

it.each(Object.keys(caughtClusters))("continues when the mode began during a request: %s", async (name) => {
  for (const seed of sweepSeeds(24, 4)) {
    const [lab, draw] = [simulatedLab(seed), drawFrom(seed)];
    const by = new Instructor(lab);
    await lab.call("cluster.new", { ...caughtClusters[name], load: 0 });
    await lab.call("data.put", { node: "node-1", key: "cart", value: "tea" });
    await lab.wait(5_000);
    for (let count = draw.between(1, 2); count > 0; count--) {
      const request = { node: `node-${draw.between(1, 3)}`, key: "cart" };
      const sent = draw.chance(0.7)
        ? lab.send("data.put", { ...request, value: `early ${count}` })
        : lab.send("data.get", request);
      sent.catch(() => undefined);
      await lab.wait(draw.between(10, 1_200));
    }
    await lab.call("hand.set", { on: true });
    const shown = async () => ({ seed, titles: await titlesIn(lab), waiting: (await by.waiting()).sort() });
    const first = await shown();
    // The second round repeats a repetition.
    for (let round = 0; round < 2; round++) {
      await by.put(2, "milk");
      await by.deliverAll();
      await lab.call("hand.continue", { step: first.titles.length });
      expect(await shown()).toEqual(first);
    }
    await lab.call("hand.continue", { from: { session: "session-1" } });
    await lab.call("hand.continue", { from: { session: "session-1" }, step: 2 });
  }
});

it("repeats a long wait among replicas that differ, and repairs them afterwards", async () => {
  for (const seed of sweepSeeds(6, 2)) {
    const lab = simulatedLab(seed, "real");
    const by = new Instructor(lab);
    await by.begin({ replication: { antiEntropyInterval: 300 } });
    await by.put(1, "milk");
    await by.choose("drop", "copy 1>3");
    await by.deliverAll();
    const step = (await titlesIn(lab)).length;
    expect((await by.pass()).until).toBe("message");
    const waiting = await by.waiting();
    await lab.call("hand.continue", {});
    expect(await by.waiting()).toEqual(waiting);
    await lab.call("hand.continue", { from: { session: "session-1" }, step });
    expect((await by.pass()).until).toBe("message");
  }
});

it.each(sweepSeeds(24, 6))("keeps the winner of last-write-wins in demonstration %i", async (seed) => {
  const lab = simulatedLab(seed);
  const step = await writeWithPauses(lab, seed, (ms) => lab.lab.advance(ms));
  const [titles, spacing] = [await titlesIn(lab), await spacingIn(lab)];
  const winners = await winnersAfter(lab, "oldest");
  expect(winners).toHaveLength(1);
  for (const first of ["newest", "oldest"] as const) {
    await lab.call("hand.continue", { step });
    expect(await titlesIn(lab)).toEqual(titles);
    expect([await winnersAfter(lab, first), await spacingIn(lab)]).toEqual([winners, spacing]);
  }
  await lab.call("hand.continue", { from: recordRun(lab, (await new Instructor(lab).save()).text), step });
  expect(await winnersAfter(lab, "newest")).toEqual(winners);
});

it.each([
  [0, "early"],
  [10_000, "late"],
])("lets a slow clock run on after an old recording: %i ms later, %s wins", async (ms, winner) => {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  await by.begin(lastWriteWins);
  await lab.call("node.clock", { node: "node-3", offset: -5_000 });
  await by.put(1, "early", { w: 1 });
  await lab.call("hand.continue", { from: recordRun(lab, (await by.save()).text) });
  lab.lab.advance(ms);
  await by.put(3, "late", { w: 1 });
  expect(await winnersAfter(lab, "oldest")).toEqual([winner]);
});

it("keeps the timestamp of a write that has waited for a paused node", async () => {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  await by.begin(lastWriteWins);
  await lab.call("node.pause", { node: "node-3" });
  await by.put(3, "late", { w: 1 });
  await by.put(1, "early", { w: 1 });
  await lab.wait(500);
  await lab.call("node.resume", { node: "node-3" });
  await lab.wait(100);
  const spacing = await spacingIn(lab);
  await lab.call("hand.continue", {});
  expect([spacing.length, await spacingIn(lab)]).toEqual([2, spacing]);
});

it("refuses when the order of the timestamps still differs", async () => {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  await by.begin(lastWriteWins);
  for (const value of ["early", "late"]) await by.put(1, value, { w: 1 });
  // No hybrid clock gives the second write of a node the earlier timestamp.
  const events = lab.recorded().map((event) => {
    const { writeStamp } = detailOf(event, "stored");
    if (writeStamp === undefined) return event;
    return { ...event, detail: { ...event.detail, writeStamp: { at: -writeStamp.at!, tick: 0 } } };
  });
  lab.recordings.set("false", { events });
  await expect(lab.call("hand.continue", { from: { session: "false" } })).rejects.toThrow(
    'The order of the timestamps of cart: "late" at node-1, "early" at node-1 in the recording',
  );
});

const node = "node-2";
const faults: Record<string, (lab: Lab, by: Instructor) => Promise<unknown>> = {
  "a pause": (lab) => lab.call("node.pause", { node }),
  "a pause and its end": async (lab, by) => {
    await lab.call("node.pause", { node });
    await by.deliver("copy 3>2");
    await lab.call("node.resume", { node });
  },
  "a wiped disk": async (lab) => {
    await lab.call("node.kill", { node });
    await lab.wait(1_000);
    await lab.call("node.wipe", { node });
    await lab.call("node.restart", { node });
  },
  "a lost clock": (lab) => lab.call("node.restart", { node, clock: "lose" }),
  "a wrong clock": (lab) => lab.call("node.clock", { node, offset: 60_000 }),
  "a full disk": (lab) => lab.call("disk.fault", { node, fault: { kind: "full" } }),
  "a blocked link": (lab) => lab.call("link.set", { from: "node-3", to: node, settings: { blocked: true } }),
  "a new node": (lab) => lab.call("node.add", {}),
  "a stop": async (lab) => void lab.send("node.stop", { node }).catch(() => undefined),
  "a removal": async (lab) => void lab.send("node.remove", { node }).catch(() => undefined),
  "the removal of a dead node": async (lab) => {
    await lab.call("node.kill", { node });
    await lab.wait(1_000);
    void lab.send("node.remove", { node }).catch(() => undefined);
  },
};

it.each(Object.keys(faults))("repeats %s", async (name) => {
  const { lab, by } = await twoWrites();
  const seen = async () => {
    await lab.wait(1_000);
    const { nodes, links } = lab.state();
    const states = nodes.map(({ id, status }) => [id, status, lab.lab.machineOf(id).disk.isFull]);
    return [await titlesIn(lab), states, links.map(({ settings }) => settings), await by.waiting()];
  };
  const before = await seen();
  await faults[name]!(lab, by);
  await lab.wait(1_000);
  await by.put(3, "jam");
  const after = await seen();
  await lab.call("hand.continue", {});
  expect(await seen()).toEqual(after);
  await lab.call("hand.continue", { step: 4 });
  expect(await seen()).toEqual(before);
});

it("reaches both endings of figure 8", async () => {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  await beginFigure8(by);
  const step = (await titlesIn(lab)).length;
  await endFigure8WithLoss(by);
  await lab.call("hand.continue", { step });
  await endFigure8WithCommit(by);
});

it.each(["figure 3 of the Dynamo paper", "an answer before its question, and a causal session"])(
  "opens the run of the saved %s with its clients",
  async (name) => {
    const lab = simulatedLab();
    const by = new Instructor(lab);
    await demonstrations[name]!(by);
    const titles = await titlesIn(lab);
    const from = recordRun(lab, (await by.save()).text);
    const { steps, problem } = await lab.call("hand.steps", { from });
    expect([steps.length, problem]).toEqual([titles.length, null]);
    await lab.call("hand.continue", { from });
    expect([await titlesIn(lab), (await by.save()).notes]).toEqual([titles, []]);
  },
);

it("opens a run that ends with a request before its messages are released", async () => {
  const { lab, by } = await twoWrites();
  const waiting = await by.waiting();
  await lab.call("hand.continue", { from: recordRun(lab, (await by.save()).text) });
  expect(await by.waiting()).toEqual(waiting);
});

it("opens the manual's scenario at a step, with the names of its nodes", async () => {
  const lab = simulatedLab();
  const { text } = codeBlocks(guideText("by-hand.md")).find(({ language }) => language === "yaml")!;
  const { waiting } = await lab.call("hand.continue", { from: recordRun(lab, text), step: 2 });
  expect(waiting).toMatchObject([{ message: "REPLICATE", from: "A", to: "B" }]);
});

const changed =
  (name: string, detail: object, node?: string) =>
  (event: RecordedEvent): RecordedEvent[] => [
    event.name === name && event.node === (node ?? event.node)
      ? { ...event, detail: { ...event.detail, ...detail } }
      : event,
  ];

it.each([
  [
    'The replica of cart on node-2: none in the recording, and "milk" in the new cluster.',
    (event: RecordedEvent) => (event.name === "stored" && event.node === "node-2" ? [] : [event]),
  ],
  ["The waiting REPLICATE about cart from node-1 to node-3", changed("waiting", { values: ["tea"] })],
  [
    "The response to the put of cart at node-1: no_quorum",
    changed("reply", { ok: false, error: "no_quorum" }),
  ],
  [
    "Step 2 could not be repeated on the new cluster. No REPLICATE number 2",
    changed("hand-choice", { nth: 2 }),
  ],
])("refuses a falsified recording: %s", async (sentence, falsify) => {
  const { lab, by } = await twoWrites();
  const before = lab.state();
  lab.recordings.set("false", { events: lab.recorded().flatMap(falsify) });
  await expect(lab.call("hand.continue", { from: { session: "false" } })).rejects.toThrow(sentence);
  expect(lab.state()).toEqual(before);
  expect((await by.finish(await by.get(2))).outcome).toEqual(["eggs", "milk"]);
});

it.each([
  ["The term of node-3: 7 in the recording", changed("raft-role", { term: 7 }, "node-3")],
  ["The role of node-3: leader in the recording", changed("raft-role", { role: "leader" }, "node-3")],
  ["The Raft log of node-3", changed("raft-append", { entries: [{ term: 1, text: "other" }] }, "node-3")],
])("refuses a falsified recording of Raft: %s", async (sentence, falsify) => {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  await by.begin();
  await by.finish(await by.put(1, "milk", { consistency: "strong" }));
  lab.recordings.set("false", { events: lab.recorded().flatMap(falsify) });
  await expect(lab.call("hand.continue", { from: { session: "false" } })).rejects.toThrow(sentence);
});

it("continues a recording that does not say what waited, and keeps the labels of one that does", async () => {
  const { lab, by } = await twoWrites();
  const [events, waiting] = [lab.recorded(), await by.waiting()];
  lab.recordings.set("old", { events: events.filter(({ name }) => !name.startsWith("waiting")) });
  await lab.call("hand.continue", { from: { session: "old" } });
  expect(await by.waiting()).toEqual(waiting);
  lab.recordings.set("other", { events: events.flatMap(changed("waiting", { label: "q" })) });
  await lab.call("hand.continue", { from: { session: "other" }, step: 2 });
  const again = await lab.call("hand.continue", {});
  expect(again.waiting.map(({ label }) => label)).toEqual(["q", "q"]);
});

it("shows its progress, starts no other cluster meanwhile, and can be cancelled", async () => {
  const { lab, by } = await twoWrites();
  const before = lab.state();
  const outcome = lab.send("hand.continue", {}).catch((error: unknown) => error);
  await lab.until(() => expect(lab.state().continuing).toEqual({ step: 1, of: 4 }));
  for (const refused of [lab.send("cluster.new", {}), lab.send("hand.continue", {})])
    await expect(refused).rejects.toThrow("Steps are being repeated");
  await lab.call("hand.cancel", {});
  expect(await outcome).toMatchObject({ code: "refused", message: expect.stringContaining("cancelled") });
  expect(lab.state()).toEqual(before);
  await by.deliver("copy 3>1");
});

it("refuses a step or a request that does not exist", async () => {
  const { lab } = await twoWrites();
  await expect(lab.call("hand.continue", { step: 5 })).rejects.toThrow("this recording has 4 steps");
  await expect(lab.call("hand.continue", { step: -1 })).rejects.toMatchObject({ code: "bad_input" });
  await expect(lab.call("hand.answer", { request: 1 })).rejects.toThrow("has repeated 0 requests");
});

it.each<[string, (lab: Lab) => Promise<unknown>]>([
  ["None of its messages was delivered by hand", (lab) => lab.call("cluster.new", { nodes: 3 })],
  ["Only a store or a register", (lab) => lab.call("cluster.new", { kind: "paxos" })],
  [
    "A background load has sent requests",
    async (lab) => {
      await lab.call("cluster.new", { nodes: 3, load: 20 });
      await lab.wait(500);
      await lab.call("hand.set", { on: true });
    },
  ],
  [
    "too long to be recorded",
    async (lab) => {
      await new Instructor(lab).begin();
      await new Instructor(lab).put(1, "x".repeat(300));
    },
  ],
  [
    "The lab cannot repeat",
    async (lab) => {
      await new Instructor(lab).begin();
      await lab.call("disk.fault", { node: "node-1", fault: { kind: "power-cut" } });
    },
  ],
])("says beforehand: %s", async (sentence, prepare) => {
  const lab = simulatedLab();
  await prepare(lab);
  expect((await lab.call("hand.steps", {})).problem).toContain(sentence);
  await expect(lab.call("hand.continue", {})).rejects.toThrow(sentence);
});
