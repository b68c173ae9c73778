/**
 * Events that change everything a node holds at once, and not key by key: its disk was wiped, its new process
 * reports what it found there, or it tells a lab its present state. `listingOf` reads them for every kind of node.
 *
 * If a new fault's event says what the node holds from then on, like `wipe`, add it to `listingEvents` and `listingOf`,
 * with `logs: "none"` if Raft's logs go too. If only the next start shows that, as after a power cut, add it to
 * `harmsDisk`. The views, the outline, Why and saved scenarios then follow. Other changes of Raft's logs need no line,
 * because a node reports each log when it starts.
 */
import type { Key, NodeId } from "../../ids.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { none } from "../../lists.ts";
import { memoise, oncePer } from "../../memoise.ts";
import { type DetailOf, detailOf, fieldOf, isLab, typed } from "../../events/typed.ts";
import { listOf } from "../event-list.ts";
import type { EventLog } from "../event-log.ts";
import { isUnexpectedExit } from "../faults/processes.ts";

export interface CopyReport {
  readonly key: Key;
  /** The owner for which the node keeps it as a hint. Absent for the node's own copy. */
  readonly target?: NodeId;
  /** Empty when the node has none. Undefined where an old recording does not name them. */
  readonly dots: readonly string[] | undefined;
  /** Whether several versions are siblings, and not parts of one value. Absent when the event does not say. */
  readonly areSiblings?: boolean;
}

/** What one event says about all the data of a node. */
export interface Listing {
  readonly node: NodeId;
  readonly copies: readonly CopyReport[];
  /** The keys that it does not name. "unlisted": as far as they were known, they are as before. */
  readonly otherKeys?: "none" | "unlisted" | "unknown";
  readonly otherHints?: "none";
  /** Its logs of Raft. The keys do not tell: a node that starts without any may still have its logs. */
  readonly logs?: "none";
  /** What becomes of the keys in quarantine. The node does not serve those, but may take them back. */
  readonly quarantine?: "set aside" | "taken back" | "dropped";
}

export const listingEvents: readonly string[] = [
  "start",
  "recovered",
  "present",
  "old-data",
  "wipe",
  "node-removed",
  "old-disk",
];

/** Whether the node holds nothing after this event. */
export function isEmptying(event: RecordedEvent): boolean {
  if (event.node === labLane) return isLab(event, "wipe", "node-removed");
  if (event.type !== "local") return false;
  return detailOf(event, "start").keys === 0 || detailOf(event, "old-data").became === "set aside";
}

/** Null for any other event. */
export const listingOf = (event: RecordedEvent): Listing | null =>
  event.type === "local" && listingEvents.includes(event.name) ? readListing(event) : null;

/** These name up to thousands of keys and are asked about each, so they are read once. */
const readListing = oncePer((event: RecordedEvent): Listing | null => {
  const empty = { node: holderOf(event), copies: none };
  const { name, detail } = typed(event);
  switch (name) {
    case "wipe":
    case "node-removed":
      return isEmptying(event)
        ? { ...empty, otherKeys: "none", otherHints: "none", logs: "none", quarantine: "dropped" }
        : null;
    case "start":
      return isEmptying(event) ? { ...empty, otherKeys: "none" } : null;
    case "old-disk":
      return { ...empty, otherKeys: "unknown" };
    case "recovered":
    case "present":
      return detail.held === undefined ? null : wholeListing(event);
    case "old-data":
      if (detail.became === "set aside") return { ...empty, otherKeys: "none", quarantine: "set aside" };
      if (detail.became !== "taken back") return { ...empty, quarantine: "dropped" };
      return {
        ...empty,
        copies: listedIn(detail),
        quarantine: "taken back",
        ...(detail.more !== undefined && { otherKeys: "unknown" }),
      };
    default:
      return null;
  }
});

/** A row of an event is a key, followed by its dots. */
export const copyOfRow = ([key = "", ...dots]: readonly string[]): CopyReport => ({ key: key as Key, dots });

function listedIn({ held = [], conflicts }: Pick<DetailOf<"recovered">, "held" | "conflicts">): CopyReport[] {
  const inConflict = new Set(conflicts);
  return held.map((row) => ({ ...copyOfRow(row), areSiblings: inConflict.has(row[0]!) }));
}

function wholeListing(event: RecordedEvent): Listing {
  const detail = detailOf(event, "recovered", "present");
  const { heldHints, moreHints } = detailOf(event, "recovered");
  const hints = heldHints?.map(([target, ...row]) => ({ ...copyOfRow(row), target: target as NodeId })) ?? [];
  // After "present", the node restates each hint in an event of its own.
  const hasAllHints = event.name === "present" || (heldHints !== undefined && moreHints === undefined);
  return {
    node: event.node,
    copies: [...listedIn(detail), ...hints],
    // A crash or a damaged disk may have changed any copy without an event.
    otherKeys: detail.more === undefined ? "none" : "unknown",
    ...(hasAllHints && { otherHints: "none" }),
  };
}

/** Whether this act of the lab changes a node's files, so that its next start may find less than it had. */
export function harmsDisk(act: RecordedEvent): boolean {
  const { "power-cut": isPowerCut, rot } = detailOf(act, "disk");
  return isLab(act, "old-disk", "damage") || isPowerCut === true || rot !== undefined;
}

/** Whether this act of the lab ends a process, which loses what it has only in memory. */
export const endsProcess = (act: RecordedEvent): boolean =>
  isLab(act, "kill", "stop") || isUnexpectedExit(act);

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
export const changesAllKeys = (event: RecordedEvent): boolean => listingOf(event) !== null;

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

/** The writes of strong keys that the node reports in a Raft log, and has not applied. */
export function unappliedIn(event: RecordedEvent) {
  const { unapplied = [], unappliedTransactions = [] } = detailOf(event, "raft-log");
  return [
    ...unapplied.map(
      ({ value = null, ...write }) => ({ ...write, value, op: value === null ? "delete" : "put" }) as const,
    ),
    ...unappliedTransactions.map((write) => ({ ...write, value: null, op: "transaction" }) as const),
  ];
}

const logListingsIn = memoise((eventLog: EventLog) =>
  listOf(eventLog, (event) => event.name === "raft-log" && unappliedIn(event).length > 0),
);

/** The events that report such writes. */
export const logListings = (eventLog: EventLog): readonly RecordedEvent[] => logListingsIn(eventLog)();
