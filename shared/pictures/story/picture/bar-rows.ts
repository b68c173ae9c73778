/** Stacks the bars that are in the window's sight, with their words, in as many rows as they need. */
import type { Bar } from "../types.ts";
import type { BlankSheet, LaidBar } from "./rows.ts";
import type { Font } from "../../drawing/shapes.ts";
import { stackBars, type StackedBars } from "./client-rows.ts";

export const barFont = (em: number): Font => ({ size: em * 1.08, weight: 650 });

export const fitsBar = ({ frame, em }: BlankSheet, text: string, width: number): boolean =>
  frame.measure(text, barFont(em)) + em * 0.6 <= width;

export const withQuorum = ({ text, quorum }: Bar): string => (quorum === null ? text : `${text} (${quorum})`);

/** A request that one step takes and answers has no length. Its bar is a tick above that step. */
export function spanOfBar(sheet: BlankSheet, bar: Bar): readonly [left: number, right: number] | null {
  if (bar.from !== bar.to) return sheet.spanOf(bar);
  const [x, reach] = [sheet.px(bar.from), sheet.em / 4];
  return sheet.sees(bar.from) ? [x - reach, x + reach] : null;
}

/** The request that somebody looks at also tells its quorum, if the picture is wide enough. */
export function wordsBeside(sheet: BlankSheet, bar: Bar): string {
  const [{ focus, plot }, full] = [sheet, withQuorum(bar)];
  return bar.request === focus.request && fitsBar(sheet, full, plot.right - plot.left) ? full : bar.text;
}

/** Programs and real servers have many clients at a time. A request without a row has its words at its mark. */
const workloadRowsMax = 3;

export function layBars(sheet: BlankSheet): StackedBars<Omit<LaidBar, "row">> {
  const { story, em, plot, frame } = sheet;
  const rowsMax = story.look.bands === "copies" ? Infinity : workloadRowsMax;
  const wanted = story.bars.flatMap((bar) => {
    const span = spanOfBar(sheet, bar);
    if (span === null) return [];
    const [left, right] = span;
    const isBeside =
      !sheet.isSqueezed && !story.look.clientsAtNodes && !fitsBar(sheet, bar.text, right - left);
    const room = isBeside ? frame.measure(wordsBeside(sheet, bar), barFont(em)) + em * 0.8 : 0;
    // Behind the bar, or else before it, or else across its end.
    const start = right + room <= plot.right ? right : Math.max(plot.left, left - room);
    const place = { left, right, beside: isBeside ? start + em * 0.4 : null };
    return { bar, from: Math.min(left, start), to: Math.max(right, start + room), place };
  });
  return stackBars(story, wanted, rowsMax);
}
