/** The ids of each key's events. Only the newest of a key are in memory, and the others are spilled in chunks. */
import type { SpillStore } from "./spill.ts";

const chunkIds = 1_000;

interface Chunk {
  readonly number: number;
  /** A key's ids are only nearly in order. */
  readonly least: number;
  readonly most: number;
}

const nameOf = ({ number }: Chunk): string => `ids ${number}`;

export class KeyEvents {
  readonly #spill: SpillStore;
  readonly #newest = new Map<string, number[]>();
  /** Oldest first. */
  readonly #chunks = new Map<string, Chunk[]>();
  #chunkCount = 0;
  #first = 1;

  constructor(spill: SpillStore) {
    this.#spill = spill;
  }

  add(key: string, id: number): void {
    const ids = this.#newest.get(key);
    if (ids === undefined) this.#newest.set(key, [id]);
    else if (ids.push(id) === chunkIds) {
      const chunk = { number: this.#chunkCount++, least: Math.min(...ids), most: Math.max(...ids) };
      this.#spill.put(nameOf(chunk), JSON.stringify(ids.splice(0)));
      this.#chunks.getOrInsert(key, []).push(chunk);
    }
  }

  /** The key's ids below `before`, as they were added: all of them, or at least the newest `count`. */
  of(key: string, before = Infinity, count = Infinity): number[] {
    const isWanted = (id: number): boolean => this.#first <= id && id < before;
    const parts = [(this.#newest.get(key) ?? []).filter(isWanted)];
    let found = parts[0]!.length;
    for (const chunk of (this.#chunks.get(key) ?? []).toReversed()) {
      if (found >= count) break;
      if (chunk.least >= before) continue;
      parts.push((JSON.parse(this.#spill.get(nameOf(chunk))) as number[]).filter(isWanted));
      found += parts.at(-1)!.length;
    }
    return parts.toReversed().flat();
  }

  keys(): Iterable<string> {
    return this.#newest.keys();
  }

  forgetBefore(first: number): void {
    this.#first = first;
    for (const [key, chunks] of this.#chunks) {
      const { gone = [], left = [] } = Object.groupBy(chunks, ({ most }) => (most < first ? "gone" : "left"));
      for (const chunk of gone) this.#spill.delete(nameOf(chunk));
      this.#chunks.set(key, left);
    }
  }
}
