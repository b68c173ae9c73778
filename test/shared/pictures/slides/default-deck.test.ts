/** The deck of a scenario without slides. */
import { describe, expect, it } from "vitest";
import { type Source, sourceOfRun } from "../../../../shared/contract/source.ts";
import { asKey } from "../../../../shared/ids.ts";
import { defaultDeck, hasDefaultDeck } from "../../../../shared/pictures/slides/default-deck.ts";
import { drawSlide, slideSize } from "../../../../shared/pictures/slides/draw-slide.ts";
import { keysAt, stepsOf } from "../../../../shared/pictures/slides/steps.ts";
import type { Deck } from "../../../../shared/pictures/slides/types.ts";
import type { Measure } from "../../../../shared/pictures/drawing/shapes.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { withVerdicts } from "../../../../shared/scenario/verdict-events.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { type Detail, labLane } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { textOf } from "../../../assets/scenarios.ts";
import { eventOf } from "../../../renderer/fake-lab.ts";

const measure: Measure = (text, { size }) => text.length * size * 0.55;

function deckOfText(text: string, changed: Partial<Source> = {}): Deck {
  const scenario = parseScenario(text, "x.yaml");
  const { record, verdict } = simulate({ scenario, seed: 1, version: "", buggify: false, hasher: null });
  const source = { ...sourceOfRun({ file: "x.yaml", text, seed: 1 }, verdict), ...changed };
  return defaultDeck(scenario, source, EventLog.of(withVerdicts(record, verdict)));
}

const drawnOn = ({ slides }: Deck, index: number) => slides.at(index)!.panels()[0]!.figure.description;

const twoSteps = `
name: Two steps
cluster: { nodes: [A, B] }
expect: []
steps:
  - do: { local: { node: A, text: early } }
  - after: 10ms
    do: { local: { node: B, text: late } }
`;

it("has the scene, the question, each step with what came of it, and the answer", () => {
  const deck = deckOfText(`${twoSteps}predict: Who is first?\nanswer: A is.\n`);
  expect(deck.slides.map(({ kind, caption }) => `${kind}: ${caption}`)).toEqual([
    "scene: Two steps",
    "question: Who is first?",
    'step: Step 1: A does "early"',
    expect.stringMatching(/^step: Step 2: .*B does "late"/),
    "answer: A is.",
  ]);
  expect([1, 2, 3].map((index) => drawnOn(deck, index).match(/early|late/g))).toEqual([
    null,
    ["early"],
    ["early", "late"],
  ]);
});

const lastOf = (text: string, changed?: Partial<Source>) => deckOfText(text, changed).slides.at(-1)!;
const drawLast = (deck: Deck) => drawSlide(deck, deck.slides.length - 1, { ...slideSize, measure });
const minting = (clocks: string, more = "") => `
name: Ids
answer: They differ.
cluster: { nodes: [A, B], clocks: ${clocks} }
expect: [{ unique-ids: true }, { operations: { count: 2 } }]
steps:
  - do: { mint: { node: A, client: before } }
  - do: [{ kill: A }, { restart: A }]
  - do: { mint: { node: A, client: after } }
${more}`;

const redsOf = (deck: Deck) =>
  drawLast(deck)
    .layers.flat()
    .filter((shape) => shape.kind === "circle" && shape.fill === "danger");

describe("the last slide", () => {
  it("has the answer of a run that holds, and what was checked", () => {
    expect(lastOf(minting("durable"))).toMatchObject({
      caption: "They differ.",
      text: "As expected: exactly 2 mints are made. There were 2.",
    });
    expect(lastOf(twoSteps).caption).toBe("This run met its expectations.");
  });

  it("names a violation in place of the answer, and marks its proof", () => {
    const deck = deckOfText(minting("memory"));
    expect(deck.slides.at(-1)).toMatchObject({
      caption: "Violated. Expected: no id is handed out twice.",
      text: expect.stringContaining("A:1"),
      events: [expect.any(Number), expect.any(Number)],
    });
    expect(drawLast(deck).missing).toEqual([]);
  });

  it("draws an event red only if a checker blames it", () => {
    expect(redsOf(deckOfText(minting("memory")))).toEqual([]);
  });

  it("names an expectation that could not be decided", () => {
    const finding = { verdict: "unknown" as const, expected: "A leads", found: "No events.", proof: [] };
    expect(lastOf(minting("durable"), { holds: false, finding })).toMatchObject({
      caption: "Not decided. Expected: A leads.",
      text: "No events.",
    });
  });

  it("shows a proof that lies far before the end", () => {
    const later = "  - do: { local: { node: B, text: late } }\n    repeat: { times: 50, every: 1ms }\n";
    expect(drawnOn(deckOfText(minting("memory", later)), -1).match(/A:1|late/g)).toEqual(["A:1", "A:1"]);
  });

  it.each([
    ["client", 0],
    ["bob", 2],
  ])("has bars only if none covers another: an unnamed client and %s write at once", (client, bars) => {
    const text = `
name: Two writes
cluster: { nodes: [A, B, C] }
expect: []
steps:
  - do: { put: { node: A, key: k, value: x } }
    background: true
  - do: { put: { node: B, key: k, value: y, client: ${client} } }
`;
    const scenario = parseScenario(text, "x.yaml");
    const { record } = simulate({ scenario, seed: 1, version: "", buggify: false, hasher: null });
    const proof = record.events.filter(({ name }) => name === "reply").map(({ id }) => id);
    const deck = deckOfText(text, {
      finding: { verdict: "violated", expected: "one write", found: "Two.", proof },
    });
    expect(drawnOn(deck, -1).match(/(client|bob): /g) ?? []).toHaveLength(bars);
  });

  it("says why a run cannot be judged", () => {
    const never = "  - when: { event: { node: B, name: minted } }\n    do: { note: Never. }\n";
    expect(lastOf(minting("durable", never))).toMatchObject({
      caption: "This run cannot be judged.",
      text: expect.stringMatching(/step 4/i),
    });
  });

  it("claims no violation for a session that does not say what was found", () => {
    expect(lastOf(minting("memory"), { finding: undefined }).caption).toBe(
      "This run did not confirm all its expectations.",
    );
  });
});

it("shows only the end of a run that is too long for a slide", () => {
  const deck = deckOfText(`${twoSteps}    repeat: { times: 50, every: 1ms }\n`);
  expect(drawnOn(deck, -1).match(/early|late/g)).toEqual(Array(20).fill("late"));
});

it("leaves a storm to the lab, unless it asks a question", () => {
  const storm = textOf("storm-kv.yaml");
  const decks = [storm, `${storm}\npredict: Is a write lost?\n`, twoSteps];
  expect(decks.map((text) => hasDefaultDeck(parseScenario(text, "x.yaml")))).toEqual([false, true, true]);
});

it.each(["12-quorum-not-linearizable-cured.yaml", "27-stale-leader-cured.yaml"])(
  "has room for all words of %s",
  (file) => {
    const deck = deckOfText(textOf(file));
    const drawn = deck.slides.map((_, index) => drawSlide(deck, index, { ...slideSize, measure }));
    expect(drawn.flatMap(({ missing }) => missing)).toEqual([]);
  },
);

const step = (detail: Detail, index: number) =>
  eventOf(index + 1, { node: labLane, op: "lab", name: "step", detail });
const asked = (key: string, index: number) =>
  eventOf(index + 1, { op: "put", name: "request", at: index + 1, key: asKey(key) });

describe("a recorded step", () => {
  it("has the view that was named last, and none that this version does not know", () => {
    const show = { panel: "merkle", about: null };
    const details = [{ show: { panel: "hologram", about: null } }, { show: "merkle" }, {}, { show }];
    expect(stepsOf(EventLog.of(details.map(step))).map((each) => each.show)).toEqual([
      null,
      show,
      show,
      show,
    ]);
  });

  it("is about the few keys that clients have used last", () => {
    const eventLog = EventLog.of(["a", "b", "c", "d", "e", "b"].map(asked));
    expect([2, 5, 6].map((at) => keysAt(eventLog, at).join(""))).toEqual(["ab", "cde", "bde"]);
  });
});

it("follows on each slide the key of its own step", () => {
  const keys = ["cart", "seat", "cart"];
  const steps = keys.map((key) => `{ after: 50ms, do: { put: { node: A, key: ${key}, value: v } } }`);
  const { slides } = deckOfText(`{ name: Keys, cluster: { nodes: [A, B, C] }, steps: [${steps.join()}] }`);
  const figures = slides.slice(1, -1).map((slide) => slide.panels()[0]!.figure);
  expect(figures).toMatchObject(keys.map((key) => ({ story: { key } })));
});
