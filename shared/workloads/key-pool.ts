/** Random choices that the workloads share. */
import type { Random } from "../random.ts";

/** A whole number from 0 to `count` - 1. */
export const below = (random: Random, count: number): number => Math.floor(random() * count);

export const keyCountDefault = 10;

/**
 * The keys in use. The values written to a key are 1, 2, 3 and so on, so a checker can tell which write a read has
 * seen. After `writesMax` writes a new key takes its place, which keeps lists and logs short.
 * Each key is drawn half as often as the one before it, so requests conflict even at a low rate.
 */
export class KeyPool {
  readonly #slots: { key: number; writes: number }[];
  readonly #writesMax: number;
  readonly #random: Random;
  #nextKey: number;

  constructor(count: number, writesMax: number, random: Random) {
    this.#slots = Array.from({ length: count }, (_, key) => ({ key, writes: 0 }));
    this.#writesMax = writesMax;
    this.#random = random;
    this.#nextKey = count;
  }

  drawKey(): number {
    return this.#drawSlot().key;
  }

  drawWrite(): readonly [key: number, value: number] {
    const slot = this.#drawSlot();
    if (slot.writes === this.#writesMax) {
      slot.key = this.#nextKey++;
      slot.writes = 0;
    }
    return [slot.key, ++slot.writes];
  }

  #drawSlot(): { key: number; writes: number } {
    let at = 0;
    while (this.#random() < 0.5) at += 1;
    return this.#slots[at % this.#slots.length]!;
  }
}
