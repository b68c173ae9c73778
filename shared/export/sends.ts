/**
 * Decides where a sequence diagram shows each send. Its arrows are level, so an arrow also says that the message left
 * where it arrived. That is wrong when the sender has done something in between, or when the lab has.
 */
import { stepOf } from "../story/steps.ts";
import { labLane, type RecordedEvent } from "../trace/event.ts";
import { sendOf, type Source } from "./source.ts";

export interface Sends {
  /** The ends of each send that the diagram has: its receives, or its loss. */
  readonly ends: ReadonlyMap<RecordedEvent, readonly RecordedEvent[]>;
  /** The sends that need a mark in their own place, each with the number that ties it to its arrows. */
  readonly numbers: ReadonlyMap<RecordedEvent, number>;
}

/** `events` are in the order of the diagram. */
export function sendsOf(source: Source, events: readonly RecordedEvent[]): Sends {
  const ends = new Map<RecordedEvent, RecordedEvent[]>();
  const late = new Set<RecordedEvent>();
  /** The latest event of each lane that a later arrow must not pass, and its row. */
  const latest = new Map<string, { event: RecordedEvent; row: number }>();
  const rows = new Map<RecordedEvent, number>();
  for (const [row, event] of events.entries()) {
    const send = sendOf(source, event);
    if (event.type === "send") rows.set(event, row);
    if (send !== undefined) ends.set(send, [...(ends.get(send) ?? []), event]);
    if (send !== undefined && event.type === "receive") {
      // What a node does in one step is done before any message of that step leaves.
      const hasGoneOn = !stepOf(source.history, send).includes(latest.get(send.node)?.event ?? send);
      const hasLabActed = (latest.get(labLane)?.row ?? -1) > (rows.get(send) ?? Infinity);
      if (hasGoneOn || hasLabActed) late.add(send);
    }
    if (event.type !== "lost") latest.set(event.node, { event, row });
  }
  const numbered = [...rows.keys()].filter((send) => late.has(send));
  return { ends, numbers: new Map(numbered.map((send, index) => [send, index + 1])) };
}
