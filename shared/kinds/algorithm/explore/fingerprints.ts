/**
 * Fingerprints: 64 bits that stand for a state. They depend only on its content, so all threads agree on them.
 *
 * Each state of a node and each message has 64 bits, and a fingerprint is their sum (Zobrist 1970). So the order of
 * messages counts only where it is mixed in. Of all renamings, those with the least sum of the nodes' states are
 * taken, and of these the one with the least sum of all.
 */
import { mix } from "../search/mix.ts";
import type { Model, State } from "../search/model.ts";
import { type Input, type Local, writtenLocal } from "../search/reactions.ts";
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
  readonly #counts: Int32Array;

  constructor(model: Model, symmetry: Symmetry) {
    this.#model = model;
    this.#symmetry = symmetry;
    this.#sums = new Int32Array(2 * symmetry.size);
    this.#counts = new Int32Array(model.rules.nodes.length ** 2);
  }

  /** Sets `low` and `high`. Throws Refuted. */
  take({ state, timeouts, crashes }: Point): void {
    const { locals, acts, clock, hasBegun } = state;
    const { traitors } = this.#model.rules;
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
    this.#mix(2 * timeouts + Number(traitors > 0 && hasBegun));
    this.#mix(crashes);
    for (const count of acts) this.#mix(count);
    if (clock !== null) for (const us of [clock.nowUs, ...clock.dueUs]) this.#mix(mixTime(0, us));
  }

  /** A number for a node's state that no renaming changes. */
  rankOf(local: Local): number {
    return (this.#ranks[local.id] ??= Math.min(...this.#ofLocal(local)) >> 2);
  }

  #mix(value: number): void {
    this.low = mix(this.low ^ value, this.high);
    this.high = mix(this.high, this.low);
  }

  /** Adds the messages to the sums at this index, and keeps the result if it is the least so far. */
  #tryRenaming({ locals, messages, clock }: State, at: number): void {
    const counts = this.#counts;
    const isFifo = this.#model.rules.links === "fifo";
    let low = this.#sums[at]!;
    let high = this.#sums[at + 1]!;
    for (let link = 0; link < counts.length; link++) counts[link] = 0;
    for (let index = 0; index < messages.length; index++) {
      const message = messages[index]!;
      const { from, node } = message;
      const own = this.#inputs[message.id] ?? this.#ofInput(message);
      const position = isFifo || from === node ? counts[from * locals.length + node]!++ : 0;
      const place = clock === null ? position : mixTime(position, clock.sentUs[index]!);
      low = (low + (place === 0 ? own[at]! : mix(own[at]!, place))) | 0;
      high = (high + (place === 0 ? own[at + 1]! : mix(own[at + 1]!, place))) | 0;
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
