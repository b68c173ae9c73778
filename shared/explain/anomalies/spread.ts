/**
 * The spread of a value: from the request that brought it, along the messages that carry it, as far as it got.
 *
 * If every message counts as a carrier, this is happened-before: the nodes that can have heard of the request. One
 * thing may differ: a process that ends takes what it knew with it, because programs start again without memory.
 */
import { asNodeId, type NodeId, type TimeMs } from "../../ids.ts";
import { labLane, type RecordedEvent } from "../../trace/event.ts";
import { type EventLog, lowerBound, programOrder } from "../../trace/event-log.ts";
import { fieldOf } from "../../trace/typed.ts";

/** "maybe": the body was not recorded whole, or has the value in a doubtful field. */
export type Carrying = "yes" | "no" | "maybe";

/** A time in which a node or a service has the value. */
export interface Holding {
  readonly node: NodeId;
  /** The client's request, or the receive that brought the value. */
  readonly since: RecordedEvent;
  /** Null for the node that the client asked. */
  readonly via: { readonly send: RecordedEvent; readonly from: Holding } | null;
  /** The lab's "kill" or "exited" that ended it. */
  end: RecordedEvent | null;
}

/** A message from a node that had the value to one that lacked it. */
export interface Attempt {
  readonly send: RecordedEvent;
  readonly from: Holding;
  readonly isSure: boolean;
}

export interface Spread {
  /** In the order of time. The first is that of the request. */
  readonly holdings: readonly Holding[];
  /** In the order of time, whether they arrived or not. */
  readonly attempts: readonly Attempt[];
}

export interface SpreadOptions {
  /** By default, every message may carry the value. */
  readonly carries?: (send: RecordedEvent) => Carrying;
  readonly until?: TimeMs;
  /** The node that got the request, if that is not its lane. */
  readonly from?: string;
  /** False for nodes that may keep what they know on a disk. */
  readonly forgets?: boolean;
}

export const endsProcess = ({ node, name }: RecordedEvent): boolean =>
  node === labLane && (name === "kill" || name === "exited");

/** `events`: in the order of time. Only messages to nodes without the value are read, so bodies cost little. */
export function spreadOf(
  eventLog: EventLog,
  events: readonly RecordedEvent[],
  origin: RecordedEvent,
  { carries = () => "yes", until = Infinity, from: asked = origin.node, forgets = true }: SpreadOptions = {},
): Spread {
  const first: Holding = { node: asNodeId(asked), since: origin, via: null, end: null };
  const [holdings, attempts] = [[first], [] as Attempt[]];
  const holders = new Map<unknown, Holding>([[asked, first]]);
  const lastEnd = eventLog.lab.findLast((event) => endsProcess(event) && event.at <= until)?.at ?? -Infinity;
  const holdingAt = (send: RecordedEvent) =>
    holdings.findLast(
      ({ node, since }) =>
        node === send.node &&
        (!forgets || since.life === send.life) &&
        (since.node === node ? programOrder(since, send) <= 0 : since.at <= send.at),
    );
  for (let index = lowerBound(events, ({ at }) => at < origin.at); index < events.length; index++) {
    const event = events[index]!;
    if (event.at > until || (holders.size >= eventLog.lanes.length && event.at > lastEnd)) break;
    if (event.type === "send" && holders.has(event.node) && !holders.has(event.peer)) {
      const from = holdingAt(event);
      const carrying = from === undefined ? "no" : carries(event);
      if (carrying !== "no") attempts.push({ send: event, from: from!, isSure: carrying === "yes" });
    } else if (event.type === "receive" && !holders.has(event.node)) {
      const send = eventLog.send(event.message!);
      const from = send && holdingAt(send);
      if (from === undefined || carries(send!) !== "yes") continue;
      holdings.push({ node: event.node, since: event, via: { send: send!, from }, end: null });
      holders.set(event.node, holdings.at(-1)!);
    } else if (forgets && endsProcess(event)) {
      const holding = holders.get(fieldOf(event, "node"));
      if (holding === undefined) continue;
      holding.end = event;
      holders.delete(holding.node);
    }
  }
  return { holdings, attempts };
}

/** The holdings that passed the value on to this one, from the client's node on, and itself. */
export const pathTo = (holding: Holding): Holding[] =>
  holding.via === null ? [holding] : [...pathTo(holding.via.from), holding];
