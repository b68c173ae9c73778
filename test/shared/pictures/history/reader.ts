/** Reads the picture of a proof from its shapes alone, and tests that it is legible and has the true times. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { suspectsOf } from "../../../../shared/checks/suspects.ts";
import type { Verdict } from "../../../../shared/checks/types.ts";
import { colourOf, type Press } from "../../../../shared/pictures/handouts/press.ts";
import { Typesetter } from "../../../../shared/pictures/handouts/typesetter.ts";
import { historyProofSheet } from "../../../../shared/pictures/history/proof.ts";
import { type Box, overlaps } from "../../../../shared/pictures/drawing/shapes.ts";
import { escapeLine } from "../../../../shared/text/escape.ts";

const press: Press = {
  style: readFileSync(join(import.meta.dirname, "../../../../renderer/base/tokens.css"), "utf8"),
  rasterise: () => Promise.reject(new Error("Shapes need no pixels.")),
  otherScripts: { fontWith: () => null },
};
export const { measure } = new Typesetter(press);

interface Reading {
  /** In the order of their starts, each with the words in it. */
  readonly bars: readonly { readonly box: Box; readonly words: string; readonly isRed: boolean }[];
  /** All texts, in the order in which they are drawn. */
  readonly words: string;
}

const isWithin = (inner: Box, outer: Box) =>
  inner.left >= outer.left &&
  inner.right <= outer.right &&
  inner.top >= outer.top &&
  inner.bottom <= outer.bottom;

/** Fails where a text is small, leaves the page, lies on another, or crosses the edge of a bar. */
export function readProof(verdict: Verdict): Reading {
  const { shapes, width, height } = historyProofSheet(verdict, measure)!;
  for (const token of new Set(shapes.flatMap(({ fill, stroke }) => [fill ?? [], stroke ?? []].flat())))
    colourOf(token, press);
  const texts = shapes
    .filter((shape) => shape.kind === "text")
    .map(({ at: [left, y], text, font }) => ({
      text,
      font,
      box: {
        left,
        right: left + measure(text, font),
        top: y - font.size * 0.55,
        bottom: y + font.size * 0.55,
      },
    }));
  const bars = shapes
    .flatMap((shape) => (shape.kind === "box" && shape.stroke !== undefined ? [shape] : []))
    .sort((a, b) => a.box.left - b.box.left);
  const page = { left: 0, top: 0, right: width, bottom: height };
  const faults = [
    ...texts.flatMap(({ text, font, box }, at) => [
      ...(font.size * 0.4 < 9.5 ? [`${text} is too small`] : []),
      ...(escapeLine(text) === text ? [] : [`${escapeLine(text)} has a control character`]),
      ...(isWithin(box, page) ? [] : [`${text} leaves the page`]),
      ...texts
        .slice(0, at)
        .flatMap((other) => (overlaps(box, other.box) ? [`${text} lies on ${other.text}`] : [])),
      ...bars.flatMap((bar) =>
        overlaps(box, bar.box) && !isWithin(box, bar.box) ? [`${text} crosses a bar`] : [],
      ),
    ]),
    ...bars.flatMap(({ box }, at) =>
      !isWithin(box, page) || bars.slice(0, at).some((other) => overlaps(box, other.box))
        ? ["a bar is covered"]
        : [],
    ),
  ];
  expect(faults).toEqual([]);
  const wordsIn = (box: Box) => texts.flatMap((each) => (isWithin(each.box, box) ? each.text : [])).join(" ");
  return {
    bars: bars.map(({ box, fill }) => ({ box, words: wordsIn(box), isRed: fill === "danger" })),
    words: wordsIn(page),
  };
}

/** Also fails unless the bars overlap exactly where their operations did, and only the suspects are red. */
export function readWholeProof(verdict: Verdict): Reading {
  const reading = readProof(verdict);
  const { operations, order, failures = [] } = verdict.counterExample!;
  const all = [...operations, ...(order?.others ?? []), ...failures].sort((a, b) => a.invoked - b.invoked);
  const { bars } = reading;
  const suspects = suspectsOf(verdict.counterExample!);
  expect(bars.map(({ isRed }) => isRed)).toEqual(all.map((operation) => suspects.includes(operation)));
  expect(bars.map((a) => bars.map((b) => a.box.right < b.box.left))).toEqual(
    all.map((a) => all.map((b) => a.returned < b.invoked)),
  );
  for (const [at, { operation }] of order?.steps.entries() ?? []) {
    const { words } = bars[all.findIndex(({ id }) => id === operation)]!;
    // The number of a very short bar stands beside it.
    if (words !== "") expect(words.split(" ")[0]).toBe(String(at + 1));
  }
  return reading;
}
