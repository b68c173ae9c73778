/**
 * Counts the rows that a start loads, so that it can stop before the heap is full. V8 ends a process whose heap runs
 * out, and nothing can catch that.
 *
 * Up to a size that surely fits, counting is all that happens. Beyond it, the snapshot and the log are read once more
 * without keeping a row, to learn how large the rows will get. The peak counts and not the end, because a start loads
 * the rows that the log deletes later.
 */
import { SchemaError } from "../../../shared/node/tables/schema.ts";
import type { Tables } from "../../../shared/node/tables/tables.ts";
import type { Mutation } from "../../../shared/node/tables/types.ts";
import { type Loader, readBase } from "../recovery/base.ts";
import type { RecoverOptions } from "../recovery/recovered.ts";
import { leastBytes, pagedBytes } from "./least-bytes.ts";
import { RowSizes } from "./row-sizes.ts";

/** The heap that the rows take at their peak. */
export interface HeapNeed {
  /** Two lower bounds (./least-bytes). */
  readonly leastBytes: number;
  readonly pagedBytes: number;
  /** Rather too high than too low. */
  readonly estimatedBytes: number;
}

export interface HeapRoom {
  /** Rows of this estimated size surely fit. */
  readonly safeBytes: number;
  /** Called at most once, for rows beyond that. Throws to refuse the start. */
  judge(need: HeapNeed): void;
}

type Stored = Pick<RecoverOptions, "source" | "snapshots" | "schema">;

export class LoadMeter implements Loader {
  /** The highest estimated size that the rows have had. */
  peakBytes = 0;
  readonly #stored: Stored;
  readonly #rowBytes: (row: Mutation) => number;
  /** Undefined once it has judged. */
  #room: HeapRoom | undefined;

  constructor(stored: Stored, room: HeapRoom | undefined, rowBytes = (row: Mutation) => 2 * leastBytes(row)) {
    this.#stored = stored;
    this.#room = room;
    this.#rowBytes = rowBytes;
  }

  into(tables: Tables): (mutation: Mutation) => void {
    let bytes = 0;
    return (mutation) => {
      const old = tables.mutation(mutation.module, mutation.table, mutation.key);
      tables.apply(mutation);
      bytes += this.#rowBytes(mutation) - (old === undefined ? 0 : this.#rowBytes(old));
      if (bytes > this.peakBytes) this.peakBytes = bytes;
    };
  }

  check(): Generator | null {
    const room = this.#room;
    if (room === undefined || this.peakBytes <= room.safeBytes) return null;
    this.#room = undefined;
    return this.#survey(room);
  }

  *#survey(room: HeapRoom): Generator {
    const { source, snapshots, schema } = this.#stored;
    // One for each snapshot that is tried: a damaged one is loaded up to its damage.
    const attempts: Record<keyof HeapNeed, RowSizes>[] = [];
    const into = () => {
      const attempt = {
        leastBytes: new RowSizes(leastBytes),
        pagedBytes: new RowSizes(({ row }) => pagedBytes(row)),
        estimatedBytes: new RowSizes(this.#rowBytes),
      };
      attempts.push(attempt);
      const all = Object.values(attempt);
      return (mutation: Mutation) => all.forEach((sizes) => sizes.apply(mutation));
    };
    try {
      const { replay, position } = yield* readBase(snapshots, schema, { into, check: () => null });
      for (const transaction of source.scanThrough(position)) {
        if (transaction.position !== replay.position + 1) break;
        replay.transaction(transaction);
        yield;
      }
    } catch (error) {
      // The start stops loading at the same row, and decides what that means.
      if (!(error instanceof SchemaError)) throw error;
    }
    const peak = (name: keyof HeapNeed) => Math.max(...attempts.map((attempt) => attempt[name].peak));
    room.judge({
      leastBytes: peak("leastBytes"),
      pagedBytes: peak("pagedBytes"),
      estimatedBytes: peak("estimatedBytes"),
    });
  }
}
