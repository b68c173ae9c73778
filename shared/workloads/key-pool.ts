/** The keys that workloads draw. */
import type { Draw } from "../draw.ts";
import type { GeneratorOptions } from "./types.ts";

export const keyDefaults = { keyCount: 10, maxTxnLength: 4, maxWritesPerKey: 16 } as const;

/**
 * The keys in use. The values written to a key are 1, 2, 3 and so on, so a checker can tell which write a read has
 * seen. After `maxWritesPerKey` writes a new key takes its place, which keeps lists and logs short.
 * Each key is drawn half as often as the one before it, so requests conflict even at a low rate.
 */
export class KeyPool {
  readonly #slots: { key: number; writes: number }[];
  readonly #writesMax: number;
  readonly #draw: Draw;
  #nextKey: number;

  constructor({ draw, ...settings }: GeneratorOptions) {
    const count = settings.keyCount ?? keyDefaults.keyCount;
    this.#slots = Array.from({ length: count }, (_, key) => ({ key, writes: 0 }));
    this.#writesMax = settings.maxWritesPerKey ?? keyDefaults.maxWritesPerKey;
    this.#draw = draw;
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
    while (this.#draw.chance(0.5)) at += 1;
    return this.#slots[at % this.#slots.length]!;
  }
}

/** A new key of the same form: a number, or a text with the same prefix, since a prefix may choose the consistency. */
export const keyBeside = (key: string, unused: number): string | number =>
  /^\d+$/.test(key) ? unused : `${key}-${unused}`;
