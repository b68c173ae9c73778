/**
 * Answers "Why is there a conflict here?" with the smallest set of events which proves that two versions had to exist
 * side by side.
 *
 * A store keeps two versions of a key when neither write had seen the other. What a write has seen depends on one of
 * two things: what its client said it had read or, if the client left that to the store, what the coordinating replica
 * held at that moment. So for each of the two writes the proof needs:
 *
 * - the write itself ("stored"; its place in the order of its node is the version's dot);
 * - the client's request;
 * - if the replica decides: one event that explains why the other version was not there, such as the cut or the kill
 *   between the nodes, or the message that was lost or late. A cut that separates both sides explains both directions
 *   with one event, and is therefore preferred.
 *
 * If one write truly came before the other (according to message edges; see causality.ts), the earlier one needs no
 * explanation: it could not read what did not exist.
 *
 * Without any one of its events the result is no longer a proof, and no smaller set is one.
 *
 * Source: Preguiça et al. 2012, "Dotted Version Vectors", §3 (a version's past is what was read, not what was there).
 */
import type { Key, TimeMs } from "../../../ids.ts";
import { type Band, bandsAt, stopsLink } from "../../../trace/faults/bands.ts";
import type { Causality, Relation } from "../../../trace/order/causality.ts";
import type { Write } from "../../../trace/keys/versions.ts";
import { dottedCopiesAt } from "./replicas/key-history.ts";
import { isSeen, partsOf, seenOf } from "./replicas/contexts.ts";
import { blindSpot } from "../../../trace/gaps.ts";
import { type EventLog, programOrder } from "../../../trace/event-log.ts";
import { eventsOfKey } from "../../../trace/search/subjects.ts";
import { detailOf } from "../../../events/typed.ts";

/** Why a write had not seen the other one. */
type Blindness =
  /** This write came first. */
  | { readonly kind: "earlier" }
  /**
   * Its client said what it had read, and the other write was not part of that. `isFound`: a write that read first got its
   * context from the replicas, and the other write arrived after that.
   */
  | { readonly kind: "unread"; readonly context: readonly string[]; readonly isFound?: true }
  /** Its coordinator did not have the other version. `reason` is null when no event of the trace explains that. */
  | { readonly kind: "apart"; readonly reason: Reason | null };

export interface Reason {
  readonly kind: "cut" | "down" | "paused" | "lost" | "late";
  readonly event: number;
  readonly from: TimeMs;
  readonly to: TimeMs | null;
}

export interface Side {
  readonly write: Write;
  readonly blindness: Blindness;
}

export interface ConflictProof {
  readonly key: Key;
  readonly sides: readonly [Side, Side];
  /** The true order of the first write relative to the second. */
  readonly relation: Relation;
  /** Ids of the smallest set of events that proves it, in the order of time. */
  readonly events: readonly number[];
}

/** What the proof needs besides the two writes: one event from each list; an empty list needs none. */
interface Question {
  readonly writes: readonly [Write, Write];
  readonly needs: readonly (readonly number[])[];
  readonly sides: readonly [Side, Side];
}

/** Null when the trace lacks one of the writes, or when one of them had seen the other. */
export function proofOf(
  eventLog: EventLog,
  causality: Causality,
  key: Key,
  dots: readonly [string, string],
): ConflictProof | null {
  const question = questionOf(eventLog, causality, key, dots);
  if (question === null) return null;
  const { writes, needs, sides } = question;
  const chosen = smallest(needs);
  const settled = sides.map((side, index): Side => {
    const { blindness } = side;
    if (blindness.kind !== "apart") return side;
    const reasons = reasonsOf(eventLog, key, writes[index]!, writes[1 - index]!);
    const reason = reasons.find(({ event }) => chosen.has(event)) ?? null;
    return { ...side, blindness: { ...blindness, reason } };
  });
  const ids = [...new Set([writes[0].stored, writes[1].stored, ...chosen])];
  const at = (id: number) => eventLog.event(id)?.at ?? 0;
  return {
    key,
    sides: settled as [Side, Side],
    relation: causality.relation(writes[0].stored, writes[1].stored),
    events: ids.sort((a, b) => at(a) - at(b) || a - b),
  };
}

/** All pairs of versions that exist side by side somewhere, each once. */
export function pairsOf(dots: readonly string[]): (readonly [string, string])[] {
  return dots.flatMap((dot, index) => dots.slice(index + 1).map((other) => [dot, other] as const));
}

export function questionOf(
  eventLog: EventLog,
  causality: Causality,
  key: Key,
  dots: readonly [string, string],
): Question | null {
  const { writes: all } = dottedCopiesAt(eventLog, key, null);
  const [a, b] = [all.get(dots[0]), all.get(dots[1])];
  if (a === undefined || b === undefined || !isOrigin(a) || !isOrigin(b)) return null;
  // Only part of the session may be here. Versions from before it are known, but not what led to them.
  if ([a, b].some(({ stored }) => eventLog.event(stored) === undefined)) return null;
  const needs: number[][] = [];
  const sides: Side[] = [];
  for (const [write, other] of [
    [a, b],
    [b, a],
  ] as const) {
    const blindness = blindnessOf(eventLog, causality, key, write, other);
    if (blindness === null) return null;
    sides.push({ write, blindness });
    if (blindness.kind === "earlier") continue;
    if (write.request !== null) needs.push([write.request]);
    if (blindness.kind === "apart")
      needs.push(reasonsOf(eventLog, key, write, other).map(({ event }) => event));
  }
  return { writes: [a, b], needs, sides: sides as [Side, Side] };
}

/** Whether the trace has the event that wrote the version, and not only a copy of it on another node. */
const isOrigin = ({ dot, node }: Write) =>
  // A node that has lost its memory writes under its name with a suffix.
  partsOf(dot)[0].split("._")[0] === node;

/** Why `write` had not seen `other`; null when it had. */
function blindnessOf(
  eventLog: EventLog,
  causality: Causality,
  key: Key,
  write: Write,
  other: Write,
): Blindness | null {
  if (causality.relation(write.stored, other.stored) === "before") return { kind: "earlier" };
  const request = write.request === null ? undefined : eventLog.event(write.request);
  const context = request === undefined ? null : seenOf(request);
  if (context !== null) {
    if (isSeen(other.dot, context)) return null;
    return { kind: "unread", context: [...context].map(([node, counter]) => `${node}:${counter}`) };
  }
  const stored = eventLog.event(write.stored)!;
  const earlier = eventsOfKey(eventLog, key).filter(
    (event) => event.node === write.node && event.name === "stored" && programOrder(event, stored) < 0,
  );
  if (earlier.some((event) => detailOf(event, "stored").dot === other.dot)) {
    const { context: found } = detailOf(stored, "stored");
    if (found === undefined || isSeen(other.dot, new Map(found.map(partsOf)))) return null;
    return { kind: "unread", context: found, isFound: true };
  }
  if (blindSpot(eventLog, write.node, other.at, write.at) !== null) return null;
  return { kind: "apart", reason: null };
}

/**
 * Every event that explains why `other` was not at the coordinator of `write` at the time of that write, the best
 * first.
 */
function reasonsOf(eventLog: EventLog, key: Key, write: Write, other: Write): Reason[] {
  // A version that had not been written yet needs no explanation.
  if (other.at > write.at) return [];
  const faults = bandsAt(eventLog, other.at).flatMap((band) => {
    const kind = stoodBetween(band, write, other);
    return kind === null ? [] : [{ kind, event: band.event, from: band.from, to: band.to }];
  });
  return [...faults, ...messagesTooLate(eventLog, key, write, other)];
}

/** How a fault stopped the news of `other`, which would have left for the node of `write` at once. */
function stoodBetween(band: Band, write: Write, other: Write): "cut" | "down" | "paused" | null {
  if (band.kind === "down" || band.kind === "paused") return band.node === write.node ? band.kind : null;
  return stopsLink(band, `${other.node}>${write.node}`, other.at) ? "cut" : null;
}

/** Messages that carried `other` to the node of `write`, but were lost or arrived after that write. */
function messagesTooLate(eventLog: EventLog, key: Key, write: Write, other: Write): Reason[] {
  const stored = eventLog.event(write.stored)!;
  const origin = eventLog.event(other.stored)!;
  return eventsOfKey(eventLog, key).flatMap((event): Reason[] => {
    const carries = event.request !== undefined && event.request === origin.request;
    if (!carries || event.name !== "REPLICATE") return [];
    const at = { event: event.id, from: event.at, to: event.at };
    if (event.type === "lost" && event.node === other.node && event.peer === write.node)
      return [{ kind: "lost", ...at }];
    const isLate = event.type === "receive" && event.node === write.node && programOrder(event, stored) > 0;
    return isLate ? [{ kind: "late", ...at }] : [];
  });
}

/**
 * Picks one event from each list, as few as possible. There are at most four lists, and events in several lists are
 * tried first.
 */
function smallest(needs: readonly (readonly number[])[]): ReadonlySet<number> {
  const open = needs.filter((need) => need.length > 0);
  const chosen = new Set<number>();
  const frequency = (id: number) => open.filter((need) => need.includes(id)).length;
  for (const need of [...open].sort((a, b) => a.length - b.length)) {
    if (need.some((id) => chosen.has(id))) continue;
    let best = need[0]!;
    for (const id of need) if (frequency(id) > frequency(best)) best = id;
    chosen.add(best);
  }
  return chosen;
}
