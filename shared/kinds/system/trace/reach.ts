/**
 * What a real server could have known. The lab reads bytes after they were sent, and delivers them before they are
 * read. So a chain of delivered bytes may carry nothing, but without such a chain nothing can have passed, unless the
 * nodes talk past the lab.
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { bands } from "../../../trace/bands.ts";
import { text } from "../../../trace/detail.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { History } from "../../../trace/history.ts";
import { isLocal } from "../../../trace/typed.ts";
import { lastingList } from "./session.ts";

/**
 * The deliveries of the earliest chain of bytes that leaves a node from a moment on, and reaches another one until a
 * later moment. Null when there is none, and empty for one node.
 */
export function chainOf(
  history: History,
  from: { readonly node: NodeId; readonly at: TimeMs },
  to: { readonly node: NodeId; readonly at: TimeMs },
): readonly RecordedEvent[] | null {
  const reached = new Map([[from.node, { at: from.at, chain: [] as readonly RecordedEvent[] }]]);
  const unread = new Set([from.node]);
  while (unread.size > 0) {
    const node = [...unread].reduce((a, b) => (reached.get(b)!.at < reached.get(a)!.at ? b : a));
    const { at, chain } = reached.get(node)!;
    if (node === to.node) return chain;
    unread.delete(node);
    const [lane, [start, end]] = [history.lane(node), history.span(node, at, to.at)];
    for (
      let index = start;
      index < end && lane[index]!.at < (reached.get(to.node)?.at ?? Infinity);
      index++
    ) {
      const [delivery] = lane[index]!.type === "send" ? history.receives(lane[index]!.message!) : [];
      if (delivery === undefined || delivery.at > to.at) continue;
      if (delivery.at >= (reached.get(delivery.node)?.at ?? Infinity)) continue;
      reached.set(delivery.node, { at: delivery.at, chain: [...chain, delivery] });
      unread.add(delivery.node);
    }
  }
  return null;
}

const blindReasons: ReadonlyMap<string | null, string> = new Map([
  ["bypass", "nodes talk past the lab"],
  ["unknown-sender", "the sender of some bytes is unknown"],
  ["messages", "the recording lacks some messages"],
  ["excerpt", "this page has only a part of the run"],
]);

const reasonOf = ({ detail }: RecordedEvent) => blindReasons.get(text(detail?.["kind"] ?? detail?.["what"]));

/** Whether the event says that the lab has missed traffic between nodes. */
export const isBlindSpot = (event: RecordedEvent): boolean =>
  isLocal(event, "misbehaved", "limited") && reasonOf(event) !== undefined;

/** The lab may search so long for a sender before it warns. */
const lookUpMs = 1_000;

const blindSpotsIn = lastingList(isBlindSpot);

/** The lab stops the bytes of an unknown sender while any link into their target is cut. */
const stopsUnknown = (history: History, from: TimeMs, to: TimeMs): boolean =>
  bands(history).some(
    (band) =>
      band.kind === "partition" &&
      band.from <= from &&
      to <= (band.to ?? Infinity) &&
      history.lanes.every((node) => band.cut.some((link) => link.endsWith(`>${node}`))),
  );

/**
 * Why the recorded bytes between two moments may not be all, as a clause; null when they are. A bypass counts for the
 * whole session, because the lab finds it late and reports it once. An unknown sender counts from its first bytes on.
 */
export function blindnessOf(history: History, from = -Infinity, to = Infinity): string | null {
  const all = blindSpotsIn(history);
  const found = all.find((event, index) => {
    if (event.detail?.["kind"] === "bypass") return true;
    if (event.name === "misbehaved") return event.at <= to + lookUpMs && !stopsUnknown(history, from, to);
    const end = all
      .slice(index)
      .find(({ detail }) => detail?.["isOver"] === true && detail["what"] === event.detail?.["what"]);
    return event !== end && event.at <= to && (end?.at ?? Infinity) >= from;
  });
  return found === undefined ? null : reasonOf(found)!;
}

/** Whether a page has left out operations before this moment. A recording has them all. */
export const lacksOperations = (history: History, until: TimeMs): boolean =>
  blindSpotsIn(history).some(({ at, detail }) => at <= until && detail?.["what"] === "excerpt");

/** How to read a cone of real servers. It is said wherever one is shown. */
export function coneCaveat(history: History): string {
  const blindness = blindnessOf(history);
  const limit =
    blindness === null
      ? "What clients carry from node to node is not counted."
      : `A node may know more than that, because ${blindness}.`;
  return `The lab sees only bytes between nodes. A chain of them means “could have known”, not “knew”. ${limit}`;
}
