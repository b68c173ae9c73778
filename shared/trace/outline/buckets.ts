/** The number of requests and of failures over time. When there are too many buckets, they become twice as wide. */
import type { TimeMs } from "../../ids.ts";
import { type Cell, count, type Journal, type Table } from "./journal.ts";
import type { RequestBucket } from "./types.ts";

const bucketsMax = 1_024;
const widthMsMin = 125;

export class Buckets {
  readonly #width: Cell<number>;
  /** Buckets are numbered from here, because small numbers are quick keys. */
  readonly #origin: Cell<TimeMs | null>;
  readonly #counts: Readonly<Record<"requests" | "failed", Table<number, number>>>;

  constructor(journal: Journal) {
    this.#width = journal.cell(widthMsMin);
    this.#origin = journal.cell<TimeMs | null>(null);
    this.#counts = { requests: journal.table(), failed: journal.table() };
  }

  count(what: "requests" | "failed", at: TimeMs, by: number): void {
    const origin = (this.#origin.value ??= Math.floor(at));
    count(this.#counts[what], Math.floor((at - origin) / this.#width.value), by);
    if (this.#counts.requests.all.size <= bucketsMax) return;
    this.#width.value *= 2;
    for (const counts of Object.values(this.#counts)) {
      const narrow = [...counts.all];
      counts.deleteIf(() => true);
      for (const [number, sum] of narrow) count(counts, Math.floor(number / 2), sum);
    }
  }

  read(): RequestBucket[] {
    const width = this.#width.value;
    return [...this.#counts.requests.all]
      .sort(([a], [b]) => a - b)
      .map(([number, requests]) => {
        const from = this.#origin.value! + number * width;
        return { from, to: from + width, requests, failed: this.#counts.failed.get(number) ?? 0 };
      });
  }
}
