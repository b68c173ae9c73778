/** Decks of lessons for tests, and a way to read their pictures without a browser. */
import type { Source } from "../../../../shared/contract/source.ts";
import { Cache } from "../../../../shared/memoise.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { playChanges } from "../../../../shared/pictures/slides/changes.ts";
import { deckOf } from "../../../../shared/pictures/slides/deck.ts";
import { type Doing, drawSlide, slideSize } from "../../../../shared/pictures/slides/draw-slide.ts";
import type { Deck } from "../../../../shared/pictures/slides/types.ts";
import type { Measure } from "../../../../shared/pictures/drawing/shapes.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";

const file = "lesson.yaml";
const lessons = new Cache<ReturnType<typeof makeLesson>>(128);
const firstRuns = new Cache<ReturnType<typeof play>>(128);

function play(text: string, seed: number) {
  const scenario = parseScenario(text, file);
  const { record, verdict } = simulate({ scenario, seed, version: "test", buggify: false, hasher: null });
  return { scenario, record, verdict, eventLog: EventLog.of(record.events) };
}

/** The tests of a process share the run of seed 1, so they must not change it. */
export const runOf = (text: string, seed = 1) =>
  seed === 1 ? firstRuns.of(text, () => play(text, seed)) : play(text, seed);

/** A run with its slides. The tests of a process share these too. */
export const lessonOf = (text: string, seed = 1) =>
  lessons.of(`${seed} ${text}`, () => makeLesson(text, seed));

function makeLesson(text: string, seed: number) {
  const { scenario, record, verdict, eventLog } = runOf(text, seed);
  const source: Source = {
    format: 1,
    kind: "scenario",
    file,
    text,
    seed,
    holds: verdict.verdict === "holds",
  };
  const changes = playChanges(source);
  return { scenario, record, verdict, eventLog, source, changes, deck: deckOf(source, eventLog, changes)! };
}

/** About the widths of the window's font. */
export const measure: Measure = (text, { size }) => text.length * size * 0.52;

/** The shapes of a slide below its headline. */
export function shapesOn(deck: Deck, index: number, doing: Doing = {}) {
  const { layers, top } = drawSlide(deck, index, { ...slideSize, measure }, doing);
  return layers.flat().filter((shape) => shape.kind !== "text" || shape.at[1] > top);
}

export const wordsOn = (deck: Deck, index: number, doing: Doing = {}) =>
  shapesOn(deck, index, doing).flatMap((shape) => (shape.kind === "text" ? shape.text : []));

export const indexOf = (deck: Deck, kind: string) => deck.slides.findIndex((slide) => slide.kind === kind);
