/**
 * Reports: what one event says about the data of a node. This is the only place that knows which events change a
 * replica. The ledger, a key's history, the conflicts and the outline all read reports, so they cannot disagree.
 *
 * A report gives the versions that the node has after the event, and not a difference. So a reader needs only the newest
 * report about a copy.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import { none } from "../../../../lists.ts";
import { oncePer } from "../../../../memoise.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { holderOf, isEmptying } from "../../../../trace/keys/holdings.ts";
import type { StoreReason } from "../../../../events/names.ts";
import { type DetailOf, detailOf, typed } from "../../../../events/typed.ts";

export interface CopyReport {
  readonly key: Key;
  /** The owner for which the node keeps it as a hint. Absent for the node's own copy. */
  readonly target?: NodeId;
  /** Empty when the node has none. Undefined where an old recording does not name them (./old-recordings.ts). */
  readonly dots: readonly string[] | undefined;
  /** Whether several versions are siblings, and not parts of one value. Absent when the event does not say. */
  readonly areSiblings?: boolean;
}

/**
 * - "merge": a client's write, or anything in a recording that gives no reasons.
 * - "conflict": nothing has changed, but the versions are siblings.
 * - "listing": the node or the lab tells of all the node's data.
 */
export type Reason =
  | StoreReason
  | "merge"
  | "conflict"
  | "handover"
  | "cleanup"
  | "purge"
  | "hint"
  | "listing";

export interface Report {
  readonly node: NodeId;
  readonly reason: Reason;
  readonly copies: readonly CopyReport[];
  /** The keys that it does not name. "unlisted": as far as they were known, they are as before. */
  readonly otherKeys?: "none" | "unlisted" | "unknown";
  readonly otherHints?: "none";
}

/** Null for an event that tells nothing about eventual keys. */
export function reportOf(event: RecordedEvent): Report | null {
  const { type, name, key } = event;
  if (type !== "local") return null;
  if (key !== undefined) return ofOneKey.has(name) ? keyReport(event, key) : null;
  return ofManyKeys.has(name) ? longReport(event) : null;
}

const ofOneKey: ReadonlySet<string> = new Set(["stored", "overtaken", "conflict", "hint-kept"]);
const ofManyKeys: ReadonlySet<string> = new Set(
  [
    ["handover", "reaped", "cleaned-up", "hints-delivered", "hints-passed", "hints-dropped"],
    ["start", "recovered", "present", "old-data", "wipe", "node-removed", "old-disk"],
  ].flat(),
);

export const reportingEvents: readonly string[] = [...ofOneKey, ...ofManyKeys];

function keyReport(event: RecordedEvent, key: Key): Report | null {
  const { node } = event;
  const { name, detail } = typed(event);
  switch (name) {
    case "stored":
    case "overtaken": {
      const dots = detail.purged ? none : (detail.dots ?? onlyDot(detailOf(event, "stored")));
      return { node, reason: detail.reason ?? "merge", copies: [{ key, dots }] };
    }
    case "conflict":
      return { node, reason: "conflict", copies: [{ key, dots: detail.dots, areSiblings: true }] };
    case "hint-kept":
      return hintReport(node, detail.target, [key], detail.dots ?? none);
    default:
      return null;
  }
}

const onlyDot = ({ dot, siblings = 1 }: DetailOf<"stored">) =>
  dot !== undefined && siblings <= 1 ? [dot] : undefined;

function hintReport(
  node: NodeId,
  target: string | undefined,
  keys: readonly string[],
  dots: readonly string[],
): Report | null {
  if (target === undefined) return null;
  return {
    node,
    reason: "hint",
    copies: keys.map((key) => ({ key: key as Key, target: target as NodeId, dots })),
  };
}

const allWith = (keys: readonly string[] | undefined, dots: CopyReport["dots"]): CopyReport[] =>
  keys?.map((key) => ({ key: key as Key, dots })) ?? [];

const copyOfRow = ([key = "", ...dots]: readonly string[]): CopyReport => ({ key: key as Key, dots });

/** These name up to thousands of keys and are asked about each, so they are read once. */
const longReport = oncePer((event: RecordedEvent): Report | null => {
  const node = holderOf(event);
  const listing = { node, reason: "listing", copies: none } as const;
  if (isEmptying(event))
    return { ...listing, otherKeys: "none", ...(event.node === labLane && { otherHints: "none" }) };
  const { name, detail } = typed(event);
  switch (name) {
    case "old-disk":
      return { ...listing, otherKeys: "unknown" };
    case "recovered":
    case "present":
      return detail.held === undefined ? null : { ...listing, ...wholeListing(event) };
    case "old-data":
      if (detail.became !== "taken back") return null;
      return {
        ...listing,
        copies: listedIn(detail),
        ...(detail.more !== undefined && { otherKeys: "unknown" }),
      };
    case "handover":
      return {
        node,
        reason: "handover",
        copies: detail.held?.map(copyOfRow) ?? allWith(detail.keys, undefined),
      };
    case "reaped":
    case "cleaned-up":
      return { node, reason: name === "reaped" ? "purge" : "cleanup", copies: allWith(detail.keys, none) };
    case "hints-delivered":
    case "hints-passed":
    case "hints-dropped":
      return hintReport(node, detail.target, detail.keys ?? none, none);
    default:
      return null;
  }
});

function listedIn({ held = [], conflicts }: Pick<DetailOf<"recovered">, "held" | "conflicts">): CopyReport[] {
  const inConflict = new Set(conflicts);
  return held.map((row) => ({ ...copyOfRow(row), areSiblings: inConflict.has(row[0]!) }));
}

function wholeListing(event: RecordedEvent): Omit<Report, "node" | "reason"> {
  const detail = detailOf(event, "recovered", "present");
  const { heldHints, moreHints } = detailOf(event, "recovered");
  const hints = heldHints?.map(([target, ...row]) => ({ ...copyOfRow(row), target: target as NodeId })) ?? [];
  // After "present", the node restates each hint in an event of its own.
  const hasAllHints = event.name === "present" || (heldHints !== undefined && moreHints === undefined);
  return {
    copies: [...listedIn(detail), ...hints],
    // A crash or a damaged disk may have changed any copy without an event.
    otherKeys: detail.more === undefined ? "none" : "unknown",
    ...(hasAllHints && { otherHints: "none" }),
  };
}

const byKey = oncePer(({ copies }: Report) => Map.groupBy(copies, ({ key }) => key));

/** What a report names of one key: the node's own copy, and its hints. */
export function copiesIn(report: Report, key: Key): readonly CopyReport[] {
  const { copies } = report;
  if (copies.length > 1) return byKey(report).get(key) ?? none;
  return copies[0]?.key === key ? copies : none;
}

/** The node's own copy after the report. Null when it is not known from then on, and undefined when it is as before. */
export function ownCopyIn(report: Report, key: Key): CopyReport | null | undefined {
  const named = copiesIn(report, key).find(({ target }) => target === undefined);
  if (named !== undefined) return named;
  if (report.otherKeys === "none") return { key, dots: none };
  return report.otherKeys === "unknown" ? null : undefined;
}
