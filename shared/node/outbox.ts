/**
 * Collects the output of one step in order, and stamps every event.
 *
 * Each event of a node (a local one, a send or a receive) is one tick of its vector clock, and a receive first merges
 * the sender's stamp. No event is left out. So the stamps say exactly what the node can have known, and the counter of
 * a "stored" event can be the dot of the stored version. An event that nobody will read is counted like any other, but
 * no object is created for it.
 */
import type { VectorClock } from "../clock/vector-clock.ts";
import { asMessageId, type MessageId, type NodeId, type RequestId, type TimeMs } from "../ids.ts";
import { none } from "../lists.ts";
import type { Mutable } from "../mutable.ts";
import { type Detail, isOfClient } from "../events/event.ts";
import { Stamps } from "./stamps.ts";
import type { Mutation } from "./tables/types.ts";
import type {
  About,
  Destination,
  Emitted,
  Envelope,
  IsSeen,
  NodeContext,
  NodeOutput,
  Outcome,
  OutgoingMessage,
  Reply,
  Tagged,
} from "./types.ts";
import { WallClock } from "./wall-clock.ts";

/** The subject of events that belong to no request. */
export const internal: About = { op: "internal" };

/** Stands for the event of a message that is only counted. */
const skippedMessage: Emitted = { at: 0, type: "send", op: "internal", name: "", clock: null };

/** Returns the list with one more item. An empty list is replaced by a new one. */
function added<Item>(list: readonly Item[], item: Item): readonly Item[] {
  if (list.length === 0) return [item];
  (list as Item[]).push(item);
  return list;
}

export class Outbox<Body extends Tagged> {
  readonly stamps: Stamps;
  readonly wallClock = new WallClock();
  /** The epoch of the node's last cut, which every message carries; 0 before the first. */
  cut = 0;
  readonly #node: NodeId;
  readonly #address: string;
  readonly #messagePrefix: string;
  readonly #isSeen: IsSeen;
  readonly #skipsMessages: boolean;
  readonly #sentDetail: (body: Body) => Detail | undefined;
  #now: TimeMs;
  #sent = 0;
  #mutations: readonly Mutation[] = none;
  #isClaimed = false;
  #needsFlush = false;
  #messages: readonly OutgoingMessage<Body>[] = none;
  #replies: readonly Reply[] = none;
  #events: readonly Emitted[] = none;
  #operations: readonly unknown[] = none;

  /** `sentDetail` returns the detail of a message's "send" event. */
  constructor(
    context: Pick<NodeContext, "node" | "address" | "life" | "isSeen" | "skipsMessages">,
    clock: VectorClock,
    now: TimeMs,
    sentDetail: (body: Body) => Detail | undefined,
  ) {
    this.#node = context.node;
    this.#address = context.address;
    this.#messagePrefix = `${context.node}.${context.life}.`;
    this.stamps = new Stamps(context.node, clock);
    this.#isSeen = context.isSeen ?? (() => true);
    this.#skipsMessages = context.skipsMessages ?? false;
    this.#sentDetail = sentDetail;
    this.#now = now;
  }

  get now(): TimeMs {
    return this.#now;
  }

  /** The time of this node's wall clock. */
  get wall(): TimeMs {
    return this.wallClock.at(this.#now);
  }

  /** Begins a step. Throws when time runs backwards, because that is a mistake of the host (duty 1). */
  begin(now: TimeMs): void {
    if (now < this.#now) throw new RangeError(`time ran backwards: ${now} after ${this.#now}`);
    this.#now = now;
  }

  /** Returns everything that was collected since the last call. */
  take(): NodeOutput<Body> {
    const output = {
      mutations: this.#mutations,
      isClaimed: this.#isClaimed,
      messages: this.#messages,
      replies: this.#replies,
      events: this.#events,
      operations: this.#operations,
    };
    this.#mutations = none;
    this.#isClaimed = false;
    this.#messages = none;
    this.#replies = none;
    this.#events = none;
    this.#operations = none;
    if (!this.#needsFlush) return output;
    this.#needsFlush = false;
    return { ...output, isClaimed: true, needsFlush: true };
  }

  /** Emits a local event. A function as its detail is called only if the event is seen. */
  local(name: string, about: About, given: Detail | (() => Detail)): void {
    if (this.#skipsMessages && isOfClient(name)) return this.#skipMessage();
    const { op, key, request } = about;
    if (!this.#isSeen(name, op)) return this.stamps.pass();
    const at = this.#now;
    const clock = this.stamps.tick();
    const detail = typeof given === "function" ? given() : given;
    if (key === undefined) this.#emit({ at, type: "local", op, name, clock, detail });
    else if (request === undefined) this.#emit({ at, type: "local", op, name, clock, key, detail });
    else this.#emit({ at, type: "local", op, name, clock, key, request, detail });
  }

  /**
   * Adds fields to the latest event of this step that has one of these names. `more` is called only if there is one. Unlike
   * an event of its own, this leaves the node's clock as it is.
   */
  addDetail(names: readonly string[], more: () => Detail): void {
    const event: Mutable<Emitted> | undefined = this.#events.findLast(({ name }) => names.includes(name));
    if (event !== undefined) event.detail = { ...event.detail, ...more() };
  }

  /** `describe` returns the detail of the "receive" event. It is called only if the event is seen. */
  received<Received extends Tagged>(
    { id, from, clock, body }: Envelope<Received>,
    about: About,
    describe: (body: Received) => Detail | undefined,
  ): void {
    this.stamps.meet(clock);
    if (this.#skipsMessages) this.#skipMessage();
    else this.#message("receive", body, about, id, from, describe);
  }

  send(to: Destination, body: Body, about: About): MessageId {
    this.#sent += 1;
    const id = asMessageId(this.#messagePrefix + this.#sent);
    if (this.#skipsMessages) this.#skipMessage();
    else this.#message("send", body, about, id, to.node, this.#sentDetail);
    const envelope: Mutable<Envelope<Body>> = {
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

  answer(request: RequestId, outcome: Outcome, mayOvertake = false): void {
    const reply = mayOvertake ? { request, outcome, mayOvertake } : { request, outcome };
    this.#replies = added(this.#replies, reply);
  }

  /** `isClaimed` is false when no message or reply says that the change is durable before another node has answered. */
  save(mutation: Mutation, isClaimed = true): void {
    this.#mutations = added(this.#mutations, mutation);
    this.#isClaimed ||= isClaimed;
  }

  /** Nothing of this step leaves before the log is flushed, even if the host otherwise skips flushes. */
  requireFlush(): void {
    this.#needsFlush = true;
  }

  logOperation(line: unknown): void {
    this.#operations = added(this.#operations, line);
  }

  /**
   * Each kind of event has its own object literal without unused fields, because most of a run's memory is its events.
   */
  #message<Described extends Tagged>(
    type: "send" | "receive",
    body: Described,
    { op, key, request }: About,
    message: MessageId,
    peer: NodeId | null,
    describe: (body: Described) => Detail | undefined,
  ): void {
    const name = body.kind;
    if (!this.#isSeen(name, op)) return this.stamps.pass();
    const at = this.#now;
    const clock = this.stamps.tick();
    const event: Mutable<Emitted> =
      key !== undefined && request !== undefined && peer !== null
        ? { at, type, op, name, clock, key, request, message, peer }
        : peer !== null
          ? { at, type, op, name, clock, message, peer }
          : { at, type, op, name, clock, message };
    const detail = describe(body);
    if (detail !== undefined) event.detail = detail;
    this.#emit(event);
  }

  #skipMessage(): void {
    this.stamps.pass();
    this.#emit(skippedMessage);
  }

  #emit(event: Emitted): void {
    this.#events = added(this.#events, event);
  }
}

/** Adds to the detail of a "reply" that its write certainly had no effect. A read never has one. */
export const markedDefinite = (detail: Detail, { op }: About, outcome: Outcome): Detail =>
  outcome.ok || op === "get" || outcome.error.definite === false ? detail : { ...detail, definite: true };
