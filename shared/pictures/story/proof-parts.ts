/** What the stories of proofs share that are told from a list of events: their faults and their lanes. */
import type { Key, NodeId } from "../../ids.ts";
import { type Band, bands } from "../../trace/bands.ts";
import { labLane, type RecordedEvent } from "../../trace/event.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import type { Chosen } from "./chosen.ts";
import type { Lane } from "./picture/rows.ts";
import type { Story } from "./types.ts";

/**
 * Chooses only these events, and the faults from the first of them to the end of the history. The fault of a single
 * link is chosen only if one of their messages met it.
 */
export function chosenOnly(
  eventLog: EventLog,
  given: readonly RecordedEvent[],
  keys: readonly Key[] = [],
): Chosen {
  const all = [...new Set(given)].sort(timeOrder);
  const events = all.filter(({ node, type }) => node !== labLane && type !== "lost");
  const from = all[0]!.at;
  const meets = (band: Extract<Band, { kind: "link" }>) =>
    events.some(({ type, node, peer, at, message }) => {
      if (type !== "send" || band.link !== `${node}>${peer}`) return false;
      const end = eventLog.receives(message!)[0] ?? eventLog.lost(message!);
      return at < (band.to ?? Infinity) && band.from <= (end?.at ?? Infinity);
    });
  const asked = new Set(events.map(({ id }) => id));
  return {
    keys,
    events,
    asked,
    bands: bands(eventLog).filter(
      (band) => (band.to ?? Infinity) >= from && (band.kind !== "link" || meets(band)),
    ),
    from,
    to: eventLog.last,
    until: null,
    hasEarlier: false,
    hasLater: false,
    hides: ({ node, id }) => node !== labLane && !asked.has(id),
    isRoomy: true,
  };
}

/** A cut gets more room, for the words about what it has stopped. */
const cutGap = 0.5;

/** The lanes on which something happens, and those that a message does not reach. `more`: other nodes that matter. */
export function lanesInUse({ order, marks, stubs, faults }: Story, more: readonly NodeId[] = []): Lane[] {
  const used = new Set([
    ...more,
    ...marks.map(({ node }) => node),
    ...stubs.flatMap(({ receivers }) => receivers),
    ...faults.flatMap((fault) => ("node" in fault ? fault.node : [])),
  ]);
  const cut = new Set(faults.flatMap((fault) => (fault.kind === "partition" ? fault.cut : [])));
  return order
    .filter((node) => used.has(node))
    .map((node, index, all) => ({
      name: node,
      nodes: [node],
      gap: cut.has(`${all[index - 1]}>${node}`) ? cutGap : 0,
    }));
}
