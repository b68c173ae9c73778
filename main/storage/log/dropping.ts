/** Drops the beginning of a log in slices, because SQLite needs a second to delete 400,000 rows or 500 MB. */
import type { Position } from "../../../shared/node/tables/types.ts";
import type { TransactionLog } from "./transaction-log.ts";

const transactionsAtOnce = 2_000;

/** Without `--log-retention`, a log keeps only what a start needs. */
export const retainedBytesDefault = 0;

/**
 * Drops what lies before a position, as long as `retainedBytes` stay. Yields between two slices. A slice has more than
 * `sliceBytes` only if it is a single transaction or segment. Throws what `dropBefore` throws.
 */
export function* dropping(
  log: TransactionLog,
  before: Position,
  retainedBytes: number,
  sliceBytes: number,
): Generator<void> {
  let sliced = { bytes: 0, count: 0 };
  for (let from = log.first; from < before;) {
    const spare = log.bytes - retainedBytes;
    let count = Math.min(transactionsAtOnce, before - from);
    let bytes = log.bytesBefore(from + count);
    while (count > 1 && bytes > Math.min(sliceBytes, spare)) {
      count = Math.ceil(count / 2);
      bytes = log.bytesBefore(from + count);
    }
    if (bytes > spare) return;
    if (
      sliced.count > 0 &&
      (sliced.bytes + bytes > sliceBytes || sliced.count + count > transactionsAtOnce)
    ) {
      yield;
      sliced = { bytes: 0, count: 0 };
    }
    from += count;
    log.dropBefore(from);
    sliced = { bytes: sliced.bytes + bytes, count: sliced.count + count };
  }
}
