/**
 * `/api/v1/subscribe`: changes of tables over a WebSocket, each committed change once and in order.
 *
 * The log is the queue. A subscriber is only a position in it: the log is read from there, a slice at a time, as fast
 * as the subscriber accepts messages. So one that is slow, or paused for an hour, costs this node only a socket's
 * buffer, and keeps no segment from being deleted. If the log no longer has what it needs, or that part is damaged, the
 * subscriber gets an error ("compacted" or "damaged") that says what to do.
 *
 * Subscribers get whole rows. One that catches up on deltas also holds their bases, until it is up to date.
 *
 * Subscribers only get changes that are as durable as the node promises. Under the policy "off" a power cut may undo
 * them, and their positions may then mean something else. There are no subscriptions while the log is replayed.
 */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import type { WebSocket, WebSocketServer } from "ws";
import { WholeRows } from "../../../../shared/node/tables/deltas.ts";
import type { Tables } from "../../../../shared/node/tables/tables.ts";
import type { Module } from "../../../../shared/node/tables/module.ts";
import {
  type PublisherMessage,
  type SubscriberMessage,
  subscriberMessageSchema,
} from "../../../../shared/kinds/store/tables/subscription-messages.ts";
import {
  subscribe,
  Subscription,
  resubscribeAdvice,
} from "../../../../shared/kinds/store/tables/subscriptions.ts";
import type { Committed, Mutation, Position } from "../../../../shared/node/tables/types.ts";
import { tryDecodeText } from "../../../../shared/text/decode.ts";
import { parseJson } from "../../../../shared/text/json.ts";
import type { LogHistory } from "../../../storage/deltas/history.ts";
import { WholeReader } from "../../../storage/deltas/whole-reader.ts";
import { compacted } from "../../../storage/log/log-state.ts";
import { LogError } from "../../../storage/log/transaction-log.ts";
import type { Grant } from "../../../worker/access/rights.ts";
import { closeWithRight } from "../../../worker/http/live-feed.ts";
import { asked } from "./subscription-query.ts";

export interface SubscribedLog extends LogHistory {
  /** Identifies the log: no two logs have the same id. */
  readonly id: string;
  /** Everything up to here may be sent. */
  readonly last: Position;
  readonly tables: Tables;
}

interface Watched {
  readonly subscription: Subscription;
  readonly whole: WholeReader;
  reported: Position;
}

const subscriptionsMax = 100;
const messageBytesMax = 16 * 1024;
/** When more bytes than this are buffered, the feed waits for the subscriber. */
const bufferedBytesMax = 256 * 1024;
/** Number of transactions read before the node's other work gets its turn. */
const sliceTransactions = 200;
/** A subscriber gets a progress message after this many transactions that do not concern it. */
const progressEvery = 1_000;

export class SubscriptionFeed {
  readonly right = "read";
  readonly #log: SubscribedLog;
  readonly #modules: ReadonlyMap<string, Module>;
  readonly #readers = new Set<Reader>();
  #server: WebSocketServer | undefined;

  constructor(log: SubscribedLog, modules: ReadonlyMap<string, Module>) {
    this.#log = log;
    this.#modules = modules;
  }

  get readers(): number {
    return this.#readers.size;
  }

  /** The WebSocket library is loaded by the first reader. Throws HttpError for what is wrong with the query. */
  async accept(request: IncomingMessage, socket: Duplex, head: Buffer, grant: Grant): Promise<void> {
    const first = asked(new URL(request.url!, "http://node").searchParams);
    if (this.#server === undefined) {
      const library = await import("ws");
      this.#server ??= new library.WebSocketServer({ noServer: true, maxPayload: messageBytesMax });
    }
    this.#server.handleUpgrade(request, socket, head, (line) => {
      const reader = new Reader(line, this.#log, this.#modules);
      this.#readers.add(reader);
      closeWithRight(line, grant, this.right);
      line.on("close", () => this.#readers.delete(reader));
      if (first !== null) reader.handle(first);
    });
  }

  /** Whether a subscriber will get this change. It is then logged whole, so that the subscriber need not load its base. */
  isWatched(mutation: Mutation): boolean {
    return this.#readers.values().some((reader) => reader.watches(mutation));
  }

  /** Call it when more can be sent than before. */
  committed(): void {
    for (const reader of this.#readers) reader.pump();
  }

  close(): void {
    for (const reader of this.#readers) reader.end();
  }
}

/** One connection, with its subscriptions. */
class Reader {
  readonly #line: WebSocket;
  readonly #log: SubscribedLog;
  readonly #modules: ReadonlyMap<string, Module>;
  readonly #watched = new Map<string, Watched>();
  #pumping = false;

  constructor(line: WebSocket, log: SubscribedLog, modules: ReadonlyMap<string, Module>) {
    this.#line = line;
    this.#log = log;
    this.#modules = modules;
    line.on("error", () => line.terminate());
    line.on("close", () => this.#forgetAll());
    line.on("message", (data: Buffer) => this.#received(data));
  }

  handle(message: SubscriberMessage): void {
    if (message.kind === "unsubscribe") this.#unsubscribe(message.id);
    else this.#subscribe(message);
    this.pump();
  }

  watches(mutation: Mutation): boolean {
    return this.#watched.values().some(({ subscription }) => subscription.concerns(mutation));
  }

  /** Sends everything new, until the subscriber accepts no more; goes on by itself when it does again. */
  pump(): void {
    if (this.#pumping) return;
    this.#pumping = true;
    setImmediate(() => this.#pump());
  }

  end(): void {
    this.#forgetAll();
    this.#line.close(1001, "the node ends");
    this.#line.terminate();
  }

  #forget(id: string): boolean {
    this.#watched.get(id)?.whole.release();
    return this.#watched.delete(id);
  }

  #forgetAll(): void {
    for (const id of this.#watched.keys()) this.#forget(id);
  }

  #pump(): void {
    this.#pumping = false;
    let isBehind = false;
    for (const [id, { subscription }] of this.#watched) {
      if (this.#isFull) return;
      if (subscription.after < this.#log.last) isBehind = this.#slice(id) || isBehind;
    }
    if (isBehind) this.pump();
  }

  /** Returns true when there is more. */
  #slice(id: string): boolean {
    const { subscription, whole } = this.#watched.get(id)!;
    if (!whole.load()) return true;
    const last = Math.min(this.#log.last, subscription.after + sliceTransactions);
    try {
      for (const committed of this.#log.read(subscription.after)) {
        if (committed.position > last) break;
        const next = whole.next(committed);
        if (next === "dropped") throw compacted(subscription.after, this.#log.droppedBefore());
        if (next === "loading" || !this.#give(id, next) || this.#isFull) break;
      }
    } catch (error) {
      if (!(error instanceof LogError)) throw error;
      this.#lose(id, error);
      return false;
    }
    this.#report(id);
    if (subscription.after === this.#log.last) whole.release();
    return this.#watched.has(id) && subscription.after < this.#log.last;
  }

  /** Returns false when the subscription is over. */
  #give(id: string, committed: Committed): boolean {
    const watched = this.#watched.get(id)!;
    const next = watched.subscription.next(committed);
    if (next.kind === "error") {
      this.#forget(id);
      this.#send({ kind: "error", id, ...next.error });
      return false;
    }
    if (next.kind === "commit") {
      watched.reported = next.delivery.position;
      this.#send({ kind: "commit", id, ...next.delivery });
    }
    return true;
  }

  #report(id: string): void {
    const watched = this.#watched.get(id);
    if (watched === undefined || watched.subscription.after - watched.reported < progressEvery) return;
    watched.reported = watched.subscription.after;
    this.#send({ kind: "progress", id, position: watched.reported });
  }

  /** The next part of the log cannot be read, so the subscription ends. */
  #lose(id: string, error: LogError): void {
    this.#forget(id);
    if (error.kind === "closed") return;
    const code = error.kind === "compacted" ? "compacted" : "damaged";
    this.#send({ kind: "error", id, code, message: `${error.message} ${resubscribeAdvice}` });
  }

  #subscribe({ id, module, table, keys, after, log }: SubscriberMessage & { kind: "subscribe" }): void {
    if (this.#watched.has(id)) {
      this.#refuse(id, "id_in_use", `There is a subscription "${id}" already; choose another id.`);
      return;
    }
    if (this.#watched.size >= subscriptionsMax) {
      this.#refuse(
        id,
        "too_many",
        `A connection can have at most ${subscriptionsMax} subscriptions: open another connection.`,
      );
      return;
    }
    const { id: name, first, last } = this.#log;
    const readable = { id: name, replaying: false, first, last };
    const found = subscribe({ module, table, keys, after, log }, this.#modules, readable);
    if (!(found instanceof Subscription)) {
      this.#refuse(id, found.code, found.message);
      return;
    }
    const isWanted = (mutation: Mutation) => found.concerns(mutation);
    const whole = new WholeReader(
      this.#log,
      new WholeRows(this.#modules, { isWanted, tables: this.#log.tables }),
    );
    this.#watched.set(id, { subscription: found, whole, reported: found.after });
    this.#send({ kind: "subscribed", id, after: found.after, log: name });
  }

  #unsubscribe(id: string): void {
    if (this.#forget(id)) this.#send({ kind: "unsubscribed", id });
    else this.#refuse(id, "no_such_subscription", `There is no subscription "${id}" on this connection.`);
  }

  #received(data: Buffer): void {
    // The library checks text frames, but not binary ones.
    const text = tryDecodeText(data, "The message", { ignoresLines: true });
    const message = typeof text === "string" ? parseJson(text) : undefined;
    const parsed = subscriberMessageSchema.safeParse(message);
    if (parsed.success) this.handle(parsed.data);
    else this.#refuse(null, "bad_message", badMessage);
  }

  #refuse(id: string | null, code: (PublisherMessage & { kind: "error" })["code"], message: string): void {
    this.#send({ kind: "error", id, code, message });
  }

  /**
   * When the subscriber does not accept messages, its own are not read either, because each would need an answer that
   * has to wait as well.
   */
  #send(message: PublisherMessage): void {
    this.#line.send(JSON.stringify(message), () => {
      if (this.#isFull) return;
      this.#line.resume();
      if (this.#watched.size > 0) this.pump();
    });
    if (this.#isFull) this.#line.pause();
  }

  get #isFull(): boolean {
    return this.#line.bufferedAmount > bufferedBytesMax;
  }
}

const badMessage =
  'A message must be like {"kind": "subscribe", "id": "a", "module": "bank", "table": "accounts", "after": "now"} or {"kind": "unsubscribe", "id": "a"}.';
