/**
 * Notices that a node's data has shrunk, so that its snapshots are renewed.
 *
 * Snapshots are otherwise due when the log has grown, and deletes hardly grow it. An emptied node would keep its large
 * snapshots, and load one at every start. Renewing them costs less than writing the deleted data did, because at least
 * half of it must be gone. The watch waits until the deletes have ended, so that it does not save rows that are about
 * to go.
 */
import type { TransactionLog } from "../log/transaction-log.ts";
import type { SnapshotInfo } from "../snapshots/snapshot-store.ts";

export const shrinkCheckIntervalMs = 2_000;
const shrunkBytesMin = 8 * 1024 * 1024;
/** Data that loses more than this share between two checks is still being deleted. */
const calmShare = 0.01;
const checksSkippedAfterFailure = 150;

export class ShrinkWatch {
  readonly #bytes: () => number;
  readonly #renew: () => Promise<void>;
  #peak: number;
  /** The highest size since the last check. */
  #recent: number;
  #skipped = 0;

  /** `peak`: the most data that the files hold. `renew` reports its own failures. */
  constructor(bytes: () => number, peak: number, renew: () => Promise<void>) {
    this.#bytes = bytes;
    this.#peak = peak;
    this.#recent = bytes();
    this.#renew = renew;
  }

  committed(): void {
    this.#recent = Math.max(this.#recent, this.#bytes());
  }

  /** Whether the snapshots will be renewed once the deletes have ended. */
  get hasShrunk(): boolean {
    const bytes = this.#bytes();
    return Math.max(this.#peak, this.#recent) - bytes >= Math.max(bytes, shrunkBytesMin);
  }

  /** Call it at each interval. Never rejects. */
  async check(): Promise<void> {
    const bytes = this.#bytes();
    const isFalling = bytes < (1 - calmShare) * this.#recent;
    const peak = (this.#peak = Math.max(this.#peak, this.#recent));
    this.#recent = bytes;
    if (this.#skipped-- > 0 || isFalling || !this.hasShrunk) return;
    this.#peak = bytes;
    this.#skipped = Infinity;
    try {
      await this.#renew();
      this.#skipped = 0;
    } catch {
      this.#peak = Math.max(this.#peak, peak);
      this.#skipped = checksSkippedAfterFailure;
    }
  }
}

/**
 * How much data there must have been, by the files that a start has not read. They are too large if the last life ended
 * while it renewed them. The log that two snapshots need is about twice as long as the data, or less.
 */
export const peakOfFiles = (
  snapshots: readonly SnapshotInfo[],
  log: TransactionLog,
  retainedBytes: number,
): number => Math.max((log.bytes - retainedBytes) / 2, ...snapshots.map(({ bytes }) => bytes));
