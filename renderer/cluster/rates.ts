/** Counts the messages and events of a range of time. */
import type { EventOperation, RecordedEvent } from "../../shared/events/event.ts";

interface MessageRate {
  readonly name: string;
  readonly op: EventOperation;
  readonly perSecond: number;
  readonly lost: number;
}

interface NodeRate {
  readonly node: string;
  readonly perSecond: number;
  readonly sent: number;
  readonly received: number;
  readonly lost: number;
}

export interface Rates {
  readonly messages: readonly MessageRate[];
  readonly nodes: readonly NodeRate[];
  readonly conflicts: number;
  readonly events: number;
}

/** Counts the whole seconds in [from, to). Events may be in any order, and those outside the range are ignored. */
export function ratesOf(events: Iterable<RecordedEvent>, from: number, to: number): Rates {
  const count = Math.max(1, Math.round((to - from) / 1000));
  const messages = new Map<string, Counts>();
  const nodes = new Map<string, Counts>();
  let [conflicts, total] = [0, 0];
  for (const event of events) {
    if (event.at < from || event.at >= to) continue;
    total++;
    if (event.op !== "lab") countIn(nodes, event.node, event);
    if (event.type === "send" || event.type === "lost") countIn(messages, event.name, event);
    if (event.name === "conflict") conflicts++;
  }
  return {
    messages: [...messages]
      .map(([name, { op, sent, lost }]) => ({ name, op, perSecond: sent / count, lost }))
      .sort((a, b) => b.perSecond - a.perSecond || b.lost - a.lost || (a.name < b.name ? -1 : 1)),
    nodes: [...nodes]
      .map(([node, { events, sent, received, lost }]) => ({
        node,
        perSecond: events / count,
        sent,
        received,
        lost,
      }))
      .sort((a, b) => a.node.localeCompare(b.node, "en", { numeric: true })),
    conflicts,
    events: total,
  };
}

/** The events of one node or one kind of message. `op` is that of the first. */
type Counts = { readonly op: EventOperation } & Record<"events" | "sent" | "received" | "lost", number>;

function countIn(all: Map<string, Counts>, name: string, { op, type }: RecordedEvent): void {
  const counts = all.get(name) ?? { op, events: 0, sent: 0, received: 0, lost: 0 };
  counts.events++;
  if (type === "send") counts.sent++;
  if (type === "receive") counts.received++;
  if (type === "lost") counts.lost++;
  all.set(name, counts);
}
