/** What the lanes of a story show besides its marks: the values that each node held. */
import type { TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { naturalOrder } from "../../trace/history.ts";
import { listsAllKeys } from "../../trace/holdings.ts";
import type { Fault, Interval, Value, ValueBand } from "./types.ts";
import type { Values } from "./values.ts";

const nameOf = (values: readonly Value[]): string => values.map(({ id }) => id).join(" ");

/** A band has a gap while its node is down: the lane shows what a node holds, not what lies on its disk. */
export function valueBands(
  { changes }: Values,
  faults: readonly Fault[],
  to: TimeMs,
  placeOf: (event: RecordedEvent) => number,
): ValueBand[] {
  return [...changes]
    .sort(([a], [b]) => naturalOrder(a, b))
    .flatMap(([node, all]) => {
      const real = all.filter(
        ({ event, values }, index) =>
          event.at <= to && nameOf(values) !== nameOf(all[index - 1]?.values ?? []),
      );
      const gaps = faults.filter((fault) => fault.kind === "down" && fault.node === node);
      // What a start has found holds from that start on, although the node reports it a little later.
      const beginOf = (event: RecordedEvent, x = placeOf(event)) =>
        (listsAllKeys(event) ? gaps.findLast(({ from }) => from <= x)?.from : undefined) ?? x;
      return real.flatMap(({ event, values }, index) => {
        const next = real[index + 1];
        const whole = { from: beginOf(event), to: next === undefined ? null : beginOf(next.event) };
        if (values.length === 0) return [];
        return outside(whole, gaps).map(({ from, to: end }) => ({
          from,
          to: end,
          node,
          values,
          since: event.at,
        }));
      });
    });
}

/** The parts of a stretch that no gap covers. The gaps are in order. */
export function outside({ from, to }: Interval, gaps: readonly Interval[]): Interval[] {
  const parts: Interval[] = [];
  let start = from;
  for (const gap of gaps) {
    if (gap.from >= (to ?? Infinity)) break;
    if (gap.from > start) parts.push({ from: start, to: gap.from });
    start = Math.max(start, gap.to ?? Infinity);
  }
  return start < (to ?? Infinity) ? [...parts, { from: start, to }] : parts;
}
