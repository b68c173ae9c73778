/**
 * Reports: what one event says about the eventual keys of a node. This file knows the store's events that change single
 * copies, and ../../../../trace/keys/holdings.ts those that change all data of any kind of node. The ledger, a key's
 * history, the conflicts and the outline read only these two. Saved scenarios and Why read a key's history.
 *
 * A report gives the versions that the node has after the event, and not a difference. So a reader needs only the newest
 * report about a copy.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import { none } from "../../../../lists.ts";
import { oncePer } from "../../../../memoise.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import {
  copyOfRow,
  type CopyReport,
  type Listing,
  listingEvents,
  listingOf,
} from "../../../../trace/keys/holdings.ts";
import type { StoreReason } from "../../../../events/names.ts";
import { type DetailOf, detailOf, typed } from "../../../../events/typed.ts";

export type { CopyReport };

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

/** Only a listing says something about the keys that it does not name. */
export interface Report extends Listing {
  readonly reason: Reason;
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
    listingEvents,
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

/** These name up to thousands of keys and are asked about each, so they are read once. */
const longReport = oncePer((event: RecordedEvent): Report | null => {
  const listing = listingOf(event);
  if (listing !== null) return { ...listing, reason: "listing" };
  const { node } = event;
  const { name, detail } = typed(event);
  switch (name) {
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
