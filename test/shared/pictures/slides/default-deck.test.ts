/** The deck of a scenario without slides. */
import { describe, expect, it } from "vitest";
import { asKey } from "../../../../shared/ids.ts";
import { defaultDeck, hasDefaultDeck } from "../../../../shared/pictures/slides/default-deck.ts";
import { drawSlide, slideSize } from "../../../../shared/pictures/slides/draw-slide.ts";
import { keysAt, stepsOf } from "../../../../shared/pictures/slides/steps.ts";
import type { Deck } from "../../../../shared/pictures/slides/types.ts";
import type { Measure } from "../../../../shared/pictures/story/picture/shapes.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { type Detail, labLane } from "../../../../shared/trace/event.ts";
import { History } from "../../../../shared/trace/history.ts";
import { textOf } from "../../../assets/scenarios.ts";
import { eventOf } from "../../../renderer/fake-lab.ts";

const measure: Measure = (text, { size }) => text.length * size * 0.55;

function deckOfText(text: string, holds = true): Deck {
  const scenario = parseScenario(text, "x.yaml");
  const { record } = simulate({ scenario, seed: 1, version: "", buggify: false, hasher: null });
  const source = { format: 1, kind: "scenario", file: "x.yaml", text, seed: 1, holds } as const;
  return defaultDeck(scenario, source, History.of(record.events));
}

const drawnOn = ({ slides }: Deck, index: number) => slides.at(index)!.panels()[0]!.figure.description;

const lastOf = (text: string, holds: boolean) => deckOfText(text, holds).slides.at(-1)!.caption;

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

it("ends with the verdict, and keeps the answer from a run that has failed", () => {
  expect(lastOf(twoSteps, true)).toBe("This run met its expectations.");
  expect(lastOf(`${twoSteps}answer: A is.\n`, false)).toBe("This run did not meet its expectations.");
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
    expect(stepsOf(History.of(details.map(step))).map((each) => each.show)).toEqual([null, show, show, show]);
  });

  it("is about the few keys that clients have used last", () => {
    const history = History.of(["a", "b", "c", "d", "e", "b"].map(asked));
    expect([2, 5, 6].map((at) => keysAt(history, at).join(""))).toEqual(["ab", "cde", "bde"]);
  });
});
