/** Drops the beginning of a log in slices, because SQLite needs a second to delete 400,000 rows or 500 MB. */
import type { Position } from "../../../shared/node/tables/types.ts";
import type { TransactionLog } from "./transaction-log.ts";

const transactionsAtOnce = 2_000;

/** Without `--log-retention`, a log keeps only what a start needs. */
export const retainedBytesDefault = 0;

/**
 * Drops what lies before a position, but at most `spareBytes`. Yields between two slices. A slice has more than
 * `sliceBytes` only if it is a single transaction or segment. Throws what `dropBefore` throws.
 */
export function* dropping(
  log: TransactionLog,
  before: Position,
  spareBytes: number,
  sliceBytes: number,
): Generator<void> {
  let spare = spareBytes;
  let sliced = { bytes: 0, count: 0 };
  for (let from = log.first; from < before;) {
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
    spare -= bytes;
    log.dropBefore(from);
    sliced = { bytes: sliced.bytes + bytes, count: sliced.count + count };
  }
}

/** Where the log will begin after `dropping`. Yields between two looks at the log. */
export function* firstAfterDropping(
  log: TransactionLog,
  before: Position,
  spareBytes: number,
  hasSegments: boolean,
): Generator<void, Position> {
  /** The last position before which the log has at most so many bytes. A look costs more the further it reaches. */
  function* lastWithin(bytes: number): Generator<void, Position> {
    let [low, high] = [log.first, before];
    while (low < high) {
      const middle = Math.min(Math.ceil((low + high) / 2), 2 * low - log.first + transactionsAtOnce);
      if (log.bytesBefore(middle) <= bytes) low = middle;
      else high = middle - 1;
      if (!hasSegments && middle - log.first >= transactionsAtOnce) yield;
    }
    return low;
  }
  const first = spareBytes >= log.bytes ? Math.max(before, log.first) : yield* lastWithin(spareBytes);
  if (!hasSegments) return first;
  const bytes = log.bytesBefore(first);
  return bytes === 0 ? log.first : 1 + (yield* lastWithin(bytes - 1));
}
