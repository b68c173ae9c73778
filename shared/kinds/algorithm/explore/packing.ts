/**
 * States as bytes, for the frontier. A packed state lists the numbers of its parts: the states of nodes, and the messages.
 *
 * Each thread numbers the parts that it packs, and is their **author**. A thread that unpacks another's states first
 * gets that author's parts in writing.
 */
import type { Model } from "../search/model.ts";
import { type Input, type Local, writtenLocal, type WrittenLocal } from "../search/reactions.ts";
import type { Point } from "./point.ts";
import type { Fact } from "./stale.ts";

export type Part = WrittenLocal | Input;

/** Whole numbers from 0 to 2^53, in seven bits a byte. */
export class ByteList {
  bytes = new Uint8Array(1_024);
  length = 0;

  push(value: number): void {
    this.#reserve(8);
    const { bytes } = this;
    let { length } = this;
    for (; value >= 128; value = value < 2 ** 31 ? value >> 7 : Math.floor(value / 128))
      bytes[length++] = 128 | (value & 127);
    bytes[length] = value;
    this.length = length + 1;
  }

  append(source: Uint8Array, from: number, to: number): void {
    this.#reserve(to - from);
    const { bytes, length } = this;
    for (let at = from; at < to; at++) bytes[length + at - from] = source[at]!;
    this.length += to - from;
  }

  /** Returns the bytes, and begins again. */
  take(): Uint8Array {
    const taken = this.bytes.slice(0, this.length);
    this.length = 0;
    return taken;
  }

  #reserve(count: number): void {
    if (this.length + count <= this.bytes.length) return;
    const larger = new Uint8Array(2 * (this.length + count));
    larger.set(this.bytes);
    this.bytes = larger;
  }
}

class ByteReader {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get isDone(): boolean {
    return this.#at >= this.#bytes.length;
  }

  next(): number {
    let value = 0;
    for (let unit = 1; ; unit *= 128) {
      const byte = this.#bytes[this.#at++]!;
      value += (byte & 127) * unit;
      if (byte < 128) return value;
    }
  }
}

export class Packing {
  readonly #model: Model;
  readonly #self: number;
  /** By author and number. Another's part stays in writing until it is needed. */
  readonly #parts: (Local | Part)[][] = [];
  readonly #isRead: boolean[][] = [];
  /** The numbers of the own parts, by id. */
  readonly #locals: (number | undefined)[] = [];
  readonly #inputs: (number | undefined)[] = [];
  #told = 0;

  constructor(model: Model, self: number) {
    this.#model = model;
    this.#self = self;
    this.#parts[self] = [];
  }

  /** The own parts that are new since the last call. */
  news(): Part[] {
    const parts = this.#parts[this.#self]!.slice(this.#told);
    this.#told += parts.length;
    return parts.map((part) => ("seen" in part ? writtenLocal(part) : part));
  }

  learn(author: number, parts: readonly Part[]): void {
    const known = (this.#parts[author] ??= []);
    const isRead = (this.#isRead[author] ??= []);
    for (const part of parts) {
      known.push(part);
      isRead.push(false);
    }
  }

  pack({ state, timeouts, crashes, asleep, mover }: Point, list: ByteList): void {
    const { locals, messages, acts, hasBegun, clock } = state;
    list.push(2 * timeouts + Number(hasBegun));
    list.push(crashes);
    list.push(asleep);
    list.push(mover);
    for (const local of locals) list.push(this.#numberOf(local, this.#locals));
    list.push(messages.length);
    for (const message of messages) list.push(this.#numberOf(message, this.#inputs));
    for (const count of acts) list.push(count);
    if (clock === null) return;
    for (const us of [clock.nowUs, ...clock.sentUs, ...clock.dueUs])
      list.push(us === Infinity ? 0 : Math.min(us + 1, Number.MAX_SAFE_INTEGER));
  }

  /** Ends when `visit` returns false. */
  unpack(author: number, bytes: Uint8Array, visit: (point: Point) => boolean): void {
    const { first } = this.#model;
    const reader = new ByteReader(bytes);
    const number = () => reader.next();
    const time = () => (number() || Infinity) - 1;
    while (!reader.isDone) {
      const [begun, crashes, asleep, mover] = [number(), number(), number(), number()];
      const locals = first.locals.map(() => this.#part(author, number()) as Local);
      const messages: Input[] = [];
      for (let left = number(); left > 0; left--) messages.push(this.#part(author, number()) as Input);
      const acts = first.acts.map(number);
      const clock = first.clock && {
        nowUs: time(),
        sentUs: messages.map(time),
        dueUs: first.clock.dueUs.map(time),
      };
      const state = { locals, messages, acts, hasBegun: begun % 2 === 1, clock, last: null };
      if (!visit({ state, timeouts: begun >>> 1, crashes, asleep, mover })) return;
    }
  }

  packFacts(facts: readonly Fact[]): Uint8Array {
    const list = new ByteList();
    for (const part of facts.flat())
      list.push(this.#numberOf(part, "kind" in part ? this.#inputs : this.#locals));
    return list.take();
  }

  *unpackFacts(author: number, bytes: Uint8Array): Generator<Fact> {
    for (const reader = new ByteReader(bytes); !reader.isDone;)
      yield [this.#part(author, reader.next()), this.#part(author, reader.next())] as Fact;
  }

  #numberOf(part: Local | Input, numbers: (number | undefined)[]): number {
    return (numbers[part.id] ??= this.#parts[this.#self]!.push(part) - 1);
  }

  #part(author: number, at: number): Local | Part {
    const parts = this.#parts[author]!;
    if (author === this.#self || this.#isRead[author]![at]!) return parts[at]!;
    const { reactions } = this.#model;
    const part = parts[at] as Part;
    this.#isRead[author]![at] = true;
    return (parts[at] =
      "kind" in part
        ? reactions.input(part.kind, part.node, part.name, part.from, part.value)
        : reactions.read(part));
  }
}
