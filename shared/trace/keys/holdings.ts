/**
 * Events that change everything a node holds at once, and not key by key: its disk was wiped, its new process
 * reports what it found there, or it tells a lab its present state.
 */
import type { Key, NodeId } from "../../ids.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { memoise } from "../../memoise.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";

/** Whether the node holds nothing after this event. */
export function isEmptying(event: RecordedEvent): boolean {
  if (event.node === labLane) return isLab(event, "wipe", "node-removed");
  if (event.type !== "local") return false;
  return detailOf(event, "start").keys === 0 || detailOf(event, "old-data").became === "set aside";
}

/** Whether the event lists everything that the node holds, whatever was known before. */
export const listsAllKeys = (event: RecordedEvent) =>
  (event.name === "recovered" || event.name === "present") && heldIn(event).held !== undefined;

/** These list thousands of keys and are asked about each, so they are checked once. */
const heldIn = memoise((event: RecordedEvent) => detailOf(event, "recovered", "present"));
const rowsIn = memoise((event: RecordedEvent) => {
  const { heldValues = [], longValues = [], seen = [] } = detailOf(event, "recovered", "present", "old-data");
  return {
    values: Map.groupBy([...heldValues, ...longValues], ([key]) => key),
    seen: Map.groupBy(seen, ([key]) => key),
  };
});

/** Whether the event may change any key of the node without naming it in `key` or `keys`. */
export const changesAllKeys = (event: RecordedEvent): boolean =>
  isEmptying(event) || listsAllKeys(event) || event.name === "old-disk" || event.name === "old-data";

/** The node to which such an event applies. */
export const holderOf = (event: RecordedEvent): NodeId =>
  event.node === labLane ? ((fieldOf(event, "node") ?? "") as NodeId) : event.node;

/** Dots of the versions of `key` that the node reports; null when the report leaves that key out. */
export function recoveredDots(event: RecordedEvent, key: Key): readonly string[] | null {
  const { held = [], more } = heldIn(event);
  return held.find((row) => row[0] === key)?.slice(1) ?? (more === undefined ? [] : null);
}

/** The versions of `key` whose values the node reports, each with its dot. The value of a tombstone is null. */
export function reportedValues(event: RecordedEvent, key: Key): [dot: string, value: string | null][] {
  return (rowsIn(event).values.get(key) ?? []).map(([, dot = "", value = null]) => [dot, value]);
}

/** The writes of `key` that the node has seen beside its versions, as "node:counter". */
export const reportedContext = (event: RecordedEvent, key: Key): readonly string[] =>
  rowsIn(event).seen.get(key)?.[0]?.slice(1) ?? [];

/** The strong keys that the node reports with their values, for each Raft group. */
export const reportedGroups = memoise((event: RecordedEvent) =>
  (heldIn(event).strongKeys ?? []).map(({ values = [], ...group }) => ({
    ...group,
    values: new Map(values.map(([key = "", value = ""]) => [key as Key, value])),
  })),
);
