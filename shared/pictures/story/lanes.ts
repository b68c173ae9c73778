/** What the lanes of a story show besides its marks: the values that each node held. */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { naturalOrder } from "../../trace/event-log.ts";
import { listsAllKeys } from "../../trace/keys/holdings.ts";
import type { DrawnFault, Interval, Look, Value, ValueBand } from "./types.ts";
import type { Change, Values } from "./values.ts";

/** Whether the bands say something about their nodes, and are not values that the nodes have. */
export const hasWordBands = ({ bands }: Look): boolean => bands === "labels" || bands === "roles";

/** No two versions of a story have the same. */
export const versionIdOf = ({ id, keyName }: Value): string =>
  keyName === undefined ? id : `${keyName}: ${id}`;

export const idsOf = (values: readonly Value[]): string => values.map(versionIdOf).join(" ");

/** "milk", or in a story of several keys "cart: milk". */
export const bandText = ({ text, keyName }: Value): string =>
  keyName === undefined ? text : `${keyName}: ${text}`;

/** A stretch that began before a gap ends there, because nobody knows how it went on. */
export function untilGap<Stretch extends Interval & { readonly node: NodeId }>(
  stretch: Stretch,
  faults: readonly DrawnFault[],
): Stretch {
  const { node, from, to } = stretch;
  const gap = faults.find((fault) => fault.kind === "gap" && fault.node === node && fault.from >= from);
  return gap !== undefined && gap.from < (to ?? Infinity) ? { ...stretch, to: gap.from } : stretch;
}

/** A band is interrupted while its node is down: the lane shows what a node holds, not what lies on its disk. */
export function valueBands(
  { changes, isUnknown }: Values,
  faults: readonly DrawnFault[],
  to: TimeMs,
  placeOf: (event: RecordedEvent) => number,
): ValueBand[] {
  // After a gap, the same value is news.
  const isNews = ({ event, values }: Change, before: Change | undefined) =>
    idsOf(values) !== idsOf(before?.values ?? []) || isUnknown?.(event, before) === true;
  return [...changes]
    .sort(([a], [b]) => naturalOrder(a, b))
    .flatMap(([node, all]) => {
      const real = all.filter((change, index) => change.event.at <= to && isNews(change, all[index - 1]));
      const downs = faults.filter((fault) => fault.kind === "down" && fault.node === node);
      // What a start has found holds from that start on, although the node reports it a little later.
      const beginOf = (event: RecordedEvent, x = placeOf(event)) =>
        (event.name === "recovered" && listsAllKeys(event)
          ? downs.findLast(({ from }) => from <= x)?.from
          : undefined) ?? x;
      return real.flatMap(({ event, values }, index) => {
        const next = real[index + 1];
        const whole = { node, from: beginOf(event), to: next === undefined ? null : beginOf(next.event) };
        if (values.length === 0) return [];
        return outside(untilGap(whole, faults), downs).map(({ from, to: end }) => ({
          from,
          to: end,
          node,
          values,
          since: event.at,
        }));
      });
    });
}

/** The parts of a stretch that no hole covers. The holes are in order. */
export function outside({ from, to }: Interval, holes: readonly Interval[]): Interval[] {
  const parts: Interval[] = [];
  let start = from;
  for (const hole of holes) {
    if (hole.from >= (to ?? Infinity)) break;
    if (hole.from > start) parts.push({ from: start, to: hole.from });
    start = Math.max(start, hole.to ?? Infinity);
  }
  return start < (to ?? Infinity) ? [...parts, { from: start, to }] : parts;
}
