/**
 * One direction of a TCP connection. Bytes pass at once, or wait in a queue: for the end of a cut or a pause, for their
 * latency, for their turn on a slow link, or for a receiver that reads slowly. The sender's close waits behind them.
 *
 * Guarantee: the receiver gets the sender's bytes in order and without a gap. They are lost only with the connection.
 *
 * After a cut that discarded bytes, a Redis replica would lack data and report a healthy link. The connections of a
 * slow link take turns of 20 ms. In one queue, a snapshot would stop the heartbeats of another connection, which a real
 * link does not do.
 */
import type { Socket } from "node:net";
import { now } from "../../../../time.ts";
import type { AnswerLosses } from "./answer-losses.ts";
import { type Budget, costOf, keepable, queueBytesMax } from "./budget.ts";
import type { Fate, Journal, Stream, Transfer } from "./journal.ts";
import type { Links, Party, SystemLink } from "./links.ts";
import { copyOf, descriptorOf, hasRefused, reset, writeAtOnce } from "./sockets.ts";

/** The connections of a slow link take turns of this length, so that a large transfer does not stop the others. */
const turnMs = 20;

export interface PipeParts {
  readonly links: Links;
  readonly journal: Journal;
  readonly budget: Budget;
  readonly losses: AnswerLosses;
}

interface Waiting {
  /** What is still to be written. */
  rest: Buffer;
  readonly cost: number;
  readonly dueAt: number;
  readonly transfer: Transfer | null;
  /** A cut has counted it. */
  isCounted: boolean;
}

export class Pipe {
  readonly to: Party;
  link: SystemLink;
  /** The sender has sent at least one byte. */
  isUsed = false;
  /** Its close has been delivered, or its receiver has gone. */
  isDone = false;
  /** The receiver hears nothing more of the sender, not even its close. */
  isSilenced = false;
  readonly #parts: PipeParts;
  readonly #from: Party;
  readonly #stream: Stream | null;
  readonly #onDone: () => void;
  #source: Socket | null = null;
  #sink: Socket | null = null;
  #descriptor = -1;
  readonly #queue: Waiting[] = [];
  #cost = 0;
  #close: { readonly how: "end" | "reset"; readonly dueAt: number } | null = null;
  /** On a slow link: the first bytes of the queue, which have their turn. */
  #turn: { readonly bytes: number; readonly endsAt: number; readonly bandwidth: number } | null = null;
  #timer: NodeJS.Timeout | null = null;
  #isReceiverPaused = false;
  /** The last of the link's closings in which this pipe was counted. */
  #countedIn = 0;

  constructor(parts: PipeParts, from: Party, to: Party, stream: Stream | null, onDone: () => void) {
    this.#parts = parts;
    this.#from = from;
    this.to = to;
    this.#stream = stream;
    this.#onDone = onDone;
    this.link = parts.links.between(from, to);
  }

  /** True while a cut, a clog or a pause of the receiver lets nothing through. */
  get isHeld(): boolean {
    return this.link.isClosed || this.#isReceiverPaused;
  }

  get hasSenderClosed(): boolean {
    return this.#close !== null;
  }

  get waitingBytes(): number {
    return this.#queue.reduce((sum, { rest }) => sum + rest.length, 0);
  }

  /** The fate of bytes that end with the connection. */
  get #loss(): Fate {
    return this.link.isClosed ? "blocked" : "unreachable";
  }

  readFrom(source: Socket): void {
    this.#source = source;
    source.on("end", () => this.close("end"));
    source.on("unread", (bytes: Buffer, size: number) => this.discard(bytes, size, this.#loss));
  }

  writeTo(sink: Socket): void {
    this.#sink = sink;
    this.#descriptor = descriptorOf(sink);
    sink.on("drain", () => this.#pump());
  }

  readonly take = (bytes: Buffer, size: number): void => {
    const { link } = this;
    const sink = this.#sink;
    this.isUsed = true;
    link.counts.sent += 1;
    const isFree = link.isClear && !this.#isReceiverPaused && this.#cost === 0 && !this.isDone;
    // The descriptor of a closed socket may already be that of another file.
    if (!isFree || sink === null || sink.destroyed || sink.readableEnded || sink.writableLength > 0)
      return this.#enqueue(keepable(copyOf(bytes, size)));
    const written = writeAtOnce(this.#descriptor, bytes, size);
    const chunk = copyOf(bytes, size);
    if (written < size && !sink.write(chunk.subarray(written))) this.#source!.pause();
    if (this.#stream !== null) this.#parts.journal.passed(this.#stream, chunk);
  };

  /** Records bytes that will never be delivered. No later ones may follow them. */
  discard(bytes: Buffer, size: number, fate: Fate): void {
    const { journal } = this.#parts;
    if (this.#stream !== null) journal.ended(journal.sent(this.#stream, copyOf(bytes, size), false), fate);
  }

  /** The sender has closed its side. Only the first close counts. */
  close(how: "end" | "reset"): void {
    if (this.isSilenced) return;
    this.#close ??= { how, dueAt: now() + this.link.drawLatencyUs() / 1_000 };
    this.#pump();
  }

  /** The receiver has gone, so what waits is lost, and so is all that follows. */
  abandon(): void {
    for (const { transfer, cost } of this.#queue.splice(0)) {
      this.#parts.journal.ended(transfer, this.#loss);
      this.#charge(-cost);
    }
    this.#finish();
  }

  /** Follows a change of the links, of a node's status, or of the budget. */
  refresh(): void {
    const { links } = this.#parts;
    const link = links.between(this.#from, this.to);
    if (link !== this.link) this.#countedIn = 0;
    this.link = link;
    this.#isReceiverPaused = links.statusOf(this.to) === "paused";
    if (link.isClosed || link.settings.bandwidth !== this.#turn?.bandwidth) this.#turn = null;
    if (link.isClosed) for (const waiting of this.#queue) this.#countHeld(waiting);
    this.#pump();
  }

  /** Counts this connection as one that the present cut holds. Returns false when it has been counted. */
  countAsHeld(): boolean {
    const { link } = this;
    if (this.#countedIn === link.closings) return false;
    this.#countedIn = link.closings;
    return true;
  }

  #enqueue(chunk: Buffer): void {
    const { link } = this;
    const transfer = this.#stream && this.#parts.journal.sent(this.#stream, chunk, this.isHeld);
    const dueAt = now() + link.drawLatencyUs() / 1_000;
    const waiting = { rest: chunk, cost: costOf(chunk), dueAt, transfer, isCounted: false };
    this.#queue.push(waiting);
    this.#charge(waiting.cost);
    if (this.isDone) return this.abandon();
    if (link.isClosed) this.#countHeld(waiting);
    else if (!link.isClear) link.counts.delayed += 1;
    this.#pump();
  }

  #countHeld(waiting: Waiting): void {
    if (waiting.isCounted) return;
    waiting.isCounted = true;
    this.link.counts.blocked += 1;
    this.countAsHeld();
  }

  #pump(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    const sink = this.#sink;
    if (sink === null) return this.#throttle();
    while (!this.isDone && !this.isHeld && !sink.destroyed && !sink.writableNeedDrain) {
      const [first] = this.#queue;
      const next = first ?? this.#close;
      if (next === null) break;
      // A latency that has been taken away holds nothing back.
      if (this.link.settings.latency !== null && this.#waitsUntil(next.dueAt)) break;
      if (first === undefined) this.#deliverClose(sink);
      else if (!this.#deliver(first, sink)) break;
    }
    this.#throttle();
  }

  /** Returns false when the bytes wait for the end of their turn, or were refused. */
  #deliver(first: Waiting, sink: Socket): boolean {
    const { bandwidth } = this.link.settings;
    if (bandwidth && this.#turn === null) {
      const bytes = Math.min(first.rest.length, Math.ceil((bandwidth * turnMs) / 1_000));
      this.#turn = { bytes, bandwidth, endsAt: this.link.occupy(bytes, Math.min(now(), first.dueAt)) };
    }
    if (this.#turn !== null && this.#waitsUntil(this.#turn.endsAt)) return false;
    const bytes = this.#turn?.bytes ?? first.rest.length;
    this.#turn = null;
    sink.write(first.rest.subarray(0, bytes));
    if (hasRefused(sink)) return false;
    first.rest = first.rest.subarray(bytes);
    if (first.rest.length > 0) return true;
    this.#queue.shift();
    this.#charge(-first.cost);
    this.#parts.journal.ended(first.transfer, "delivered");
    return true;
  }

  #deliverClose(sink: Socket): void {
    if (this.#close!.how === "end") sink.end();
    else reset(sink);
    this.#finish();
  }

  #waitsUntil(at: number): boolean {
    const ms = at - now();
    if (ms > 0) this.#timer = setTimeout(() => this.#pump(), Math.ceil(ms));
    return ms > 0;
  }

  /** When the whole budget is used, only pipes that can deliver read on. So a cut never stops the other links. */
  #throttle(): void {
    const hasRoom = this.#parts.budget.isFull ? this.#cost === 0 && !this.isHeld : this.#cost < queueBytesMax;
    const mayRead = this.isDone || (hasRoom && this.#sink?.writableNeedDrain !== true);
    if (mayRead) this.#source?.resume();
    else this.#source?.pause();
  }

  #charge(bytes: number): void {
    this.#cost += bytes;
    this.#parts.budget.add(bytes);
  }

  #finish(): void {
    if (this.isDone) return;
    this.isDone = true;
    this.#pump();
    this.#onDone();
  }
}
