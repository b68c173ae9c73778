/**
 * Messages as one flat list of numbers and texts.
 *
 * Names (of nodes, members and operations) come again in every message. So each is sent once on a connection, and then
 * as its number. Writer and reader count alike, so every list that was written must be read, in order.
 */
import type { VectorClock } from "../../../../shared/clock/vector-clock.ts";
import { FrameError } from "../frames.ts";

export type Item = string | number | null;

/** Clients can make up the names in a context. Names beyond this number are sent as text each time. */
const namesMax = 1_000;
/** With this many items and one more message, a list fits into a frame even if JSON escapes every letter. */
const itemsMax = 1_024;

export class ItemWriter {
  items: Item[] = [];
  readonly #numbers = new Map<string, number>();

  /** True when the list must be sent before more is added. */
  get isFull(): boolean {
    return this.items.length >= itemsMax;
  }

  /** Returns the list, and begins a new one. */
  take(): Item[] {
    const { items } = this;
    this.items = [];
    return items;
  }

  name(name: string): void {
    const number = this.#numbers.get(name);
    this.items.push(number ?? name);
    if (number === undefined && this.#numbers.size < namesMax) this.#numbers.set(name, this.#numbers.size);
  }

  clock(clock: VectorClock): void {
    for (const node in clock) {
      this.name(node);
      this.items.push(clock[node]!);
    }
    this.endList();
  }

  endList(): void {
    this.items.push(null);
  }
}

/** Throws FrameError when an item is missing or has another type. */
export class ItemReader {
  #items: readonly unknown[] = [];
  #at = 0;
  readonly #names: string[] = [];

  begin(items: readonly unknown[]): void {
    this.#items = items;
    this.#at = 0;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#items.length;
  }

  number(): number {
    const item = this.#items[this.#at++];
    return typeof item === "number" ? item : this.refuse();
  }

  text(): string {
    const item = this.#items[this.#at++];
    return typeof item === "string" ? item : this.refuse();
  }

  name(): string {
    if (typeof this.#items[this.#at] === "number") return this.#names[this.number()] ?? this.refuse();
    // The engine has one copy of each property name, and compares those by address.
    const [name] = Object.keys({ [this.text()]: 0 }) as [string];
    if (this.#names.length < namesMax) this.#names.push(name);
    return name;
  }

  clock(): VectorClock {
    const clock: Record<string, number> = {};
    while (this.listGoesOn()) clock[this.name()] = this.number();
    return clock;
  }

  listGoesOn(): boolean {
    if (this.#items[this.#at] !== null) return true;
    this.#at += 1;
    return false;
  }

  refuse(): never {
    throw new FrameError("malformed", `A compact message is malformed at item ${this.#at}.`);
  }
}
