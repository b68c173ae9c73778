import { describe, expect, it } from "vitest";
import { drawFrom } from "../../../../shared/draw.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { asKey, asNodeId, type RequestId } from "../../../../shared/ids.ts";
import { shownClock } from "../../../../shared/pictures/story/numbering.ts";
import { relationOf } from "../../../../shared/pictures/story/order.ts";
import { diagramClockAt, diagramClockOf, userKeys } from "../../../../shared/trace/diagram/clocks.ts";
import { RunningCount } from "../../../../shared/trace/diagram/running-count.ts";
import { packDiagram } from "../../../../shared/trace/diagram/state.ts";
import { EventLog, timeOrder } from "../../../../shared/trace/event-log.ts";
import { playedSource } from "../../explain/causes/played.ts";
import { check, miscounted, unfilteredStory } from "../../improvised/clocks/check.ts";
import { faults, improvise, User } from "../../improvised/session.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { TraceBuilder } from "../events.ts";

const keysOf = (events: readonly RecordedEvent[]) =>
  userKeys(EventLog.of(events), null).map(({ key }) => key);

it("orders a question before the read that misses it, by way of the answer", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab", n: 3, r: 1, w: 1 });
  await lab.call("hand.set", { on: true });
  const deliver = async (key: string, to: string) => {
    const { id } = lab.state().byHand!.waiting.find((each) => each.key === key && each.to === to)!;
    await lab.call("hand.deliver", { id });
  };
  await lab.call("data.put", { node: "node-1", key: "question", value: "lunch?" });
  await deliver("question", "node-2");
  await lab.call("data.get", { node: "node-2", key: "question" });
  await lab.call("data.put", { node: "node-2", key: "answer", value: "yes" });
  await deliver("answer", "node-3");
  await lab.call("data.get", { node: "node-3", key: "answer" });
  await lab.call("data.get", { node: "node-3", key: "question" });
  const story = unfilteredStory(EventLog.of(lab.recorded()));
  expect(story.marks.map((mark) => shownClock(story, [], mark).text).join(" ")).toBe(
    "⟨1,0,0⟩ ⟨1,1,0⟩ ⟨1,2,0⟩ ⟨1,3,0⟩ ⟨1,3,1⟩ ⟨1,3,2⟩ ⟨1,3,3⟩",
  );
  expect(relationOf(story, story.marks[0]!, story.marks.at(-1)!)).toBe("before");
  // The check of the generated sessions notices an arrow that is missing.
  expect(miscounted(story)).toEqual([]);
  expect(miscounted({ ...story, arrows: story.arrows.slice(1) })).toHaveLength(1);
});

it("counts the snapshot that brings a strong key to a new node", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab", replication: { raft: { keptEntries: 4 } } });
  for (let count = 0; count < 12; count++)
    await lab.call("data.put", { node: "node-1", key: "s", value: `v${count}`, consistency: "strong" });
  await lab.call("node.add", {});
  await lab.pass(5_000);
  const story = unfilteredStory(EventLog.of(lab.recorded()));
  const { from, to } = story.arrows.find((arrow) => arrow.to.events[0]!.name === "SNAPSHOT")!;
  expect(relationOf(story, from, to)).toBe("before");
  expect(from.diagramClock![from.node]).toBeGreaterThan(0);
  expect(to.diagramClock![from.node]).toBe(from.diagramClock![from.node]);
  expect(miscounted(story)).toEqual([]);
});

describe("which keys count", () => {
  it("counts a key of the load from the user's first request on, with the load's requests", async () => {
    const lab = new DrivenLab();
    await lab.call("cluster.new", { nodes: 4, preset: "lab" });
    await lab.call("merkle.differ", { from: "node-1", to: "node-2" });
    await lab.call("load.set", { running: true, opsPerSecond: 40 });
    await lab.pass(1_000);
    expect(keysOf(lab.recorded())).toEqual([]);
    const { key } = lab.recorded().findLast(({ name }) => name === "request")!;
    const before = lab.recorded().length;
    await lab.call("data.get", { node: "node-1", key: key! });
    await lab.pass(3_000);
    const eventLog = EventLog.of(lab.recorded());
    const requests = eventLog.all.filter(({ name }) => name === "request");
    const counted = requests.filter((event) => diagramClockOf(eventLog, event) !== null);
    expect(counted).toEqual(requests.filter((event) => event.key === key && event.id > before));
    expect(counted.length).toBeGreaterThan(1);
  });

  it("counts the requests that a scenario's steps name, and not its load or its fill", () => {
    const source = { name: "x", cluster: { nodes: ["A", "B", "C"] }, load: { for: "300ms" } };
    const steps = [
      { do: { fill: { node: "A", keys: 5, prefix: "f", value: "v" } } },
      { do: { put: { node: "B", key: "own", value: "v" } } },
    ];
    expect(keysOf(playedSource(source).eventLog.all)).toEqual([]);
    expect(keysOf(playedSource({ ...source, steps }).eventLog.all)).toEqual(["own"]);
  });
});

it.each([1, 2, 3])("can be counted along the picture of a register, in session %i", async (seed) => {
  const [lab, draw] = [new DrivenLab("real", seed), drawFrom(seed)];
  await lab.call("cluster.new", { nodes: 3 + seed, kind: "register" });
  const user = new User(lab, draw);
  for (let step = 0; step < 24; step++) {
    const asked = { node: draw.one(user.nodes("running")), key: draw.one(["x", "y", "z"]) };
    if (step % 8 === 3) void faults[draw.one(["isolate", "link", "restart"] as const)](user, asked.node);
    else if (step % 8 === 7) void user.send("partition.heal", { all: true });
    else
      void (draw.chance(0.5)
        ? user.send("data.get", asked)
        : user.send("data.put", { ...asked, value: `v${step}` }));
    await lab.pass(draw.between(10, 400));
  }
  const events = lab.recorded();
  expect(
    unfilteredStory(EventLog.of(events)).marks.filter((mark) => mark.diagramClock).length,
  ).toBeGreaterThan(50);
  expect(await check({ seed, pace: "real", actions: user.actions, events, lab })).toEqual([]);
});

const end = (count: RunningCount) => count.state && packDiagram(count.state);
const clocksIn = (log: EventLog, all: readonly RecordedEvent[]) =>
  all.map((event) => diagramClockOf(log, event));

describe("events that are recorded late", async () => {
  const { events } = await improvise(3);
  const whole = EventLog.of(events);
  const middle = whole.all.filter((event) => event.name === "stored" && diagramClockOf(whole, event)).at(-3)!;
  const isLate = ({ node, at }: RecordedEvent) => node === middle.node && at >= middle.at;
  const [early, late] = [events.filter((event) => !isLate(event)), events.filter(isLate)];

  it("give the same clocks in a window", () => {
    const eventLog = new EventLog();
    const renumbered = [...early, ...late].map((event, index) => ({ ...event, id: index + 1 }));
    eventLog.append(renumbered.slice(0, early.length));
    expect(clocksIn(eventLog, eventLog.all)).not.toEqual(clocksIn(whole, early));
    eventLog.append(renumbered.slice(early.length));
    expect(clocksIn(eventLog, renumbered)).toEqual(clocksIn(whole, [...early, ...late]));
  });

  it("give the same keyframes in the lab, or else none", () => {
    const [inOrder, patient, forgetful] = [
      new RunningCount(),
      new RunningCount(),
      new RunningCount({ kept: 20 }),
    ];
    inOrder.take(events.toSorted(timeOrder));
    for (const count of [patient, forgetful]) {
      for (const moment of Map.groupBy(early, ({ at }) => at).values()) count.take(moment);
      count.take(late);
    }
    expect(end(patient)).toEqual(end(inOrder));
    expect(end(forgetful)).toBeNull();
  });
});

describe("in a joined cluster", () => {
  const ofKey = { op: "put", key: asKey("k"), request: "r" as RequestId } as const;
  function begun(): TraceBuilder {
    const trace = new TraceBuilder();
    trace.lab("cluster", { name: "c", nodes: ["A", "B"], clockStore: "sqlite", joined: ["a:1"] });
    trace.local("A", "present");
    trace.local("B", "present");
    trace.local("A", "request", ofKey);
    trace.send("A", "B", "m", { ...ofKey, at: trace.now - 1 });
    return trace;
  }

  it("merges a message that seems to arrive before it leaves", () => {
    const trace = begun();
    trace.now = 5_000;
    trace.send("A", "B", "n", ofKey);
    const arrival = trace.receive("B", "n", { ...ofKey, at: 4_950 });
    expect(diagramClockOf(EventLog.of(trace.events), arrival)).toEqual({ A: 2, B: 1 });
  });

  it("ends at a gap, and wherever a message from behind the gap arrives", () => {
    const trace = begun();
    const before = trace.receive("B", "m", ofKey);
    trace.local("B", "present");
    const [behind, unaware] = [trace.send("B", "A", "n", ofKey), trace.local("A", "request", ofKey)];
    const told = trace.receive("A", "n", ofKey);
    const eventLog = EventLog.of(trace.events);
    const clocks = [before, behind, unaware, told].map((event) => diagramClockOf(eventLog, event));
    expect(clocks).toEqual([{ A: 1, B: 1 }, null, { A: 2 }, null]);
    const clockAt = ({ at }: RecordedEvent) => diagramClockAt(eventLog, asNodeId("A"), at);
    expect([clockAt(unaware), clockAt(told)]).toEqual([{ A: 2 }, null]);
  });
});
