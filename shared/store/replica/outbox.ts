/**
 * Collects the output of one step in order, and stamps every event.
 *
 * Each event of a node (a local one, a send or a receive) is one tick of its vector clock, and a receive first merges
 * the sender's stamp. No event is left out. So the stamps say exactly what the node can have known, and the counter of
 * a "stored" event can be the dot of the stored version. An event that nobody will read is counted like any other, but
 * no object is created for it.
 */
import type { Mutable } from "../../mutable.ts";
import type { ActAnswer } from "../broadcast/types.ts";
import type { VectorClock } from "../../clock/vector-clock.ts";
import { asMessageId, type MessageId, type NodeId, type RequestId, type TimeMs } from "../../ids.ts";
import type { Destination } from "../membership/types.ts";
import type { About, LogEntry, OperationLogItem, OperationOutcome } from "../replication/types.ts";
import type { CallOutcome } from "../tables/runtime.ts";
import type { Detail } from "../../trace/event.ts";
import { replyDetail, sentDetail } from "./describe.ts";
import { Stamps } from "../../node/stamps.ts";
import { WallClock } from "../../node/wall-clock.ts";
import type {
  DurableRecord,
  Emitted,
  Envelope,
  IsSeen,
  MessageBody,
  OutgoingMessage,
  Output,
  ReplicaConfig,
  Reply,
} from "./types.ts";

/** All empty lists are this one, because most steps leave most lists empty. */
const none = Object.freeze([]) as unknown as never[];

/** Returns the list with one more item. An empty list is replaced by a new one. */
function added<Item>(list: Item[], item: Item): Item[] {
  if (list.length === 0) return [item];
  list.push(item);
  return list;
}

export class Outbox {
  readonly stamps: Stamps;
  /** The epoch of the node's last cut, which every message carries; 0 before the first. */
  cut = 0;
  readonly #node: NodeId;
  readonly #address: string;
  readonly #messagePrefix: string;
  readonly #wall = new WallClock();
  readonly #isSeen: IsSeen;
  #now: TimeMs;
  #sent = 0;
  #logIndex: number;
  #records: DurableRecord[] = none;
  #messages: OutgoingMessage[] = none;
  #replies: Reply[] = none;
  #answers: Output["answers"][number][] = none;
  #calls: Output["calls"][number][] = none;
  #events: Emitted[] = none;
  #operations: OperationLogItem[] = none;

  constructor(config: ReplicaConfig, clock: VectorClock, logIndex: number, now: TimeMs) {
    this.#node = config.node;
    this.#address = config.address;
    this.#messagePrefix = `${config.node}.${config.life}.`;
    this.stamps = new Stamps(config.node, clock);
    this.#isSeen = config.isSeen ?? (() => true);
    this.#logIndex = logIndex;
    this.#now = now;
  }

  /** Number of the newest log entry. */
  get logIndex(): number {
    return this.#logIndex;
  }

  get now(): TimeMs {
    return this.#now;
  }

  /** The time of this node's wall clock. */
  get wall(): TimeMs {
    return this.#wall.at(this.#now);
  }

  setWall(offset: TimeMs, driftPpm: number): void {
    this.#wall.set(this.#now, offset, driftPpm);
  }

  correctWall(correction: TimeMs): void {
    this.#wall.correct(correction);
  }

  /** Begins a step. Throws when time runs backwards, because that is a mistake of the host (duty 1). */
  begin(now: TimeMs): void {
    if (now < this.#now) throw new RangeError(`time ran backwards: ${now} after ${this.#now}`);
    this.#now = now;
  }

  /** Returns everything that was collected since the last call. */
  take(): Output {
    const output = {
      records: this.#records,
      messages: this.#messages,
      replies: this.#replies,
      answers: this.#answers,
      calls: this.#calls,
      events: this.#events,
      operations: this.#operations,
    };
    this.#records = none;
    this.#messages = none;
    this.#replies = none;
    this.#answers = none;
    this.#calls = none;
    this.#events = none;
    this.#operations = none;
    return output;
  }

  nextCounter(floor: number): number {
    this.stamps.raise(floor);
    return this.stamps.counter + 1;
  }

  /** `told`: the detail, or a function that makes it. The function is called only if the event is seen. */
  local(name: string, about: About, told: Detail | (() => Detail)): void {
    const { op, key, request } = about;
    if (!this.#isSeen(name, op)) return this.stamps.pass();
    const at = this.#now;
    const clock = this.stamps.tick();
    const detail = typeof told === "function" ? told() : told;
    if (key === undefined) this.#emit({ at, type: "local", op, name, clock, detail });
    else if (request === undefined) this.#emit({ at, type: "local", op, name, clock, key, detail });
    else this.#emit({ at, type: "local", op, name, clock, key, request, detail });
  }

  received({ id, from, clock, body }: Envelope, about: About, detail: () => Detail | undefined): void {
    this.stamps.meet(clock);
    this.#message("receive", body.kind, about, id, from, detail);
  }

  send(to: Destination, body: MessageBody, about: About): MessageId {
    this.#sent += 1;
    const id = asMessageId(this.#messagePrefix + this.#sent);
    this.#message("send", body.kind, about, id, to.node, () => sentDetail(body));
    const envelope: Mutable<Envelope> = {
      id,
      from: this.#node,
      address: this.#address,
      clock: this.stamps.stamp,
      body,
    };
    if (this.cut > 0) envelope.cut = this.cut;
    this.#messages = added(this.#messages, { to, envelope });
    return id;
  }

  reply(request: RequestId, about: About, outcome: OperationOutcome, mayOvertake = false): void {
    this.local("reply", about, () => replyDetail(outcome));
    const reply = mayOvertake ? { request, outcome, mayOvertake } : { request, outcome };
    this.#replies = added(this.#replies, reply);
  }

  answer(request: RequestId, answer: ActAnswer): void {
    this.#answers = added(this.#answers, { request, answer });
  }

  called(request: RequestId, outcome: CallOutcome): void {
    this.#calls = added(this.#calls, { request, outcome });
  }

  append(entry: Omit<LogEntry, "index" | "clock" | "at">): void {
    this.#logIndex += 1;
    const { term, op, key, state, origin, replicas } = entry;
    const index = this.#logIndex;
    const clock = this.stamps.stamp;
    const at = this.#now;
    this.record({ kind: "entry", entry: { index, term, op, key, state, origin, replicas, clock, at } });
  }

  record(record: DurableRecord): void {
    this.#records = added(this.#records, record);
  }

  logged(item: OperationLogItem): void {
    this.#operations = added(this.#operations, item);
  }

  /**
   * Each kind of event has its own object literal without unused fields, because most of a run's memory is its events.
   */
  #message(
    type: "send" | "receive",
    name: string,
    { op, key, request }: About,
    message: MessageId,
    peer: NodeId | null,
    told: () => Detail | undefined,
  ): void {
    if (!this.#isSeen(name, op)) return this.stamps.pass();
    const at = this.#now;
    const clock = this.stamps.tick();
    const event: Mutable<Emitted> =
      key !== undefined && request !== undefined && peer !== null
        ? { at, type, op, name, clock, key, request, message, peer }
        : peer !== null
          ? { at, type, op, name, clock, message, peer }
          : { at, type, op, name, clock, message };
    const detail = told();
    if (detail !== undefined) event.detail = detail;
    this.#emit(event);
  }

  #emit(event: Emitted): void {
    this.#events = added(this.#events, event);
  }
}
