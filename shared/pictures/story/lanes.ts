/** What the lanes of a story show besides its marks: the values that each node held, and its role in Raft. */
import type { Key, NodeId, TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { type History, naturalOrder } from "../../trace/history.ts";
import { modelAt } from "../../trace/model.ts";
import { groupOfKey } from "../../trace/store/raft/groups.ts";
import { roleSpans } from "../../trace/store/raft/role-spans.ts";
import type { Fault, RoleBand, Stretch, Value, ValueBand } from "./types.ts";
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
      return real.flatMap(({ event, values }, index) => {
        const next = real[index + 1];
        const whole = { from: placeOf(event), to: next === undefined ? null : placeOf(next.event) };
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
export function outside({ from, to }: Stretch, gaps: readonly Stretch[]): Stretch[] {
  const parts: Stretch[] = [];
  let start = from;
  for (const gap of gaps) {
    if (gap.from >= (to ?? Infinity)) break;
    if (gap.from > start) parts.push({ from: start, to: gap.from });
    start = Math.max(start, gap.to ?? Infinity);
  }
  return start < (to ?? Infinity) ? [...parts, { from: start, to }] : parts;
}

/** The leaders and candidates of the key's Raft group, or of the first group. */
export function roleBands(
  history: History,
  key: Key | null,
  nodes: readonly NodeId[],
  span: { readonly from: TimeMs; readonly to: TimeMs },
  placeOf: (at: TimeMs, node: NodeId) => number,
): RoleBand[] {
  return nodes.flatMap((node) => {
    const { spans, hasGroups } = roleSpans(history, node);
    const group = key !== null && hasGroups ? groupOfKey(modelAt(history, null).raft, key) : 0;
    return spans
      .filter(({ group: its, role }) => its === group && role !== "pre-candidate")
      .filter(({ from, to }) => from <= span.to && (to ?? Infinity) > span.from)
      .map(({ role, term, from, to }) => ({
        node,
        text: `${role}, term ${term}`,
        isLeader: role === "leader",
        from: placeOf(from, node),
        to: to === null || to > span.to ? null : placeOf(to, node),
      }));
  });
}
