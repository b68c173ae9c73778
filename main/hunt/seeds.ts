/**
 * Hands out the seeds that are still to be run, a few neighbours at a time. Only finished seeds are remembered, as
 * intervals, so even a range of billions costs nothing.
 */

/** Takes the `index`th (from 1) of every `of` neighbouring seeds. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

export const shardsMax = 1_000_000;

/** The index of the shard that takes this seed. */
export const shardOf = (seed: number, of: number): number => (seed % of) + 1;

/** The shard's first seed from `from` on. */
export const firstSeedOf = ({ index, of }: Shard, from: number): number =>
  from + ((index - shardOf(from, of) + of) % of);

export interface SeedRange {
  readonly from: number;
  readonly to: number;
  readonly shard: Shard;
}

/** Parses "1..10000" or "7"; null for anything else. */
export function parseSeeds(text: string): { readonly from: number; readonly to: number } | null {
  const match = /^(\d+)(?:\.\.(\d+))?$/.exec(text.trim());
  if (match === null) return null;
  const from = Number(match[1]);
  const to = Number(match[2] ?? match[1]);
  return Number.isSafeInteger(from) && Number.isSafeInteger(to) && from <= to ? { from, to } : null;
}

/** Parses "2/8"; null when it is not a shard. */
export function parseShard(text: string): Shard | null {
  const match = /^(\d+)\/(\d+)$/.exec(text.trim());
  if (match === null) return null;
  const [index, of] = [Number(match[1]), Number(match[2])];
  return of >= 1 && of <= shardsMax && index >= 1 && index <= of ? { index, of } : null;
}

export class SeedQueue {
  readonly total: number;
  readonly #range: SeedRange;
  /** Finished seeds, as intervals in order. */
  readonly #done: readonly (readonly [number, number])[];
  #next: number;

  constructor(range: SeedRange, done: readonly { readonly first: number; readonly last: number }[] = []) {
    this.#range = range;
    this.#done = joined(done, range.shard.of);
    const { from, to, shard } = range;
    this.#next = firstSeedOf(shard, from);
    this.total = this.#next > to ? 0 : Math.floor((to - this.#next) / shard.of) + 1;
  }

  /** The next seeds up to `to`, at most `count`, neighbours in the shard. Empty when all are handed out. */
  take(count: number, to = this.#range.to): number[] {
    const { shard } = this.#range;
    const seeds: number[] = [];
    while (seeds.length < count && this.#next <= to) {
      const seed = this.#next;
      const skip = this.#done.find(([first, last]) => first <= seed && seed <= last);
      if (skip !== undefined) {
        if (seeds.length > 0) break;
        this.#next = skip[1] + shard.of - ((skip[1] - seed) % shard.of);
        continue;
      }
      seeds.push(seed);
      this.#next += shard.of;
    }
    return seeds;
  }
}

/** Joins neighbouring intervals: a hunt of several days has millions of batches, but few gaps. */
function joined(done: readonly { readonly first: number; readonly last: number }[], of: number) {
  const intervals: [number, number][] = [];
  for (const { first, last } of done.toSorted((a, b) => a.first - b.first)) {
    const previous = intervals.at(-1);
    if (previous && first <= previous[1] + of) previous[1] = Math.max(previous[1], last);
    else intervals.push([first, last]);
  }
  return intervals;
}
