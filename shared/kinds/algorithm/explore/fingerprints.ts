/**
 * Fingerprints: 64 bits that stand for a state. They depend only on its content, so all threads agree on them.
 *
 * Each state of a node and each message has 64 bits, and a fingerprint is their sum (Zobrist 1970). So the order of
 * messages counts only where it is mixed in. Of all renamings, those with the least sum of the nodes' states are
 * taken, and of these the one with the least sum of all.
 *
 * A step changes only a few terms of the sum. So a successor's fingerprint can often be predicted from its parent's,
 * and a successor that is known need not be built.
 */
import { mix } from "../search/mix.ts";
import { isUp, type Model, type State } from "../search/model.ts";
import { type Input, type Local, type Reaction, writtenLocal } from "../search/reactions.ts";
import type { Point } from "./point.ts";
import type { Symmetry } from "./symmetry.ts";

export type Fingerprint = readonly [low: number, high: number];

/** Two numbers for each renaming. A small typed array takes more memory, and more time to make and to read. */
type Halves = readonly number[];

function hashOf(value: unknown): Fingerprint {
  const text = JSON.stringify(value);
  let [low, high] = [1, 2];
  for (let at = 0; at < text.length; at++) {
    low = mix(low, text.charCodeAt(at));
    high = mix(high ^ text.charCodeAt(at), low);
  }
  return [mix(low, high), high];
}

/** A time may have more than 32 bits. Infinity gives a value of its own. */
const mixTime = (hash: number, us: number): number =>
  us === Infinity ? mix(hash, -1) : mix(mix(hash, us | 0), Math.floor(us / 2 ** 32));

/** The term of a message, from one half of its hash and its place on its link. */
const placed = (half: number, place: number): number => (place === 0 ? half : mix(half, place));

/** 64 bits for what the properties see. They are valid in one thread only. */
export function seenIn({ locals }: State): { readonly low: number; readonly high: number } {
  let low = 1;
  let high = 2;
  for (const { seen } of locals) {
    low = mix(low ^ seen.id, high);
    high = mix(high, low);
  }
  return { low, high };
}

export class Fingerprints {
  /** The halves of the last fingerprint. They are fields, because a pair for each would be the main cost. */
  low = 0;
  high = 0;
  readonly #model: Model;
  readonly #symmetry: Symmetry;
  /** By id. */
  readonly #locals: (Halves | undefined)[] = [];
  readonly #inputs: (Halves | undefined)[] = [];
  readonly #ranks: (number | undefined)[] = [];
  readonly #hashes = new Map<Local | Input, Fingerprint>();
  readonly #sums: Int32Array;
  /** For each link, how many of its messages have been added. */
  #counts: Int32Array;
  readonly #isFifo: boolean;
  /** A renaming, time and stale messages can each change any term. */
  readonly #canPredict: boolean;
  /** The sums and counts of the last parent. */
  readonly #parent: { low: number; high: number; counts: Int32Array };

  constructor(model: Model, symmetry: Symmetry) {
    this.#model = model;
    this.#symmetry = symmetry;
    this.#sums = new Int32Array(2 * symmetry.size);
    this.#counts = new Int32Array(model.rules.nodes.length ** 2);
    this.#parent = { low: 0, high: 0, counts: this.#counts.slice() };
    this.#isFifo = model.rules.links === "fifo";
    this.#canPredict = symmetry.size === 1 && !model.detail.hasTime && model.rules.links !== "lossy";
  }

  /** Sets `low` and `high`. Throws Refuted. */
  take(point: Point): void {
    this.#sum(point.state);
    this.#finish(point);
  }

  /** The same for a point whose successors are predicted next. */
  takeParent(point: Point): void {
    const parent = this.#parent;
    const spare = parent.counts;
    this.#sum(point.state);
    parent.low = this.low;
    parent.high = this.high;
    parent.counts = this.#counts;
    this.#counts = spare;
    this.#finish(point);
  }

  /**
   * Sets `low` and `high` as `take` would after a message, timer or action in the last parent, which uses so many
   * `timeouts`. False when the state must be built for that, or a link would have more than `waiting` messages.
   */
  predict(parent: Point, input: Input, reaction: Reaction, timeouts: number, waiting: number): boolean {
    if (!this.#canPredict) return false;
    const { state } = parent;
    const { traitors, actions } = this.#model.rules;
    const before = this.#ofLocal(state.locals[input.node]!);
    const after = this.#ofLocal(reaction.next);
    this.low = (this.#parent.low - before[0]! + after[0]!) | 0;
    this.high = (this.#parent.high - before[1]! + after[1]!) | 0;
    if (input.kind === "message") this.#deliver(state, input);
    if (!this.#send(state, input, reaction.sends, waiting)) return false;
    this.#mix(2 * (parent.timeouts + timeouts) + (traitors > 0 ? 1 : 0));
    this.#mix(parent.crashes);
    for (let at = 0; at < actions.length; at++)
      this.#mix(state.acts[at]! + (input.kind === "action" && input.name === actions[at]!.name ? 1 : 0));
    return true;
  }

  /** A number for a node's state that no renaming changes. */
  rankOf(local: Local): number {
    return (this.#ranks[local.id] ??= Math.min(...this.#ofLocal(local)) >> 2);
  }

  /** Takes the message out of the sums. Those behind it move up. */
  #deliver({ locals, messages }: State, message: Input): void {
    const { from, node } = message;
    this.#addTerm(message, 0, -1);
    if (this.#parent.counts[from * locals.length + node] === 1) return;
    let position = -1;
    for (const other of messages) {
      if (other.from !== from || other.node !== node || ++position === 0) continue;
      this.#addTerm(other, position, -1);
      this.#addTerm(other, position - 1, 1);
    }
  }

  /** Adds the sends to the sums. False when a link is full, or a receiver is down. */
  #send(state: State, input: Input, sends: readonly Input[], waiting: number): boolean {
    for (let at = 0; at < sends.length; at++) {
      const { from, node } = sends[at]!;
      let position = this.#parent.counts[from * state.locals.length + node]!;
      if (input.from === from && input.node === node) position -= 1;
      for (let earlier = 0; earlier < at; earlier++) if (sends[earlier]!.node === node) position += 1;
      if (position >= waiting || !isUp(state, node)) return false;
      this.#addTerm(sends[at]!, position, 1);
    }
    return true;
  }

  #addTerm(message: Input, position: number, sign: 1 | -1): void {
    const own = this.#inputs[message.id] ?? this.#ofInput(message);
    const place = this.#keepsOrder(message) ? position : 0;
    this.low = (this.low + Math.imul(sign, placed(own[0]!, place))) | 0;
    this.high = (this.high + Math.imul(sign, placed(own[1]!, place))) | 0;
  }

  #keepsOrder({ from, node }: Input): boolean {
    return this.#isFifo || from === node;
  }

  /** Sets `low` and `high` to the least sums of the nodes' states and the messages. */
  #sum(state: State): void {
    const { locals } = state;
    const sums = this.#sums;
    let least = 0x7fffffff;
    for (let at = 0; at < sums.length; at += 2) {
      let low = 0;
      let high = 0;
      for (let node = 0; node < locals.length; node++) {
        const own = this.#ofLocal(locals[node]!);
        low = (low + own[at]!) | 0;
        high = (high + own[at + 1]!) | 0;
      }
      sums[at] = low;
      sums[at + 1] = high;
      if (low < least) least = low;
    }
    this.low = this.high = 0x7fffffff;
    for (let at = 0; at < sums.length; at += 2) if (sums[at] === least) this.#tryRenaming(state, at);
  }

  /** Mixes the counts and the times into the sums. */
  #finish({ state, timeouts, crashes }: Point): void {
    const { acts, clock, hasBegun } = state;
    this.#mix(2 * timeouts + (this.#model.rules.traitors > 0 && hasBegun ? 1 : 0));
    this.#mix(crashes);
    for (const count of acts) this.#mix(count);
    if (clock !== null) for (const us of [clock.nowUs, ...clock.dueUs]) this.#mix(mixTime(0, us));
  }

  #mix(value: number): void {
    this.low = mix(this.low ^ value, this.high);
    this.high = mix(this.high, this.low);
  }

  /** Adds the messages to the sums at this index, and keeps the result if it is the least so far. */
  #tryRenaming({ locals, messages, clock }: State, at: number): void {
    const counts = this.#counts;
    let low = this.#sums[at]!;
    let high = this.#sums[at + 1]!;
    for (let link = 0; link < counts.length; link++) counts[link] = 0;
    for (let index = 0; index < messages.length; index++) {
      const message = messages[index]!;
      const { from, node } = message;
      const own = this.#inputs[message.id] ?? this.#ofInput(message);
      const ahead = counts[from * locals.length + node]!++;
      const position = this.#keepsOrder(message) ? ahead : 0;
      const place = clock === null ? position : mixTime(position, clock.sentUs[index]!);
      low = (low + placed(own[at]!, place)) | 0;
      high = (high + placed(own[at + 1]!, place)) | 0;
    }
    if (low > this.low || (low === this.low && high >= this.high)) return;
    this.low = low;
    this.high = high;
  }

  #ofLocal(local: Local): Halves {
    return this.#locals[local.id] ?? this.#hashLocal(local);
  }

  #hashLocal(local: Local): Halves {
    return (this.#locals[local.id] = this.#symmetry
      .ofLocal(local)
      .flatMap((image) => this.#hashOf(image, writtenLocal(image))));
  }

  #ofInput(input: Input): Halves {
    return (this.#inputs[input.id] = this.#symmetry
      .ofInput(input)
      .flatMap((image) => this.#hashOf(image, { ...image, id: 0 })));
  }

  #hashOf(item: Local | Input, content: object): Fingerprint {
    if (!this.#hashes.has(item)) this.#hashes.set(item, hashOf(content));
    return this.#hashes.get(item)!;
  }
}
