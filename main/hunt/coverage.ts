/**
 * The seeds of a range that have been run, kept by shard as intervals. So it can tell which seeds a batch adds and
 * which are missing, even in a range of billions.
 */
import { firstSeedOf, type Shard, shardOf } from "./seeds.ts";

/** First and last seed, and those of the same shard between them. */
export type Span = readonly [first: number, last: number];

export class Coverage {
  readonly #of: number;
  /** By shard, in ascending order. No two spans overlap or touch. */
  readonly #spans = new Map<number, Span[]>();

  constructor(of: number) {
    this.#of = of;
  }

  countOf(spans: readonly Span[]): number {
    return spans.reduce((sum, [first, last]) => sum + (last - first) / this.#of + 1, 0);
  }

  /** Adds every `step`th seed from `first` to `last`, and returns the new ones. `step` divides the number of shards. */
  add(first: number, last: number, step: number): Span[] {
    const added: Span[] = [];
    for (let seed = first; seed <= last && seed - first < this.#of; seed += step) {
      const span = this.#upTo(seed, last);
      added.push(...this.#outside(span));
      this.#insert(span);
    }
    return added;
  }

  missing(shard: Shard, from: number, to: number): Span[] {
    const first = firstSeedOf(shard, from);
    return first > to ? [] : this.#outside(this.#upTo(first, to));
  }

  #upTo(first: number, limit: number): Span {
    return [first, limit - ((limit - first) % this.#of)];
  }

  /** The parts of a span that have not been run. */
  #outside([first, last]: Span): Span[] {
    const parts: Span[] = [];
    let next = first;
    for (const [begin, end] of this.#spans.get(shardOf(first, this.#of)) ?? []) {
      if (begin > last) break;
      if (begin > next) parts.push([next, begin - this.#of]);
      next = Math.max(next, end + this.#of);
    }
    return next <= last ? [...parts, [next, last]] : parts;
  }

  #insert([first, last]: Span): void {
    const shard = shardOf(first, this.#of);
    const spans = this.#spans.get(shard) ?? [];
    const before = spans.filter(([, end]) => end + this.#of < first);
    const after = spans.filter(([begin]) => begin - this.#of > last);
    const touched = spans.slice(before.length, spans.length - after.length);
    const joined: Span = [
      Math.min(first, touched[0]?.[0] ?? first),
      Math.max(last, touched.at(-1)?.[1] ?? last),
    ];
    this.#spans.set(shard, [...before, joined, ...after]);
  }
}
