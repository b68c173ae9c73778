/** The part of a history that is in view, and where its bars lie. */
import type { Bar, Course, ReportRequests } from "../../shared/report/types.ts";

export type Span = readonly [from: number, to: number];

/** With a little room on both sides. */
export function spanOf(bars: readonly Bar[], requests: ReportRequests["all"] = []): Span {
  let [first, last] = [Infinity, -Infinity];
  for (const [, from, to] of bars) [first, last] = [Math.min(first, from), Math.max(last, to ?? from)];
  for (const { at } of requests) [first, last] = [Math.min(first, at), Math.max(last, at)];
  const room = (last - first || 1) * 0.03;
  return [first - room, last + room];
}

/** Times are known to a nanosecond. */
const lengthMin = 1e-5;

/** `factor` below 1 zooms in. The place at `share` of the width stays, and then the span moves by `shift` of its length. */
export function moved([from, to]: Span, whole: Span, { factor = 1, share = 0.5, shift = 0 }): Span {
  const length = Math.min(whole[1] - whole[0], Math.max(lengthMin, (to - from) * factor));
  const wanted = from + (to - from) * share - length * (share - shift);
  const start = Math.max(whole[0], Math.min(whole[1] - length, wanted));
  return [start, start + length];
}

export interface Rows {
  readonly names: readonly string[];
  /** The row of each lane. */
  readonly ofLane: readonly number[];
}

const lanesMax = 24;

/** Jepsen numbers a client anew after each time-out. So of many lanes, those that follow each other share a row. */
export function rowsOf({ lanes, bars }: Course): Rows {
  if (lanes.length <= lanesMax) return { names: lanes, ofLane: [...lanes.keys()] };
  const ends = lanes.map(() => -Infinity);
  for (const [lane, from, to] of bars) ends[lane] = Math.max(ends[lane]!, to ?? from);
  const ofLane: number[] = [];
  const rows: { name: string; end: number }[] = [];
  for (const [lane, from] of bars) {
    if (lane in ofLane) continue;
    const free = rows.findIndex(({ end }) => end < from);
    const row = (ofLane[lane] = free === -1 ? rows.length : free);
    rows[row] = {
      name: free === -1 ? lanes[lane]! : rows[row]!.name.replace(/( …)?$/, " …"),
      end: ends[lane]!,
    };
  }
  return { names: rows.map(({ name }) => name), ofLane };
}
