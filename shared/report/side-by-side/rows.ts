/** One row of a table of runs side by side: a figure's range over the seeds of each column, in words and as a bar. */
import { counted } from "../../text/phrases.ts";
import type { Measure, Reading } from "../../trace/impact/measures.ts";
import { describePercent, noFigure, percentFrom } from "../../trace/impact/table.ts";

export interface Cell {
  /** "38 %", or "36 to 41 %" if the seeds differ. */
  readonly text: string;
  /** The lowest and the highest figure, as shares of a full bar. Null for zero, and where there is no figure. */
  readonly bar: { readonly low: number; readonly high: number } | null;
}

export interface Row {
  readonly label: string;
  /** A row is "same" if all columns read alike. It is drawn faintly, because it decides nothing. */
  readonly tone: Measure["tone"] | "same";
  readonly cells: readonly Cell[];
}

/** A unit that both ends share stands once: "12 to 14 ms". */
export function describeRange(low: string, high: string): string {
  if (low === high) return low;
  const unit = /^\D*[\d.,]+( .+)$/.exec(high)?.[1];
  return `${unit !== undefined && low.endsWith(unit) ? low.slice(0, -unit.length) : low} to ${high}`;
}

/** Always in percent, so that a column has one unit. */
function inPercent(reading: Reading): Reading {
  const { share } = reading;
  if (share === undefined) return reading;
  if (share.requests === 0) return { text: noFigure, isBad: false };
  return { ...reading, text: describePercent(share), value: share.failed / share.requests };
}

/** Bad news without a number, such as "not recovered", stands for its column and fills the bar. */
function cellOf(seeds: readonly Reading[], full: number): Cell {
  const numbers = seeds.filter(({ value }) => value !== undefined).sort((a, b) => a.value! - b.value!);
  const words = seeds.filter(({ value, text }) => value === undefined && text !== "" && text !== noFigure);
  const [low, high] = [numbers[0], numbers.at(-1)];
  const shareOf = (reading: Reading | undefined): number => (reading?.value ? reading.value / full : 0);
  const bad = words.filter(({ isBad }) => isBad);
  if (bad.length === seeds.length && bad.length > 0) return { text: bad[0]!.text, bar: { low: 1, high: 1 } };
  if (bad.length > 0)
    return {
      text: `${bad[0]!.text} in ${bad.length} of ${seeds.length}`,
      bar: { low: shareOf(low), high: 1 },
    };
  const range = low && high ? [describeRange(low.text, high.text)] : [];
  return {
    text: [...range, ...new Set(words.map(({ text }) => text))].join(", or ") || noFigure,
    bar: shareOf(high) === 0 ? null : { low: shareOf(low), high: shareOf(high) },
  };
}

/**
 * `readings` has one for each seed of each column. A full bar is 100 % for shares, and otherwise the row's highest
 * figure, or `fullMin` if that is more. A share of few requests has their number in its label.
 */
export function rowOf(
  { label, tone }: Omit<Row, "cells">,
  readings: readonly (readonly Reading[])[],
  fullMin = 0,
): Row {
  const totals = readings.flat().flatMap(({ share }) => share?.requests || []);
  const [fewest, most] = [Math.min(...totals), Math.max(...totals)];
  const columns = readings.map((seeds) => seeds.map(inPercent));
  const full = totals.length > 0 ? 1 : Math.max(fullMin, ...columns.flat().map(({ value = 0 }) => value));
  const cells = columns.map((seeds) => cellOf(seeds, full));
  const isSame = cells.length > 1 && cells.every(({ text }) => text === cells[0]!.text);
  return {
    label:
      fewest < percentFrom
        ? `${label}, of ${fewest === most ? "" : `${fewest} to `}${counted(most, "request")}`
        : label,
    tone: isSame ? "same" : tone,
    cells,
  };
}
