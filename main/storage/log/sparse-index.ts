/**
 * Remembers places in a segment at which reading may begin, one every 64 KiB, so that the end of a long segment is
 * reached at once.
 */
import type { Position, SchemaVersions } from "../../../shared/node/tables/types.ts";

const everyBytes = 64 * 1024;

/** A transaction, or another entry of the log, begins at `at`. */
export interface IndexEntry {
  readonly at: number;
  /** Position of the transaction before it, and the versions that hold there. */
  readonly after: Position;
  readonly versions: SchemaVersions | null;
}

export class SparseIndex {
  readonly #entries: IndexEntry[];

  constructor(start: IndexEntry) {
    this.#entries = [start];
  }

  /** Entries must arrive in order. */
  note(entry: IndexEntry): void {
    if (entry.at - this.#entries.at(-1)!.at >= everyBytes) this.#entries.push(entry);
  }

  /** The last entry from which everything after this position can be read. */
  before(after: Position): IndexEntry {
    let low = 0;
    let high = this.#entries.length - 1;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (this.#entries[middle]!.after <= after) low = middle;
      else high = middle - 1;
    }
    return this.#entries[low]!;
  }
}
