/**
 * Retries, queue lengths and capacity over time, for the request chart. When there are too many columns, they become
 * twice as wide, so its memory is bounded.
 */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../../events/typed.ts";
import type { TimeMs } from "../../ids.ts";
import { capacityIn } from "../../overload/capacity.ts";
import { attemptsOf } from "../clients/attempts.ts";
import type { RequestSums, ThroughputColumn, ThroughputSums } from "../impact/sums.ts";
import { justBefore, type TimeSpan } from "../search/subject.ts";
import type { Facts } from "./facts.ts";
import type { FaultStream } from "./fault-stream.ts";
import type { Cell, Journal, Table } from "./journal.ts";

type Column = Pick<ThroughputColumn, "retries" | "queue" | "rejected">;

/** Each node's capacity from then on. Null while there is no limit. */
interface Limit {
  readonly at: TimeMs;
  readonly rate: number | null;
  readonly queue: number | null;
}

const columnsMax = 1_024;
/** A node reports the length of its queue at the end of a second. */
const secondMs = 1_000;
const empty: Column = { retries: 0, queue: 0, rejected: 0 };

const joined = (a: Column, b: Column = empty): Column => ({
  retries: a.retries + b.retries,
  queue: Math.max(a.queue, b.queue),
  rejected: a.rejected + b.rejected,
});

export class Throughput {
  readonly #origin: TimeMs;
  readonly #stream: FaultStream;
  readonly #facts: Facts;
  readonly #width: Cell<number>;
  readonly #columns: Table<number, Column>;
  readonly #rates: Cell<readonly Limit[]>;
  readonly #addedAt: Table<string, TimeMs>;
  readonly #hasClient: Cell<boolean>;

  constructor(journal: Journal, stream: FaultStream, facts: Facts, origin: TimeMs) {
    this.#facts = facts;
    this.#origin = origin;
    this.#stream = stream;
    this.#width = journal.cell(secondMs);
    this.#columns = journal.table();
    this.#rates = journal.cell<readonly Limit[]>([]);
    this.#addedAt = journal.table();
    this.#hasClient = journal.cell(false);
  }

  take(event: RecordedEvent): void {
    const { at } = event;
    if (isLab(event, "client-request")) {
      if (!this.#hasClient.value) this.#hasClient.value = true;
      for (const { from } of attemptsOf(event).slice(1)) this.#add(from, { ...empty, retries: 1 });
    } else if (isLab(event, "capacity")) {
      const { rate = null, queue = null } = capacityIn(detailOf(event, "capacity")) ?? {};
      this.#rates.value = [...this.#rates.value, { at, rate, queue }];
    } else if (isLab(event, "node-added")) this.#addedAt.set(fieldOf(event, "node") ?? "", at);
    else if (isLocal(event, "queue") && this.#rates.value.length > 0) {
      const { longest = 0, rejected = 0 } = detailOf(event, "queue");
      this.#add(at - secondMs / 2, { ...empty, queue: longest, rejected });
      // A queue that does not fit the present limit is that of the time before.
      const { at: since, queue } = this.#rates.value.at(-1)!;
      const until = queue === null || longest > queue ? justBefore(since) : at;
      this.#facts.put(`queue-${event.id}`, { kind: "queue", at: until, length: longest });
    }
  }

  /** The requests a second that the running nodes admit together. Null without a limit, or if it changes in the span. */
  capacityDuring({ from, to }: TimeSpan): number | null {
    const rates = this.#rates.value;
    const rate = rates.findLast(({ at }) => at <= from)?.rate ?? null;
    if (rate === null || rates.some(({ at }) => from < at && at < to)) return null;
    const { lifetimes } = this.#stream.model;
    const running = [...this.#addedAt.all].filter(
      ([node, at]) => at <= from && lifetimes.stateDuring(node, { from, to }) === "running",
    );
    return rate * running.length;
  }

  /** Undefined unless the session has had a configured client or a capacity. */
  summed({ columnMs: ofRequests, tallies }: RequestSums, end: TimeMs): ThroughputSums | undefined {
    if (!this.#hasClient.value && this.#rates.value.length === 0) return undefined;
    const width = this.#width.value;
    const columnMs = Math.max(ofRequests, width);
    const columns = Array.from({ length: Math.floor((end - this.#origin) / columnMs) + 1 }, (_, index) => {
      const middle = Math.min(end, this.#origin + (index + 0.5) * columnMs);
      return {
        requests: 0,
        failed: 0,
        ...empty,
        capacity: this.capacityDuring({ from: middle, to: middle }),
      };
    });
    const at = (sinceMs: number) => columns[Math.max(0, Math.floor(sinceMs / columnMs))]!;
    for (const { column, requests, failed } of tallies) {
      at(column * ofRequests).requests += requests;
      at(column * ofRequests).failed += failed;
    }
    for (const [number, own] of this.#columns.all)
      Object.assign(at(number * width), joined(own, at(number * width)));
    return { columnMs, columns };
  }

  #add(at: TimeMs, more: Column): void {
    const columns = this.#columns;
    const number = Math.floor((at - this.#origin) / this.#width.value);
    columns.set(number, joined(more, columns.get(number)));
    if (columns.all.size <= columnsMax) return;
    this.#width.value *= 2;
    const narrow = [...columns.all];
    columns.deleteIf(() => true);
    for (const [each, column] of narrow) {
      const wide = Math.floor(each / 2);
      columns.set(wide, joined(column, columns.get(wide)));
    }
  }
}
