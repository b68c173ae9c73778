/**
 * The configurations that a search has left without success: the state, and which operations are done. If the search reaches a
 * configuration again through another order of the same operations, it does not have to search there a second time
 * (Lowe 2017, "Testing for linearizability").
 *
 * The done operations are stored compactly: the number of returns that have been passed (`frontier`), and one bit for
 * each operation still under way. So an entry grows with the number of clients, not with the length of the history.
 *
 * Memory is bounded: when the table is full, new configurations are not stored. The search then repeats work, but its
 * answer stays correct.
 */
import { lost } from "../models/model.ts";

/** Size limit of the entries in 4-byte words: 64 MB. */
const entryWordsMax = 1 << 24;
/** Limit for the characters of all stored states together. A character takes at most two bytes. */
const stateCharactersMax = 1 << 26;
const stateOverhead = 48;
const entriesAtFirst = 32;

export class Configurations {
  readonly #stride: number;
  readonly #bitWords: number;
  #entries: Int32Array;
  /** Hash table with open addressing. A slot holds the entry number + 1, and 0 is a free slot. */
  #table = new Int32Array(2 * entriesAtFirst);
  #count = 0;
  readonly #stateIds = new Map<string, number>([[lost, 0]]);
  #characters = 0;

  constructor(bitWords: number) {
    this.#bitWords = bitWords;
    this.#stride = bitWords + 2;
    this.#entries = new Int32Array(entriesAtFirst * this.#stride);
  }

  has(state: string, frontier: number, bits: Int32Array): boolean {
    const id = this.#stateIds.get(state);
    return id !== undefined && this.#table[this.#slotOf(id, frontier, bits)] !== 0;
  }

  /** Stores a new configuration, if there is room. */
  add(state: string, frontier: number, bits: Int32Array): void {
    const id = this.#stateId(state);
    if (id < 0 || (this.#count + 1) * this.#stride > entryWordsMax) return;
    const at = this.#slotOf(id, frontier, bits);
    this.#append(id, frontier, bits);
    this.#table[at] = this.#count;
    if (this.#count * 2 > this.#table.length) this.#growTable();
  }

  /** The slot of the table that holds the configuration, or the free one where it belongs. */
  #slotOf(id: number, frontier: number, bits: Int32Array): number {
    const mask = this.#table.length - 1;
    for (let at = this.#hash(id, frontier, bits) & mask; ; at = (at + 1) & mask) {
      const entry = this.#table[at]!;
      if (entry === 0 || this.#equals((entry - 1) * this.#stride, id, frontier, bits)) return at;
    }
  }

  /** A small number for the state. Equal states have the same number. -1 when there is no room for a new state. */
  #stateId(state: string): number {
    const known = this.#stateIds.get(state);
    if (known !== undefined) return known;
    const size = state.length + stateOverhead;
    if (this.#characters + size > stateCharactersMax) return -1;
    this.#characters += size;
    const id = this.#stateIds.size;
    this.#stateIds.set(state, id);
    return id;
  }

  #append(id: number, frontier: number, bits: Int32Array): void {
    const start = this.#count * this.#stride;
    if (start + this.#stride > this.#entries.length) {
      const larger = new Int32Array(this.#entries.length * 2);
      larger.set(this.#entries);
      this.#entries = larger;
    }
    this.#entries[start] = id;
    this.#entries[start + 1] = frontier;
    for (let word = 0; word < this.#bitWords; word++) this.#entries[start + 2 + word] = bits[word]!;
    this.#count++;
  }

  #equals(start: number, id: number, frontier: number, bits: Int32Array): boolean {
    const entries = this.#entries;
    if (entries[start] !== id || entries[start + 1] !== frontier) return false;
    for (let word = 0; word < this.#bitWords; word++) {
      if (entries[start + 2 + word] !== bits[word]) return false;
    }
    return true;
  }

  #hash(id: number, frontier: number, bits: Int32Array): number {
    let hash = mix(mix(0x9e3779b9, id), frontier);
    for (let word = 0; word < this.#bitWords; word++) hash = mix(hash, bits[word]!);
    return (hash ^ (hash >>> 15)) >>> 0;
  }

  #growTable(): void {
    const larger = new Int32Array(this.#table.length * 2);
    const mask = larger.length - 1;
    const bits = new Int32Array(this.#bitWords);
    for (let entry = 0; entry < this.#count; entry++) {
      const start = entry * this.#stride;
      for (let word = 0; word < this.#bitWords; word++) bits[word] = this.#entries[start + 2 + word]!;
      let at = this.#hash(this.#entries[start]!, this.#entries[start + 1]!, bits) & mask;
      while (larger[at] !== 0) at = (at + 1) & mask;
      larger[at] = entry + 1;
    }
    this.#table = larger;
  }
}

/** One round of multiply and fold. */
function mix(hash: number, word: number): number {
  const mixed = Math.imul(hash ^ word, 0x85ebca6b);
  return (mixed ^ (mixed >>> 13)) | 0;
}
