/**
 * Places the bars of a proof in a grid, with one line for each call and return. Only their order counts, because real
 * durations differ by orders of magnitude. So two bars overlap exactly when their operations did.
 */
import type { OperationBar } from "../../shared/explain/figure/types.ts";

export interface PlacedBar {
  readonly bar: OperationBar;
  /** Grid lines, from 1. The clients' names have the first column. */
  readonly start: number;
  readonly end: number;
}

export interface BarGrid {
  readonly bars: readonly PlacedBar[];
  /** A client that went on without an answer has several rows. */
  readonly rows: readonly (readonly PlacedBar[])[];
  /** The columns after the first, each with its least width in em. Every bar has one that grows with its words. */
  readonly columns: readonly { readonly width: number; readonly grows: boolean }[];
}

const widths = { words: 6, arrow: 3, gap: 0.8 };

export function barGrid(given: readonly OperationBar[]): BarGrid {
  const calls = given.map((bar) => ({ at: bar.from, begins: bar }));
  const ends = new Set(given.map(({ to }) => to ?? Infinity));
  // The sort is stable, so a call precedes a return at the same position.
  const moments = [...calls, ...[...ends].map((at) => ({ at, begins: null }))].sort((a, b) => a.at - b.at);
  const bars = given.map((bar) => ({
    bar,
    start: 2 + moments.findIndex(({ begins }) => begins === bar),
    end: 2 + moments.findLastIndex(({ at }) => at === (bar.to ?? Infinity)),
  }));
  const columns = moments.slice(1).map(({ begins }, index) => {
    const grows = begins === null && moments[index]!.begins !== null;
    return { grows, width: grows ? widths.words : begins?.after === undefined ? widths.gap : widths.arrow };
  });
  const lanes = Map.groupBy(bars, ({ bar }) => bar.client);
  return { bars, columns, rows: [...lanes.values()].flatMap(packRows) };
}

function packRows(bars: readonly PlacedBar[]): PlacedBar[][] {
  const rows: PlacedBar[][] = [];
  for (const bar of bars) {
    const row = rows.find((each) => each.at(-1)!.end < bar.start);
    if (row === undefined) rows.push([bar]);
    else row.push(bar);
  }
  return rows;
}
