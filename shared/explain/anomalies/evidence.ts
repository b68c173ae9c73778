/** The evidence of a run: its operations and events, with the look-ups that all explanations need. */
import type { History, Operation } from "../../checks/types.ts";
import { asNodeId, type TimeMs } from "../../ids.ts";
import { elapsed } from "../../text/time.ts";
import { isOfClient, type RecordedEvent } from "../../trace/event.ts";
import { EventLog, lowerBound, timeOrder } from "../../trace/event-log.ts";
import { blindnessOf } from "../../trace/outside.ts";
import { detailOf, fieldOf } from "../../trace/typed.ts";
import { endsProcess, type Spread, spreadOf, type SpreadOptions } from "./spread.ts";

export interface JudgedRun {
  /** In the order of their ids. */
  readonly events: readonly RecordedEvent[];
  /** An operation's `events` are its "request" and its "reply", also when it has failed. */
  readonly history: History;
}

/** An operation with its events. One that sent several messages has the first request and the last reply. */
export interface Traced {
  readonly operation: Operation;
  readonly request: RecordedEvent;
  /** The request again, when nothing else was recorded. */
  readonly reply: RecordedEvent;
  /** The node that got the request, and the one that answered. The lane of a server's client is only its location. */
  readonly asked: string;
  readonly node: string;
}

/** At most `count` items, spread evenly from the first to the last. */
export function sampleOf<Item>(items: readonly Item[], count: number): readonly Item[] {
  if (items.length <= count) return items;
  return Array.from(
    { length: count },
    (_, index) => items[Math.round((index * (items.length - 1)) / (count - 1))]!,
  );
}

/** The first of the items with the least cost. */
export function least<Item>(items: Iterable<Item>, costOf: (item: Item) => number): Item | undefined {
  let best: { item: Item; cost: number } | undefined;
  for (const item of items) {
    const cost = costOf(item);
    if (best === undefined || cost < best.cost) best = { item, cost };
  }
  return best?.item;
}

export class Evidence<Run extends JudgedRun = JudgedRun> {
  readonly run: Run;
  /** Whether a node that starts again has lost all that it knew, as a program has. A server has a disk. */
  readonly forgets: boolean;
  readonly eventLog: EventLog;
  /** In the order of time. */
  readonly events: readonly RecordedEvent[];
  readonly #ofRequests: ReadonlyMap<unknown, readonly RecordedEvent[]>;

  constructor(run: Run, { forgets }: { readonly forgets: boolean }) {
    this.run = run;
    this.forgets = forgets;
    this.eventLog = EventLog.of(run.events);
    this.events = run.events.toSorted(timeOrder);
    this.#ofRequests = Map.groupBy(
      this.events.filter(({ name, type }) => type === "local" && isOfClient(name)),
      ({ request }) => request,
    );
  }

  /** The time as the timeline shows it: "4.213 s". */
  time({ at }: { readonly at: TimeMs }): string {
    return elapsed(at - this.eventLog.first, 1);
  }

  /** Null when the operation left no event, because its node did not run. */
  trace(operation: Operation | undefined): Traced | null {
    const ends = (operation?.events ?? []).flatMap(({ node, life, seq }) => {
      const lane = this.eventLog.lane(asNodeId(node));
      const event = lane[lowerBound(lane, (each) => (each.life - life || each.seq - seq) < 0)];
      return event?.seq === seq ? (this.#ofRequests.get(event.request) ?? []) : [];
    });
    const [request, reply] = [ends.find(({ name }) => name === "request"), ends.at(-1)!];
    if (request === undefined) return null;
    const { servedBy } = detailOf(reply, "reply");
    return {
      operation: operation!,
      request,
      reply,
      asked: servedBy ?? request.node,
      node: servedBy ?? reply.node,
    };
  }

  traceAll(operations: readonly Operation[]): Traced[] {
    return operations.flatMap((operation) => this.trace(operation) ?? []);
  }

  /** The events of a lane between two times, both included. */
  during(node: string, from: TimeMs, to: TimeMs): readonly RecordedEvent[] {
    return this.eventLog.lane(asNodeId(node)).slice(...this.eventLog.span(asNodeId(node), from, to));
  }

  /** The "send" of the message that an event belongs to. */
  sendOf(event: RecordedEvent | undefined): RecordedEvent | undefined {
    return event?.message === undefined ? undefined : this.eventLog.send(event.message);
  }

  arrivalOf(send: RecordedEvent): RecordedEvent | undefined {
    return this.eventLog.receives(send.message!)[0];
  }

  isDropped(send: RecordedEvent): boolean {
    return this.eventLog.lost(send.message!) !== undefined;
  }

  /** Whether the recording has all messages of this time. Only then does a missing one prove anything. */
  isWhole(from: TimeMs, to: TimeMs): boolean {
    return blindnessOf(this.eventLog, from, to) === null;
  }

  /** The lab's event at which the node's process ended between two times. */
  endOf(node: string, from: TimeMs, to: TimeMs): RecordedEvent | undefined {
    return this.eventLog.lab.find(
      (event) => endsProcess(event) && fieldOf(event, "node") === node && event.at >= from && event.at <= to,
    );
  }

  spread({ request, asked }: Traced, options: SpreadOptions): Spread {
    return spreadOf(this.eventLog, this.events, request, { ...options, from: asked, forgets: this.forgets });
  }

  /** How many values can be followed to the end of the run in about a second. */
  get spreadsMax(): number {
    return Math.max(4, Math.min(60, Math.floor(6e6 / this.events.length)));
  }
}
