/**
 * The history of the broadcast application, extracted from the trace.
 *
 * Gossip and replication connect the nodes all the time, so in the whole trace hardly any two events are concurrent.
 * The lessons on order are about one application with its own events and messages. So these events are taken
 * separately: program order, a TELL from its send to its receive, and a broadcast from its origin to each delivery.
 * Happened-before is calculated from these edges with the same code as for the whole trace, and never from stamps.
 *
 * A message that was received but is held has not reached the application yet. It takes effect with its delivery.
 * Source: Birman, Schiper, Stephenson 1991, §4 (causal order is one between sends, seen through deliveries).
 */
import { asMessageId, type NodeId } from "../../../../ids.ts";
import type { VectorClock } from "../../../../clock/vector-clock.ts";
import { memoise } from "../../../../memoise.ts";
import { Causality } from "../../../../trace/order/causality.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { EventLog } from "../../../../trace/event-log.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";

/** One broadcast on one node: sent by it, or delivered there. */
export interface Delivery {
  readonly node: NodeId;
  /** "A 3": the third broadcast of A. */
  readonly broadcast: string;
  readonly event: RecordedEvent;
}

export interface Broadcast {
  readonly name: string;
  readonly origin: NodeId;
  readonly number: number;
  readonly order: string;
  readonly event: RecordedEvent;
}

const ownEvents = new Set(["event", "broadcast", "delivered", "minted"]);

/** Whether the event has a stamp of the application. Each such event is one tick of its vector clock. */
function isOfApplication({ type, name, op }: RecordedEvent): boolean {
  if (op !== "internal") return false;
  return type === "local" ? ownEvents.has(name) : name === "TELL" && type !== "lost";
}

export const vectorOf = (event: RecordedEvent): VectorClock | null => fieldOf(event, "vector") ?? null;
export const wallOf = (event: RecordedEvent) => fieldOf(event, "wall") ?? null;
export const lamportOf = (event: RecordedEvent) => fieldOf(event, "lamport") ?? null;

/** Origin and number of the broadcast of an event; null when the event does not have them. */
export function broadcastOf(event: RecordedEvent): { origin: NodeId; number: number } | null {
  const origin = event.name === "broadcast" ? event.node : fieldOf(event, "origin");
  const position = fieldOf(event, "number");
  return origin === undefined || position === undefined
    ? null
    : { origin: origin as NodeId, number: position };
}

const nameOf = ({ origin, number: position }: { origin: string; number: number }) => `${origin} ${position}`;

export class Application {
  /** The application's events in the order of their ids. */
  readonly events: readonly RecordedEvent[];
  readonly causality: Causality;
  readonly broadcasts: ReadonlyMap<string, Broadcast>;
  /** For each node, the broadcasts that its application has seen, in program order. Each occurs once. */
  readonly deliveries: ReadonlyMap<NodeId, readonly Delivery[]>;
  /** For each node, the broadcasts that were sent to it, even if they did not arrive. */
  readonly sentTo: ReadonlyMap<NodeId, ReadonlySet<string>>;
  /** Broadcasts with the same number as another one of the same node. Their order cannot be judged. */
  readonly ambiguous: readonly string[];
  readonly #ids: ReadonlySet<number>;

  constructor(trace: EventLog) {
    this.events = trace.all.filter(isOfApplication);
    this.#ids = new Set(this.events.map((event) => event.id));
    const eventLog = EventLog.of(this.events.map(tied));
    this.causality = new Causality(eventLog);
    const broadcasts = new Map<string, Broadcast>();
    const ambiguous: string[] = [];
    for (const event of this.events) {
      const about = event.name === "broadcast" ? broadcastOf(event) : null;
      if (about === null) continue;
      const name = nameOf(about);
      if (broadcasts.has(name)) ambiguous.push(name);
      broadcasts.set(name, {
        ...about,
        name,
        order: detailOf(event, "broadcast").order ?? "unordered",
        event,
      });
    }
    this.broadcasts = broadcasts;
    this.ambiguous = ambiguous;
    this.sentTo = sentTo(trace, broadcasts);
    this.deliveries = new Map(eventLog.lanes.map((node) => [node, deliveriesOf(eventLog.lane(node))]));
  }

  has(id: number): boolean {
    return this.#ids.has(id);
  }
}

/**
 * Treats a broadcast as one message from its origin to all nodes that deliver it, whatever its way through the network.
 */
function tied(event: RecordedEvent): RecordedEvent {
  const about = event.type === "local" ? broadcastOf(event) : null;
  if (about === null || (event.name === "delivered" && about.origin === event.node)) return event;
  return {
    ...event,
    type: event.name === "broadcast" ? "send" : "receive",
    message: asMessageId(nameOf(about)),
  };
}

/** The origin delivers its own broadcast when it sends it, except with a total order. */
function deliveriesOf(lane: readonly RecordedEvent[]): readonly Delivery[] {
  const seen = new Set<string>();
  const deliveries: Delivery[] = [];
  for (const event of lane) {
    const isOwn = event.name === "broadcast" && detailOf(event, "broadcast").order !== "total";
    const about = isOwn || event.name === "delivered" ? broadcastOf(event) : null;
    if (about === null) continue;
    const broadcast = nameOf(about);
    if (seen.has(broadcast)) continue;
    seen.add(broadcast);
    deliveries.push({ node: event.node, broadcast, event });
  }
  return deliveries;
}

/** A send on the network has the stamp of its broadcast. The origin's own entry in it tells which broadcast it is. */
function sentTo(
  trace: EventLog,
  broadcasts: ReadonlyMap<string, Broadcast>,
): ReadonlyMap<NodeId, ReadonlySet<string>> {
  const byStamp = new Map<string, string>();
  for (const { name, origin, event } of broadcasts.values()) {
    byStamp.set(`${origin} ${vectorOf(event)?.[origin]}`, name);
  }
  const sent = new Map<NodeId, Set<string>>();
  for (const event of trace.all) {
    if (event.type !== "send" || event.name !== "BROADCAST" || event.peer === undefined) continue;
    const name = byStamp.get(`${event.node} ${vectorOf(event)?.[event.node]}`);
    if (name === undefined) continue;
    sent.set(event.peer, (sent.get(event.peer) ?? new Set<string>()).add(name));
  }
  return sent;
}

export const applicationIn = memoise((trace: EventLog) => new Application(trace));
