/** What an export writes, and the orders in which formats need it. */
import type { Source as Origin } from "../../contract/source.ts";
import type { SessionPart } from "../../contract/transfer.ts";
import type { NodeId } from "../../ids.ts";
import type { Causality } from "../../trace/order/causality.ts";
import { causeFirst } from "../../trace/order/cause-first.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { sketchedLanes } from "../../trace/imported/sketched.ts";
import { conditionRemarks, conditionsIn } from "../../trace/conditions.ts";

export interface Source {
  /** Name of the session. */
  readonly name: string;
  /** The scenario or sketch that it was made from. */
  readonly origin?: Origin | null;
  readonly eventLog: EventLog;
  readonly causality: Causality;
  /** Which events are wanted. */
  readonly isWanted: (event: RecordedEvent) => boolean;
  /** The conditions by which they were chosen. */
  readonly part?: SessionPart;
  /** Sentences that stand under a sequence diagram. */
  readonly remarks?: readonly string[];
  /** Takes a sentence about something that the format had to leave out. */
  readonly warn: (sentence: string) => void;
}

export const lanesOf = (eventLog: EventLog): NodeId[] => [
  ...new Set([labLane, ...sketchedLanes(eventLog), ...eventLog.lanes]),
];

/** The wanted events in the order of time, but never a receive before its send. */
export const inOrder = ({ eventLog, isWanted }: Source): RecordedEvent[] =>
  causeFirst(lanesOf(eventLog).map((node) => eventLog.lane(node).filter(isWanted)));

/** The send of a receive or a loss, if it is exported too. */
export function sendOf(
  { eventLog, isWanted }: Source,
  { type, message }: RecordedEvent,
): RecordedEvent | undefined {
  const send = type === "send" || message === undefined ? undefined : eventLog.send(message);
  return send !== undefined && isWanted(send) ? send : undefined;
}

/**
 * The microseconds since the first event, by id. Events with the same time are moved apart, so that each is later than
 * its direct causes. `events` come from `inOrder`.
 */
export function slotsOf(source: Source, events: readonly RecordedEvent[]): ReadonlyMap<number, number> {
  const slots = new Map<number, number>();
  const free = new Map<NodeId, number>();
  for (const event of events) {
    const sent = slots.get(sendOf(source, event)?.id ?? 0) ?? -1;
    const slot = Math.max(
      Math.round((event.at - source.eventLog.first) * 1_000),
      free.get(event.node) ?? 0,
      sent + 1,
    );
    slots.set(event.id, slot);
    free.set(event.node, slot + 1);
  }
  return slots;
}

/** The conditions during the wanted events, as a paragraph. Empty if everything was the default. */
export function conditionsText({ eventLog, isWanted }: Source): string {
  const span = { from: Infinity, to: -Infinity };
  for (const event of eventLog.all) {
    if (!isWanted(event)) continue;
    span.from = Math.min(span.from, event.at);
    span.to = Math.max(span.to, event.at);
  }
  return conditionRemarks(conditionsIn(eventLog, span)).join(" ");
}
