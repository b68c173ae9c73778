/** The story of an algorithm's run, and its picture. */
import { describe, expect, it } from "vitest";
import { infoOf } from "../../../../shared/kinds/algorithm/info.ts";
import { shippedAlgorithms } from "../../../../shared/kinds/algorithm/shipped.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { defaultScenario } from "../../../../shared/kinds/algorithm/scenario/default.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { nodeAt } from "../../../../shared/kinds/algorithm/trace/states.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { act, played, waits } from "../../kinds/algorithm/trace/runs.ts";
import { indexOf, lessonOf, wordsOn } from "../slides/decks.ts";
import { drawn, storyOfKeys, textsIn } from "./draw-story.ts";

const storyOf = (steps: readonly string[], settings?: string) => storyOfKeys(played(steps, settings), []);
const wordsOf = (story: Story) => textsIn(drawn(story).shapes).map(({ text }) => text);
const marksOf = ({ marks }: Story) => marks.map(({ node, kind, label }) => `${node} ${kind} ${label}`);

const beats = (story: Story) => story.marks.filter(({ kind }) => kind === "timer").map(({ label }) => label!);

it("draws labels as bands with one colour each, and the most frequent first one grey", () => {
  const story = storyOf([act("A", "enter"), ...waits(3), act("B", "enter"), ...waits(3)]);
  expect(story.order).toEqual(["Z", "A", "B"]);
  const tones = new Set(story.bands.map(({ values: [label] }) => `${label!.text} ${label!.tone}`));
  expect([...tones].sort()).toEqual(["boss value-3", "idle value-old", "inside value-2"]);
  // Neither the first starts nor the timer that does nothing have marks.
  expect(marksOf(story)).toEqual([
    "A action enter",
    "A timer timer: leave",
    "B action enter",
    "B timer timer: leave",
  ]);
  const inside = story.bands.find(({ values }) => values[0]!.text === "inside")!;
  expect([inside.from, inside.to]).toEqual(story.marks.slice(0, 2).map(({ x }) => x));
});

it("makes one mark of a step, also when its messages are named like the store's", () => {
  const story = storyOf([act("Z", "tell", "milk"), act("B", "note"), act("A", "decide")]);
  expect(story.marks.filter(({ node }) => node === "Z").map(({ label }) => label)).toEqual(["tell milk"]);
  expect(story.arrows.map(({ to, label }) => `${to.node} ${label}`).sort()).toEqual([
    "A OFFER",
    "A TELL value=milk version=1:A …",
    "B READ inside",
    "B TELL value=milk version=1:A …",
  ]);
  expect(story.marks.at(-1)).toMatchObject({ kind: "output", label: "decide", note: "output: yes" });
  expect(wordsOf(story)).toEqual(expect.arrayContaining(["READ inside", "output: yes"]));
});

describe("a message at a cut", () => {
  const cut = ["{ isolate: B }", act("Z", "tell", "x")];

  it("is held, and goes on after the heal", () => {
    expect(storyOf(cut).stubs).toMatchObject([{ fate: "held", receivers: ["B"] }]);
    const healed = storyOf([...cut, "{ heal: cuts }"]);
    expect(healed.stubs).toEqual([]);
    expect(healed.arrows.filter(({ wasHeld }) => wasHeld).map(({ to }) => to.node)).toEqual(["B"]);
    expect(wordsOf(healed).join()).toMatch(/TELL.*, held/);
  });

  it("is lost on lossy links", () => {
    expect(storyOf(cut, "{ links: lossy }").stubs).toMatchObject([{ fate: "cut", receivers: ["B"] }]);
  });
});

it("draws a crash between two sends, a mistake and a traitor where they act", () => {
  const story = storyOf([
    "{ betray: B }",
    "{ crash: { node: Z, sends: 1 } }",
    act("Z", "tell", "x"),
    act("A", "fail"),
  ]);
  expect(story.faults.map((fault) => `${"node" in fault && fault.node} ${fault.text}`).sort()).toEqual([
    "A crashed",
    "B traitor",
    "Z crashed before sending to B and A",
  ]);
  const mistake = story.marks.at(-1)!;
  expect(story.faults.find(({ text }) => text === "crashed")!.from).toBe(mistake.x);
  expect(wordsOf(story).join(" ")).toMatch(/mistake in actions\.fail probe\.js:\d+.*Oops/);
  expect(story.bands.filter(({ to }) => to === null).map(({ node }) => node)).toEqual(["B"]);
});

it("says when a node has restarted without its disk", () => {
  const steps = ["{ kill: A }", "{ restart: A }", ...waits(3)];
  expect(marksOf(storyOf(steps))).toEqual(["A start restarted"]);
  expect(marksOf(storyOf(steps, "{ disk: false }"))).toEqual(["A start restarted without its disk"]);
});

it("names a broken property with its reason, from the moment at which it breaks", () => {
  const eventLog = played([act("Z", "tell", "x"), act("A", "enter"), act("B", "enter"), ...waits(4)]);
  const story = storyOfKeys(eventLog, []);
  expect(wordsOf(story)).toEqual(expect.arrayContaining(["“one inside” is broken", "A: inside; B: inside"]));
  const [{ marks, brokenBy }] = story.breaches as [Story["breaches"][number]];
  expect(marks.map(({ node, label }) => `${node} ${label}`)).toEqual(["B enter", "A enter"]);
  expect(storyOfKeys(eventLog, [], { until: brokenBy!.at - 1 }).breaches).toEqual([]);
});

it("keeps the first and the last of rounds that only repeat, on each side of anything else", () => {
  const eventLog = played([act("Z", "beat"), ...waits(4), act("A", "decide"), ...waits(4)]);
  const thinned = beats(storyOfKeys(eventLog, [], { thinsRepeats: true }));
  const count = thinned.reduce((sum, label) => sum + Number(/×(\d+)/.exec(label)?.[1] ?? 1), 0);
  expect(thinned.length).toBeLessThan(7);
  expect(thinned.filter((label) => label.includes("×"))).toHaveLength(2);
  expect(count).toBe(beats(storyOfKeys(eventLog, [])).length);
});

it.each(shippedAlgorithms)(
  "shows at each mark of a storm of $kind the label that its node had",
  (algorithm) => {
    const scenario = parseScenario(defaultScenario(algorithm.kind, infoOf(algorithm)), "storm.yaml");
    const eventLog = EventLog.of(
      simulate({ scenario, seed: 3, version: "test", buggify: true, hasher: null }).record.events,
    );
    const story = storyOfKeys(eventLog, [], { thinsRepeats: true });
    for (const { node, x, events } of story.marks) {
      const band = story.bands.find(
        (each) => each.node === node && each.from <= x && x < (each.to ?? Infinity),
      );
      expect(band?.values[0]!.id ?? "").toBe(nodeAt(eventLog, node, events.at(-1)!).label);
    }
    expect(JSON.stringify(drawn(story).shapes)).not.toMatch(/null,|undefined/);
  },
);

it("lets a slide reword, hide and colour an algorithm's events, with fields of a body and of the state", () => {
  const { deck } = lessonOf(`name: Lock
answer: A enters.
cluster: { kind: ricart-agrawala, nodes: [A, B] }
steps:
  - { do: ${act("A", "want")}, caption: A asks. }
  - { after: 100ms, do: { note: end } }
label:
  ask: { node: B, name: ASK }
  in: { node: A, name: label, text: inside }
proof:
  look: [in]
  picture:
    diagram:
      hide: [{ name: timer }, { name: label, text: wanting }]
      say: { ask: { text: "stamp {at}", on: message }, in: "has {oks} OK" }
`);
  const words = wordsOn(deck, indexOf(deck, "answer"));
  expect(words).toEqual(expect.arrayContaining(["want", "inside", "stamp 1", "has 1 OK"]));
  expect(words).not.toContain("wanting");
  // The timer ends the band "inside", and a cause cannot be hidden.
  expect(words).toContain("timer: leave");
});
