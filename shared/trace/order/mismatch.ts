/**
 * Finds clocks that contradict the truth. There are two ways to prove that a node's clock is wrong.
 *
 * A clock may skip ahead, as a damaged one does to be safe, and it may lag behind events elsewhere. Neither is wrong.
 * It is wrong when a stamp is used twice, or when a stamp does not cover a direct cause: then clocks order events in a
 * way that did not happen.
 *
 * When nodes have left for good, the others remove their entries from new stamps, and report this ("pruned"). Compared
 * with an older stamp, such a stamp seems to have forgotten its own past, so these entries are not required.
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import type { NodeId } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { programOrder } from "../event-log.ts";
import { detailOf } from "../../events/typed.ts";

/** How a node's clock contradicts the truth. `sentence` is for people. */
export type Mismatch =
  /** The counter had been used before: two events have the same stamp. */
  | {
      readonly kind: "reused";
      readonly counter: number;
      readonly highest: number;
      readonly sentence: string;
    }
  /** The clock does not cover the clock of a direct cause: the node forgot what it had seen. */
  | {
      readonly kind: "behind";
      readonly cause: number;
      readonly about: NodeId;
      readonly has: number;
      readonly needs: number;
      readonly sentence: string;
    };

/** Whether the stamps of the node lack entries from this event on. */
export const isCut = (event: RecordedEvent) =>
  event.type === "local" && event.name === "pruned" && (detailOf(event, "pruned").keys ?? []).length === 0;

/** The part of `clock` that the stamp of `event` must cover, after the `cuts` of its lane. */
export function withoutPruned(
  clock: VectorClock,
  event: RecordedEvent,
  cuts: readonly RecordedEvent[],
): VectorClock {
  const before = cuts.filter((cut) => programOrder(cut, event) <= 0);
  const pruned = new Set(before.flatMap((each) => detailOf(each, "pruned").nodes ?? []));
  return Object.fromEntries(Object.entries(clock).filter(([node]) => !pruned.has(node)));
}

/** The same in a joined cluster, whose nodes may have pruned any entry while the lab did not hear them. */
export const withoutAbsent = (clock: VectorClock, stamp: VectorClock): VectorClock =>
  Object.fromEntries(Object.entries(clock).filter(([node]) => Object.hasOwn(stamp, node)));

export function reused(event: RecordedEvent, counter: number, highest: number): Mismatch {
  const sentence = `${event.node} stamped this event ${counter}, but it had already used its timestamps up to ${highest}: its clock ran backwards, so two different events carry the same time.`;
  return { kind: "reused", counter, highest, sentence };
}

export function behind(
  event: RecordedEvent,
  clock: VectorClock,
  cause: RecordedEvent,
  causeClock: VectorClock,
): Mismatch {
  const about = Object.keys(causeClock).find((node) => causeClock[node]! > (clock[node] ?? 0)) as NodeId;
  const [has, needs] = [clock[about] ?? 0, causeClock[about]!];
  const known =
    cause.node === event.node ? "one event earlier it knew" : `the message from ${cause.node} told it of`;
  const sentence = `${event.node}'s clock says ${has} for ${about}, but ${known} ${needs}: its clock has forgotten a cause of this event.`;
  return { kind: "behind", cause: cause.id, about, has, needs, sentence };
}
