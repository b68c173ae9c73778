/**
 * The events that a host records in the place of processes which know nothing of the lab, within limits. A run keeps all
 * its events in memory, so its limits are totals. A live lab writes them to disk only, so there the limits grow back.
 */
import { Allowance } from "../../../shared/allowance.ts";
import type { Key, MessageId, NodeId, RequestId, TimeMs } from "../../../shared/ids.ts";
import type { Detail, EventOperation, TraceEvent } from "../../../shared/events/event.ts";
import type { Secrets } from "../../../shared/text/secrets.ts";
import { mapProse, operationTexts } from "../../../shared/trace/event-texts.ts";
import { now } from "../../time.ts";

/** In a live lab, a limit grows back in this time. */
const regrowthSeconds = 120;
/** The memory of an event without its text. */
export const eventChars = 200;

/** The event "limited" that marks where a limit begins. */
export interface LimitMark {
  readonly what: string;
  readonly text: string;
}

/** What the events of one message have in common. */
export interface TracedMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly name: string;
  readonly op: EventOperation;
  readonly message: MessageId;
}

interface Lane {
  readonly life: number;
  seq: number;
}

function withoutSecrets(event: TraceEvent, secrets: Secrets): TraceEvent {
  for (const text of operationTexts(event)) if (secrets.hasValue(text)) secrets.spare(text);
  return mapProse(event, (text) => secrets.hideValues(text));
}

export abstract class HostTrace<Limit extends string> {
  /** Their values are hidden in all events, except in the operations of clients. */
  secrets: Secrets | null = null;
  readonly #emit: (events: readonly TraceEvent[]) => void;
  readonly #allowances: ReadonlyMap<string, Allowance>;
  readonly #marks: Readonly<Record<Limit, LimitMark | null>>;
  readonly #reached = new Set<Limit>();
  readonly #lanes = new Map<string, Lane>();
  #events: TraceEvent[] = [];

  protected constructor(
    emit: (events: readonly TraceEvent[]) => void,
    isRun: boolean,
    limits: Readonly<Record<Limit, number>>,
    marks: Readonly<Record<Limit, LimitMark | null>>,
  ) {
    this.#emit = emit;
    this.#marks = marks;
    const of = (most: number) => new Allowance(most, isRun ? 0 : most / regrowthSeconds);
    this.#allowances = new Map(Object.entries<number>(limits).map(([limit, most]) => [limit, of(most)]));
  }

  /** Begins a new life of the node, and returns its number. */
  begin(node: NodeId): number {
    const life = Math.max(Math.floor(now()), (this.#lanes.get(node)?.life ?? 0) + 1);
    this.#lanes.set(node, { life, seq: 0 });
    return life;
  }

  flush(): void {
    if (this.#events.length === 0) return;
    const events = this.#events;
    this.#events = [];
    const { secrets } = this;
    this.#emit(secrets?.isEmpty === false ? events.map((event) => withoutSecrets(event, secrets)) : events);
  }

  /** Takes the amount from the limit. `at` is the time of the event that follows, so that the lane stays in order. */
  protected allows(limit: Limit, amount: number, node: NodeId, at: TimeMs): boolean {
    const isAllowed = this.#allowances.get(limit)!.take(amount, at);
    const mark = this.#marks[limit];
    if (mark === null || isAllowed !== this.#reached.has(limit)) return isAllowed;
    if (isAllowed) this.#reached.delete(limit);
    else this.#reached.add(limit);
    // Readers take an end to mean that nothing of this sort is left out any more.
    if (isAllowed && [...this.#reached].some((other) => this.#marks[other]?.what === mark.what)) return true;
    const detail: Detail = {
      ...mark,
      ...(isAllowed && { text: "The limit of the recording has ended.", isOver: true }),
    };
    this.addLocal(at, node, "limited", detail);
    return isAllowed;
  }

  protected addLocal(
    at: TimeMs,
    node: NodeId,
    name: string,
    detail: Detail,
    op: EventOperation = "internal",
    request?: RequestId,
    key?: Key,
  ): void {
    const lane = this.#laneOf(node);
    const [life, seq] = [lane.life, (lane.seq += 1)];
    const ofClient = { ...(request !== undefined && { request }), ...(key !== undefined && { key }) };
    this.#add({ node, life, seq, at, type: "local", op, name, clock: null, ...ofClient, detail });
  }

  /** A loss goes into the lane of the sender. */
  protected addMessage(
    at: TimeMs,
    type: "send" | "receive" | "lost",
    { from, to, name, op, message }: TracedMessage,
    detail?: Detail,
  ): void {
    const [node, peer] = type === "receive" ? [to, from] : [from, to];
    const lane = this.#laneOf(node);
    const [life, seq] = [lane.life, (lane.seq += 1)];
    this.#add(
      detail === undefined
        ? { node, life, seq, at, type, op, name, clock: null, message, peer }
        : { node, life, seq, at, type, op, name, clock: null, message, peer, detail },
    );
  }

  /** The lane of a service begins with its first message. */
  #laneOf(node: NodeId): Lane {
    if (!this.#lanes.has(node)) this.begin(node);
    return this.#lanes.get(node)!;
  }

  #add(event: TraceEvent): void {
    if (this.#events.push(event) === 1) setImmediate(() => this.flush());
  }
}

/** A slice of a string keeps the whole string in memory. */
export const copyOf = (text: string): string => Buffer.from(text).toString();
