/**
 * Follows the total size of rows that are put, replaced and deleted, without keeping them. It works when the heap is
 * nearly full: its hash table lies outside, and knows a row by 52 bits of a hash of its name.
 */
import type { Mutation } from "../../../shared/node/tables/types.ts";

export class RowSizes {
  /** The highest total so far. */
  peak = 0;
  readonly #bytesOf: (row: Mutation) => number;
  #total = 0;
  #count = 0;
  /** Pairs of a hash and a size, with linear probing. The hash 0 marks a free pair. */
  #pairs = new Float64Array(1_024);

  constructor(bytesOf: (row: Mutation) => number) {
    this.#bytesOf = bytesOf;
  }

  apply(mutation: Mutation): void {
    const hash = hashOf(`${mutation.module}\0${mutation.table}\0${mutation.key}`);
    const bytes = this.#bytesOf(mutation);
    const at = this.#placeOf(hash);
    if (this.#pairs[at] === 0) this.#count += 1;
    this.#total += bytes - this.#pairs[at + 1]!;
    this.peak = Math.max(this.peak, this.#total);
    this.#pairs[at] = hash;
    this.#pairs[at + 1] = bytes;
    if (4 * this.#count > this.#pairs.length) this.#grow();
  }

  #placeOf(hash: number): number {
    const pairs = this.#pairs;
    let at = (2 * hash) % pairs.length;
    while (pairs[at] !== 0 && pairs[at] !== hash) at = (at + 2) % pairs.length;
    return at;
  }

  #grow(): void {
    const old = this.#pairs;
    this.#pairs = new Float64Array(2 * old.length);
    for (let at = 0; at < old.length; at += 2)
      if (old[at] !== 0) this.#pairs.set(old.subarray(at, at + 2), this.#placeOf(old[at]!));
  }
}

/** Two hashes in the manner of FNV-1a, joined. Never 0. */
function hashOf(name: string): number {
  let low = 0x811c9dc5;
  let high = 0;
  for (let at = 0; at < name.length; at++) {
    low = Math.imul(low ^ name.charCodeAt(at), 0x01000193);
    high = Math.imul(high ^ (high >>> 15) ^ name.charCodeAt(at), 0x5bd1e995);
  }
  return (high >>> 12) * 2 ** 32 + (low >>> 0) + 1;
}
