/**
 * Independent random sources by name, all from one seed.
 *
 * With a single source, every draw would shift all later ones: after one more message, every disk and every core would
 * get other random numbers. With a source for each name, a change in one place leaves the others as they were. So two
 * runs can be compared, and a failing run can be reduced.
 */
import { createRandom } from "../random.ts";

export class Streams {
  readonly #low: number;
  readonly #high: number;

  /** `seed`: a whole number from 0 to 2^53 − 1. Throws a RangeError for any other. */
  constructor(seed: number, offset = 0) {
    if (!Number.isSafeInteger(seed) || seed < 0) {
      throw new RangeError(`A seed is a whole number from 0 to 2^53 - 1, not ${seed}.`);
    }
    const random = createRandom((seed + offset) % 2 ** 53);
    this.#low = Math.floor(random() * 2 ** 32);
    this.#high = Math.floor(random() * 2 ** 21);
  }

  /** Returns random numbers in [0, 1). The sequence is the same for the same seed and name. */
  open(name: string): () => number {
    return createRandom(this.seedOf(name));
  }

  /** A seed from 0 to 2^53 − 1, for code that has its own random source. */
  seedOf(name: string): number {
    const hash = fnv1a(name);
    const low = (this.#low ^ hash) >>> 0;
    const high = (this.#high ^ fnv1a(`${hash}${name}`)) & 0x1f_ffff;
    return high * 2 ** 32 + low;
  }
}

/** A 32-bit hash. Source: Fowler, Noll, Vo, "FNV hash" (FNV-1a), here over UTF-16 units. */
function fnv1a(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
