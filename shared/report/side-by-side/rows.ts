/** One row of a table of runs side by side: a figure's range over the seeds of each column, in words and as a bar. */
import { counted, withCommas } from "../../text/phrases.ts";
import type { Figures, RequestCount } from "../../trace/impact/figures.ts";
import { recoveryCell } from "../../trace/impact/phase-table.ts";
import type { Phase } from "../../trace/impact/phases.ts";
import { describeRecoveryMs } from "../../trace/impact/recovery.ts";
import {
  describeAttempts,
  describeMs,
  describePercent,
  noFigure,
  percentFrom,
} from "../../trace/impact/table.ts";

export interface Cell {
  /** "38 %", or "36 to 41 %" if the seeds differ. */
  readonly text: string;
  /** The lowest and the highest figure, as shares of a full bar. Null for zero, and where there is no figure. */
  readonly bar: { readonly low: number; readonly high: number } | null;
}

export interface Row {
  readonly label: string;
  /** A row is "same" if all columns read alike. It is drawn faintly, because it decides nothing. */
  readonly tone: "failure" | "anomaly" | "plain" | "same";
  readonly cells: readonly Cell[];
}

/** For each column, the figures of each seed. */
export type Samples<Of = Figures> = readonly (readonly Of[])[];

interface Reading {
  readonly value: number;
  readonly text: string;
}

/** A unit that both ends share stands once: "12 to 14 ms". */
export function describeRange(low: string, high: string): string {
  if (low === high) return low;
  const unit = /^\D*[\d.,]+( .+)$/.exec(high)?.[1];
  return `${unit !== undefined && low.endsWith(unit) ? low.slice(0, -unit.length) : low} to ${high}`;
}

/** Without `full`, the row's highest figure fills a bar. */
function rowOf<Of>(
  { label, tone, full }: Omit<Row, "cells"> & { readonly full?: number | undefined },
  samples: Samples<Of>,
  read: (figures: Of) => Reading | null,
): Row {
  const columns = samples.map((seeds) =>
    seeds.flatMap((each) => read(each) ?? []).sort((a, b) => a.value - b.value),
  );
  const scale = full ?? Math.max(...columns.flat().map(({ value }) => value));
  const cells = columns.map((readings): Cell => {
    if (readings.length === 0) return { text: noFigure, bar: null };
    const [low, high] = [readings[0]!, readings.at(-1)!];
    return {
      text: describeRange(low.text, high.text),
      bar: high.value === 0 ? null : { low: low.value / scale, high: high.value / scale },
    };
  });
  const isSame = cells.length > 1 && cells.every(({ text }) => text === cells[0]!.text);
  return { label, tone: isSame ? "same" : tone, cells };
}

/** Always in percent, so that a column has one unit. A share of few requests has their number in its label. */
export function shareRow<Of>(
  label: string,
  samples: Samples<Of>,
  countOf: (each: Of) => Omit<RequestCount, "unknown">,
): Row {
  const totals = samples.flat().flatMap((each) => countOf(each).requests || []);
  const [fewest, most] = [Math.min(...totals), Math.max(...totals)];
  const base = `${fewest === most ? "" : `${fewest} to `}${counted(most, "request")}`;
  return rowOf(
    { label: fewest < percentFrom ? `${label}, of ${base}` : label, tone: "failure", full: 1 },
    samples,
    (each) => {
      const count = countOf(each);
      return count.requests === 0
        ? null
        : { value: count.failed / count.requests, text: describePercent(count) };
    },
  );
}

export const countRow = <Of>(
  label: string,
  tone: Row["tone"],
  samples: Samples<Of>,
  countOf: (each: Of) => number,
): Row =>
  rowOf({ label, tone }, samples, (each) => ({ value: countOf(each), text: withCommas(countOf(each)) }));

export const attemptsRow = (samples: Samples): Row =>
  rowOf({ label: "attempts per request", tone: "plain" }, samples, (each) =>
    each.requests === 0
      ? null
      : { value: (each.attempts ?? each.requests) / each.requests, text: describeAttempts(each) },
  );

/** Of the seeds that tell. A full bar is a cluster that is still failing. */
export function recoveryRow(columns: Samples<Phase>): Row {
  const longestMs = Math.max(1, ...columns.flat().map(({ recovery }) => recovery?.ms ?? 0));
  const cells = columns.map((all): Cell => {
    const seeds = all.filter((phase) => recoveryCell(phase).text !== "");
    const times = seeds
      .flatMap(({ recovery }) => (recovery?.isRecovered ? recovery.ms : []))
      .sort((a, b) => a - b);
    const [low = 0, high = 0] = [times[0], times.at(-1)];
    const down = seeds.map(recoveryCell).filter(({ isBad }) => isBad);
    if (down.length > 0) {
      // Nothing is said of a seed in which the cluster was not failing before a fault.
      const of = all.some(({ isAlreadyFailing }) => isAlreadyFailing) ? all : seeds;
      const share = down.length === of.length ? "" : ` in ${down.length} of ${of.length}`;
      return {
        text: `${down[0]!.text}${share}`,
        bar: { low: share === "" ? 1 : low / longestMs, high: 1 },
      };
    }
    if (high === 0) return { text: seeds.length === 0 ? noFigure : "at once", bar: null };
    const text = describeRange(describeRecoveryMs(low), describeRecoveryMs(high));
    return { text, bar: { low: low / longestMs, high: high / longestMs } };
  });
  return { label: "recovery", tone: "failure", cells };
}

export const timeRow = <Of>(
  label: string,
  samples: Samples<Of>,
  msOf: (each: Of) => number | null | undefined,
  fullMs?: number,
): Row =>
  rowOf({ label, tone: "plain", full: fullMs }, samples, (each) => {
    const value = msOf(each);
    return value == null ? null : { value, text: describeMs(value) };
  });
