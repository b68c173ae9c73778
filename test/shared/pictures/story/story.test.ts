import { describe, expect, it } from "vitest";
import { describePair } from "../../../../shared/explain/causes/pair.ts";
import { markFrom } from "../../../../shared/pictures/story/navigate.ts";
import { shownClock } from "../../../../shared/pictures/story/numbering.ts";
import { coneOf, relationOf } from "../../../../shared/pictures/story/order.ts";
import { latestRequest } from "../../../../shared/trace/clients/latest-request.ts";
import { summaryOf } from "../../../../shared/pictures/story/summary.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { Traffic } from "../../../bench/long-session.ts";
import { played } from "../../explain/causes/played.ts";
import { drawn, textsIn, storyOfKeys } from "./draw-story.ts";

const labelled = ({ marks }: Story, label: string) => marks.find((mark) => mark.label === label)!;
const clocksIn = (story: Story, selected: Story["marks"]) =>
  textsIn(drawn(story, { selected }).shapes).filter(({ text }) => text.startsWith("⟨"));
const bandsOf = ({ bands }: Story, node: string) =>
  bands
    .filter((band) => band.node === node)
    .map(({ values }) => values.map(({ text, tone }) => `${text} ${tone}`).join(" + "));

/** Bread everywhere, then milk and eggs on the two sides of a cut. */
const shopping = (...more: readonly unknown[]) =>
  played("old/06-last-write-wins-loses", 1, (source) =>
    Object.assign(source, {
      cluster: { nodes: ["A", "B", "C"], n: 3, r: 1, w: 1 },
      steps: [
        { do: { put: { node: "A", key: "cart", value: "bread" } } },
        { after: "20ms", do: { partition: { groups: [["A", "B"], ["C"]] } } },
        { after: "20ms", do: { put: { node: "A", key: "cart", value: "milk" } } },
        { after: "20ms", do: { put: { node: "C", key: "cart", value: "eggs" } } },
        ...more,
      ],
      label: {},
      expect: [{ operations: { f: "put", outcome: "ok", count: 3 } }],
    }),
  ).eventLog;

describe("two writes on the two sides of a cut", () => {
  const eventLog = shopping({ after: "20ms", do: { kill: "B" } });
  const story = storyOfKeys(eventLog, ["cart"]);
  const [milk, eggs] = [labelled(story, "write milk"), labelled(story, "write eggs")];

  it("each lane shows what its node holds, and the replaced value is grey", () => {
    expect(bandsOf(story, "A")).toEqual(["bread value-old", "milk value-1"]);
    expect(bandsOf(story, "C")).toEqual(["bread value-old", "eggs value-2"]);
    expect(summaryOf(story)).toBe("Of cart, A holds milk and C holds eggs. Faults: partition and B killed.");
  });

  it("receiving, storing and acknowledging are one mark and one tick", () => {
    const [first] = story.marks.filter(({ node }) => node === "C");
    expect(first!.events.map(({ name }) => name)).toEqual(["REPLICATE", "stored", "REPLICATE_ACK"]);
    expect([first!.clock, milk.clock, eggs.clock]).toEqual([
      { A: 1, C: 1 },
      { A: 4, B: 1, C: 1 },
      { A: 1, C: 2 },
    ]);
    expect(shownClock(story, [milk], milk).text).toBe("⟨4,1,1⟩");
  });

  it("lost messages of one step are one stub, and their repetitions and hints are left out", () => {
    expect(
      story.stubs.map(({ from, fate, receivers }) => `${from.label} ${fate} ${receivers.join()}`),
    ).toEqual(["write milk cut C", "write eggs cut A,B"]);
    expect(story.marks.map(({ label }) => label).filter(Boolean)).toEqual([
      "write bread",
      "write milk",
      "write eggs",
    ]);
  });

  it("they are concurrent, and the sentence begins with the cut", () => {
    expect(relationOf(story, milk, eggs)).toBe("concurrent");
    expect(coneOf(story, milk).get(eggs.node)?.firstFuture).toBeUndefined();
    const pair = [milk, eggs].map(({ lead, label }) => ({ event: lead, name: label! }));
    expect(describePair(eventLog, new Causality(eventLog), [pair[0]!, pair[1]!], "concurrent", null)).toEqual(
      {
        title: "Two concurrent writes",
        sentence:
          "A partition separated them, so neither knew of the other. After healing, cart will hold both values.",
        caveat: null,
      },
    );
  });

  it("clocks stand at the selection only, and both writes keep their colours", () => {
    expect(clocksIn(story, [])).toEqual([]);
    expect(
      clocksIn(story, [eggs, milk])
        .map(({ text, fill }) => `${text} ${fill}`)
        .sort(),
    ).toEqual(["⟨1,0,2⟩ value-2", "⟨4,1,1⟩ value-1"]);
  });

  it("what has not happened yet is not drawn", () => {
    const before = storyOfKeys(eventLog, ["cart"], { until: milk.lead.at });
    expect(before.marks.at(-1)!.label).toBe("write milk");
    expect(before.stubs.map(({ fate, receivers }) => `${fate} ${receivers.join()}`)).toEqual([
      "under way B,C",
    ]);
    expect(before.faults.map(({ text }) => text)).toEqual(["partition"]);
  });

  it("the keyboard follows arrows to effects and back to causes", () => {
    const effect = markFrom(story, milk, "effect")!;
    expect([effect.node, effect.value?.text, markFrom(story, effect, "cause")]).toEqual(["B", "milk", milk]);
  });
});

it("after healing, every owner holds both values, and the hints that brought them are drawn", () => {
  const eventLog = shopping(
    { after: "1s", do: { heal: "cuts" } },
    { when: { settled: true }, do: { note: "healed" } },
    { after: "5s", do: { note: "later" } },
  );
  const story = storyOfKeys(eventLog, ["cart"]);
  for (const node of ["A", "B", "C"]) expect(bandsOf(story, node).at(-1)).toBe("milk value-1 + eggs value-2");
  for (const mark of story.marks.filter(
    ({ value, kind, lead }) => value !== null && kind === "step" && lead.name === "stored",
  ))
    expect(story.arrows.some(({ to }) => to === mark)).toBe(true);
});

it("clients are bars with their outcomes, and a read that overlaps a write lies inside its bar", () => {
  const { bars } = storyOfKeys(played("12-quorum-not-linearizable").eventLog, ["k"]);
  expect(bars.map(({ text }) => text)).toEqual(["write v0: ok", "write v1: ok", "read: v1", "read: v0"]);
  const [, write, first, second] = bars;
  expect([write!.from < first!.from, first!.to! < second!.from, second!.to! < write!.to!]).toEqual([
    true,
    true,
    true,
  ]);
});

it("a write that last-write-wins discards keeps its colour, and its end is named", () => {
  const story = storyOfKeys(played("old/06-last-write-wins-loses").eventLog, ["lww"]);
  expect(bandsOf(story, "A")).toEqual(["later value-2", "first value-1"]);
  expect(story.marks.filter(({ kind }) => kind === "discard").map(({ label }) => label)).toContain(
    "later discarded",
  );
  expect(story.faults.map(({ text }) => text)).toContain("clock 5 s ahead");
});

it("a node that lost its clock shows its own counter, and its lane has a gap", () => {
  const story = storyOfKeys(played("18-crash-amnesia").eventLog, []);
  const pair = [story.marks[2]!, labelled(story, "restarted without its clock")];
  expect(pair.map((mark) => shownClock(story, pair, mark).text)).toEqual([
    `clock = ${pair[0]!.lead.clock!["A"]}`,
    "clock = 1",
  ]);
  expect(story.faults).toMatchObject([{ kind: "down", node: "A", to: pair[1]!.x }]);
});

it("a strong key shows the leader of its group, and the stale value that it still holds", () => {
  const { eventLog } = played("27-stale-leader");
  const story = storyOfKeys(eventLog, [latestRequest(eventLog, eventLog.last)!.key!]);
  expect(story.roles.filter(({ isLeader, to }) => isLeader && to === null).map(({ text }) => text)).toEqual([
    "leader, term 1",
    "leader, term 2",
  ]);
  expect([bandsOf(story, "A"), bandsOf(story, "B")]).toEqual([
    ["old value-old"],
    ["old value-old", "new value-1"],
  ]);
});

const event = (id: number, node: string, at: number, more: object) =>
  ({ id, node, life: 1, seq: id, at, op: "internal", clock: null, name: "ORDER", ...more }) as never;

it("in the log of another program each event is a mark, also with a key, and a receive follows its send", () => {
  const eventLog = new EventLog();
  eventLog.append([
    event(1, "shop", 50, { type: "send", message: "m", key: "café" }),
    event(2, "bank", 10, { type: "receive", message: "m" }),
    event(3, "bank", 10, { type: "local", name: "charged" }),
  ]);
  const { marks, arrows } = storyOfKeys(eventLog, []);
  expect(marks.map(({ node, label }) => `${node} ${label}`)).toEqual([
    "shop ORDER",
    "bank ORDER",
    "bank charged",
  ]);
  expect(arrows).toHaveLength(1);
});

describe("under load on 16 nodes", () => {
  const eventLog = new EventLog();
  eventLog.append(new Traffic(0, 5_000).next(200_000).map((event, index) => ({ ...event, id: index + 1 })));

  it("the picture has few labels", () => {
    const { shapes, plot } = drawn(storyOfKeys(eventLog, ["key-1"]));
    const labels = textsIn(shapes).filter(({ at }) => at[0] >= plot.left);
    expect(labels.length).toBeGreaterThan(8);
    expect(labels.length).toBeLessThan(45);
  });
});

it("suspicions are drawn only after somebody has broken something", () => {
  const { eventLog: run } = played("old/17-dead-paused-or-cut-off");
  const without = (...names: readonly string[]) => {
    const eventLog = new EventLog();
    eventLog.append(run.all.filter(({ name }) => !names.includes(name)));
    return storyOfKeys(eventLog, []).marks.map(({ label }) => label);
  };
  expect(without("step")).toContain("C declared dead");
  expect(
    without(
      "step",
      "kill",
      "exited",
      "restart",
      "node-started",
      "start",
      "pause",
      "resume",
      "partition",
      "heal",
    ),
  ).toEqual([]);
});

it("the keyboard follows a write to a copy before it follows it to a hint", () => {
  const story = storyOfKeys(played("old/13-hinted-handoff").eventLog, ["k"]);
  const arrows = story.arrows.toSorted((a, b) => b.to.x - a.to.x);
  expect(arrows.find(({ from }) => from === labelled(story, "write one"))!.to.label).toBe("hint for C");
  expect(markFrom({ ...story, arrows }, labelled(story, "write one"), "effect")!.lead.name).toBe("stored");
});
