/**
 * The versions of one key on the nodes, as the events up to a moment show them. A node reports each version that it
 * adopts with the event "stored". The store, whose nodes may hold several at once, has its own (store/trace/replicas).
 */
import type { Key, NodeId, RequestId, TimeMs } from "../../ids.ts";
import { plural } from "../../text/phrases.ts";
import { text } from "../../events/detail.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, naturalOrder } from "../event-log.ts";
import { holderOf, isEmptying, listsAllKeys, recoveredDots } from "./holdings.ts";
import { eventsOfKey, eventsOfRequest, holdingsOf, inTime } from "../search/subjects.ts";
import { fieldOf } from "../../events/typed.ts";

/** One write of the key: a version came into being. */
export interface Write {
  /** The name of the version. In the store, it is "node:counter" of the event that wrote it. */
  readonly dot: string;
  readonly op: "put" | "delete";
  /** The value that the client wrote, or the digest of a long one. Null for a deletion, and when the trace has neither. */
  readonly value: string | null;
  /** The node that first made it durable, and the time: its coordinator, unless that event is missing. */
  readonly node: NodeId;
  readonly at: TimeMs;
  /** Id of that "stored" event. */
  readonly stored: number;
  /** Id of the client's "request" event; null when the trace does not have it. */
  readonly request: number | null;
}

/** What a version says. */
export type Content = Pick<Write, "op" | "value">;

/** A write of a strong key in a node's Raft log. */
export interface LoggedWrite {
  readonly request: RequestId;
  readonly index: number;
  readonly op: Write["op"] | "transaction";
  readonly value: string | null;
  /** The name of its version, once another node has applied it. */
  readonly dot?: string;
  /** Its term and index, as ../decisions/numbers.ts shows them. */
  readonly numbers?: string;
  /** Present when the recording knows it only from a node's disk, and not from its request. */
  readonly isFound?: true;
}

export const inItsLog = "in its log";

export const loggedText = ({ op, value }: LoggedWrite, label: (value: string | null) => string): string =>
  op === "put" ? label(value) : op === "delete" ? "deletion" : "transaction";

/** "v1, in its log", or "v3 and 2 earlier writes, in its log". */
export function describeLogged(logged: readonly LoggedWrite[]): string {
  const newest = loggedText(logged.at(-1)!, (value) => contentText({ op: "put", value }));
  return `${newest}${logged.length > 1 ? ` and ${plural(logged.length - 1, "earlier write")}` : ""}, ${inItsLog}`;
}

export interface Copy {
  readonly node: NodeId;
  readonly versions: readonly { readonly dot: string; readonly at: TimeMs; readonly event: number }[];
  /** The newest versions that this copy lacks. */
  readonly missing: readonly string[];
  /** Of a strong key: the writes that the node has in its log, and has not applied. */
  readonly logged?: readonly LoggedWrite[];
  /** Present when the recording does not tell the copy. Both lists are empty then. */
  readonly isUnknown?: true;
}

/** What brought a version to a replica. */
export type Carrier = "write" | "hint" | "read repair" | "comparison" | "handover" | "log" | "other";

export interface KeptHint {
  readonly holder: NodeId;
  readonly target: NodeId;
  readonly dots: readonly string[];
  readonly since: TimeMs;
  readonly event: number;
}

/** A version that lost to a concurrent one under last-write-wins. */
export interface Loss {
  readonly key: string;
  readonly dot: string;
  readonly by: string;
  readonly value: string | null;
  readonly node: NodeId;
  readonly at: TimeMs;
  readonly event: number;
}

export interface KeyCopies {
  /** By dot, in the order of time. */
  readonly writes: ReadonlyMap<string, Write>;
  /** By dot: what nodes have listed of versions whose writes the recording lacks. */
  readonly reported?: ReadonlyMap<string, Content>;
  /** Every node that has, or should have, versions of the key, sorted by name. */
  readonly copies: readonly Copy[];
  /** Dots of the versions that no known write has replaced. */
  readonly newest: readonly string[];
  readonly hints: readonly KeptHint[];
  readonly losses: readonly Loss[];
  /** All nodes of which the recording does not show what they hold, owners or not. */
  readonly unknownAt?: readonly NodeId[];
  /** Of a strong key: the newest write that may have been committed before the recording began, and is not applied. */
  readonly inDoubt?: LoggedWrite;
  /** Present while messages are delivered by hand. */
  readonly isByHand?: true;
  /** The number of the palette in which the window shows its values. By default the first. */
  readonly palette?: number;
}

/** What a node has of the key, from an event on. */
export interface Stored extends Pick<Copy, "versions" | "isUnknown"> {
  readonly event: RecordedEvent;
}

export interface KeyVersions extends Omit<KeyCopies, "copies"> {
  /** By node, oldest first. */
  readonly stored: ReadonlyMap<NodeId, readonly Stored[]>;
}

/** `owners` are the nodes that should have the key. */
export function copiesOf({ stored, ...rest }: KeyVersions, owners: readonly NodeId[]): KeyCopies {
  const copies = [...new Set([...owners, ...stored.keys()])].sort(naturalOrder).flatMap((node): Copy[] => {
    const versions = stored.get(node)?.at(-1)?.versions ?? [];
    const missing = rest.newest.filter((dot) => !versions.some((version) => version.dot === dot));
    if (versions.length === 0 && !owners.includes(node)) return [];
    return [
      rest.unknownAt?.includes(node)
        ? { node, versions: [], missing: [], isUnknown: true }
        : { node, versions, missing },
    ];
  });
  return { ...rest, copies };
}

/** Undefined when the recording has neither the write of the version nor a report of its value. */
export const contentOf = (
  { writes, reported }: Pick<KeyCopies, "writes" | "reported">,
  dot: string,
): Content | undefined => reported?.get(dot) ?? writes.get(dot);

/** A version in the window's words. Without its content, it may be a value or a tombstone. */
export function contentText(content: Content | undefined): string {
  if (content === undefined) return "not known";
  return content.op === "delete"
    ? "deleted"
    : content.value === ""
      ? "(empty)"
      : (content.value ?? "a value");
}

/** The version that an event stores, or that a message carries. */
export const versionOf = (event: RecordedEvent): string | null => text(fieldOf(event, "version"));

/** Orders names like "3:node-1": by the counter, and then by the text. Negative when `a` is older. */
export const versionOrder = (a: string, b: string): number =>
  Number.parseInt(a, 10) - Number.parseInt(b, 10) || (a < b ? -1 : Number(a > b));

/** For kinds whose versions have one order, so that a node holds one at a time. */
export function orderedVersionsAt(eventLog: EventLog, key: Key, until: TimeMs | null): KeyVersions {
  const writes = new Map<string, Write>();
  const stored = new Map<NodeId, Stored[]>();
  for (const event of inTime(eventsOfKey(eventLog, key), holdingsOf(eventLog))) {
    const { at, id, name } = event;
    if (until !== null && at > until) break;
    const dot = name === "stored" ? versionOf(event) : null;
    const found = listsAllKeys(event) ? recoveredDots(event, key) : isEmptying(event) ? [] : null;
    const dots = dot === null ? found : [dot];
    if (dots === null) continue;
    if (dot !== null && !writes.has(dot)) {
      const events = event.request === undefined ? [] : eventsOfRequest(eventLog, event.request);
      writes.set(
        dot,
        writeOf(
          event,
          dot,
          events.find((each) => each.name === "request"),
        ),
      );
    }
    const node = holderOf(event);
    if (!stored.has(node)) stored.set(node, []);
    const own = stored.get(node)!;
    // A version that a start has found keeps the event that stored it.
    const earlier = dot === null ? own.flatMap(({ versions }) => versions) : [];
    const versions = dots.map(
      (each) => earlier.findLast((old) => old.dot === each) ?? { dot: each, at, event: id },
    );
    own.push({ event, versions });
  }
  const present = [...stored.values()].flatMap((all) => all.at(-1)!.versions.map(({ dot }) => dot));
  return { writes, stored, newest: present.sort(versionOrder).slice(-1), hints: [], losses: [] };
}

/** `event`: the first one that stores the version. */
export function writeOf(event: RecordedEvent, dot: string, request: RecordedEvent | undefined): Write {
  const { node, at, id } = event;
  const op = event.op === "delete" ? "delete" : "put";
  // A repair has the request id of a read, which did not write this version.
  const own = request?.op === "put" || request?.op === "delete" ? request : undefined;
  const value =
    op === "delete" ? null : text(fieldOf(own, "value") ?? fieldOf(event, "value") ?? fieldOf(own, "digest"));
  return { dot, op, value, node, at, stored: id, request: own?.id ?? null };
}
