/** Decks of lessons for tests, and a way to read their pictures without a browser. */
import type { Source } from "../../../../shared/contract/source.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { playChanges } from "../../../../shared/pictures/slides/changes.ts";
import { deckOf } from "../../../../shared/pictures/slides/deck.ts";
import { type Doing, drawSlide, slideSize } from "../../../../shared/pictures/slides/draw-slide.ts";
import type { Deck } from "../../../../shared/pictures/slides/types.ts";
import type { Measure } from "../../../../shared/pictures/drawing/shapes.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";

export function lessonOf(text: string, seed = 1) {
  const file = "lesson.yaml";
  const scenario = parseScenario(text, file);
  const { record, verdict } = simulate({ scenario, seed, version: "test", buggify: false, hasher: null });
  const eventLog = new EventLog();
  eventLog.append(record.events);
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
