/** Checks that the slides of a what-if show the rows of its comparison. */
import type { Deck, Table } from "../../../shared/pictures/slides/types.ts";
import type { WhatIfDeck } from "../../../shared/pictures/slides/what-if/deck.ts";
import { headlineOf } from "../../../shared/pictures/slides/what-if/headline.ts";
import { wordsOn } from "../pictures/slides/decks.ts";

type Shown = Pick<WhatIfDeck, "comparison" | "deck" | "told" | "inquiry">;

export const textsOf = ({ cells }: Table["rows"][number]): string[] => cells.map(({ text }) => text);

export const allRows = ({ slides }: Deck): Table["rows"] =>
  slides[0]!
    .links!.find(({ text }) => text === "All results")!
    .deck()
    .slides.flatMap(({ table }) => table!.rows);

function* firstSlide({ comparison, deck, told }: Shown): Generator<string> {
  const { rows } = comparison;
  const { caption, instead, table, remarks = [] } = deck.slides[0]!;
  const differing = rows.filter(({ difference }) => difference !== "none");
  const first = told[0]!;
  if (caption !== headlineOf(first, comparison).headline) yield `headline of another row: ${caption}`;
  if (/same outcome/i.test(caption) !== (differing.length === 0))
    yield `wrong about the same outcome: ${caption}`;
  if (first.difference !== "value" && rows.some(({ difference }) => difference === "value"))
    yield `a lesser difference comes first: ${caption}`;
  if (first.difference === "value" && !instead) yield `nothing about the lesson's result: ${caption}`;
  if (table !== undefined) yield "a table on the first slide";
  if (first.difference === "value") return;
  const more = /(\d+) other results? differ/.exec(remarks.map(({ text }) => text).join())?.[1] ?? 0;
  if (differing.filter((row) => !told.includes(row) && row.difference !== "staging").length !== Number(more))
    yield `rows not counted: ${more} more`;
}

function* cellFindings({ comparison: { rows }, deck }: Shown): Generator<string> {
  const all = allRows(deck).map(textsOf);
  const { caption, instead, text: reason } = deck.slides[0]!;
  // A decision has a value as it was written, also with two spaces.
  const sentence = reason?.replaceAll(/(?<=\w) {2}(?=\w)/g, " ") ?? caption;
  for (const { topic, left, right, difference } of rows) {
    const own = all.filter(([name]) => name === topic.name);
    if (own.length !== 1) yield `not one row: ${topic.name}`;
    const [, before, now] = own[0] ?? [];
    const isAlike =
      difference === "value" ? topic.cell(left.value) === topic.cell(right.value) : before === now;
    if (difference !== "none" && isAlike) yield `cells look the same: ${topic.name}, ${now}`;
  }
  for (const text of [caption, instead ?? caption, sentence, ...all.flat()])
    if (/undefined|NaN|Infinity|\[object|^$| [ .,]/.test(text)) yield `broken words: ${text}`;
}

export const slidesShowRows = (shown: Shown): string[] => [
  ...firstSlide(shown),
  ...cellFindings(shown),
  ...shown.inquiry.refuted.map(({ text, why }) => `false claim: ${text} ${why}`),
];

/** Draws the first and the last slide behind each link and each row. */
export function linksOpen({ deck }: Shown, rowsMax = Infinity): string[] {
  const rows = allRows(deck)
    .slice(0, rowsMax)
    .map((row) => ({ text: textsOf(row)[0], deck: row.deck! }));
  return [...deck.slides[0]!.links!, ...rows].flatMap((link) => {
    try {
      const opened = link.deck();
      opened.slides[0]!.links!.find(({ text }) => text === "Why?")?.deck();
      for (const slide of new Set([0, opened.slides.length - 1])) wordsOn(opened, slide);
      return [];
    } catch (error) {
      return `cannot be drawn: ${link.text}, ${(error as Error).stack}`;
    }
  });
}
