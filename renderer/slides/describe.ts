/** What the player says about a deck. */
import type { Deck, Table } from "../../shared/pictures/slides/types.ts";
import type { Slides } from "./store.ts";

/** "Causality, lesson 2 of 7". Null outside of a path. */
export function describePath({ path, lesson }: Pick<Slides, "path" | "lesson">): string | null {
  if (path === null) return null;
  const place = `${path.lessons.indexOf(lesson ?? "") + 1} of ${path.lessons.length}`;
  return path.title === null ? `Lesson ${place}` : `${path.title}, lesson ${place}`;
}

/** Null without a prediction, and when the deck does not know the right answer. */
export function describePrediction({ choices, right }: Deck, chosen: number | null): string | null {
  if (chosen === null || right === null) return null;
  return chosen === right
    ? `You were right: “${choices[right]}”.`
    : `You predicted “${choices[chosen]}”. The answer is “${choices[right]}”.`;
}

const describeTable = ({ columns, rows }: Table): string[] =>
  rows.map(
    ({ cells }) =>
      `${cells.map(({ text }, column) => [column > 0 && columns[column]?.text, text].filter(Boolean).join(": ")).join("; ")}.`,
  );

/** The whole slide, for a screen reader. */
export function describeSlide(deck: Deck, index: number, chosen: number | null): string {
  const slide = deck.slides[index]!;
  const isChoice = slide.kind === "question" && deck.choices.length > 0;
  const below = isChoice
    ? deck.choices.map((choice, place) => `${place + 1}: ${choice}.`)
    : slide
        .panels()
        .map(({ heading, figure }) => `${heading === null ? "" : `${heading}: `}${figure.description}`);
  return [
    `Slide ${index + 1} of ${deck.slides.length}.`,
    slide.kind === "answer" ? describePrediction(deck, chosen) : null,
    slide.kind === "what-if" ? deck.title : null,
    slide.caption,
    slide.instead ?? null,
    slide.text,
    ...(slide.table === undefined ? [] : describeTable(slide.table)),
    ...below,
    ...(slide.remarks ?? []).map(({ text }) => text),
  ]
    .filter((part) => part !== null)
    .join(" ");
}
