/** Checks that the slides of a what-if show the rows of its comparison. */
import type { Deck, Table } from "../../../shared/pictures/slides/types.ts";
import type { WhatIfDeck } from "../../../shared/pictures/slides/what-if/deck.ts";
import { wordsOn } from "../pictures/slides/decks.ts";

type Shown = Pick<WhatIfDeck, "comparison" | "deck" | "inquiry">;

export const textsOf = ({ cells }: Table["rows"][number]): string[] => cells.map(({ text }) => text);

const allRows = ({ slides }: Deck): Table["rows"] =>
  slides[0]!
    .links!.find(({ text }) => text === "All results")!
    .deck()
    .slides.flatMap(({ table }) => table!.rows);

function* firstSlide({ comparison: { rows }, deck }: Shown): Generator<string> {
  const { caption, table } = deck.slides[0]!;
  const shown = table!.rows.map((row) => rows.find(({ topic }) => topic.name === textsOf(row)[0])!);
  const differing = rows.filter(({ difference }) => difference !== "none");
  const first = shown[0]!;
  if (!caption.includes(first.topic.sentence(first.right.value))) yield `headline of another row: ${caption}`;
  if (/same outcome/i.test(caption) !== (differing.length === 0))
    yield `wrong about the same outcome: ${caption}`;
  if (first.difference !== "value" && rows.some(({ difference }) => difference === "value"))
    yield `a lesser difference comes first: ${caption}`;
  const more =
    /(\d+) more results? differ/.exec(table!.notes?.map(({ text }) => text).join() ?? "")?.[1] ?? 0;
  if (differing.filter((row) => !shown.includes(row) && row.difference !== "staging").length !== Number(more))
    yield `rows not counted: ${more} more`;
}

function* cellFindings({ comparison: { rows }, deck }: Shown): Generator<string> {
  const all = allRows(deck).map(textsOf);
  for (const { topic, left, right, difference } of rows) {
    const own = all.filter(([name]) => name === topic.name);
    if (own.length !== 1) yield `not one row: ${topic.name}`;
    const [, before, now] = own[0] ?? [];
    const isAlike =
      difference === "value" ? topic.cell(left.value) === topic.cell(right.value) : before === now;
    if (difference !== "none" && isAlike) yield `cells look the same: ${topic.name}, ${now}`;
  }
  for (const text of [deck.slides[0]!.caption, ...all.flat()])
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
