/**
 * The table `trace`: the node's events and operations, one row for each commit.
 *
 * The trace is for people and for the lab. Only the newest part is kept, and it is never flushed for its own sake: it
 * survives SIGKILL, but not a power cut. Data that must survive more is in the log.
 */
import type Database from "better-sqlite3";
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import type { NodeId } from "../../shared/ids.ts";
import type { TraceEvent } from "../../shared/events/event.ts";
import { packEvents, packOperations, type TraceReader, traceReader, unpackList } from "./trace-blobs.ts";

export interface TraceLimits {
  /** Number of events and operations kept; older ones are dropped. */
  readonly traceItemsMax?: number;
  /** Number of operations of earlier lives that are loaded. */
  readonly operationsMax?: number;
}

const trimmedAtOnce = 100;

export class NodeTrace {
  /** Reads events of a life after a given seq: at least those of the next commit, and about `limit` at most. */
  readonly eventsAfter: TraceReader;
  readonly #statements: ReturnType<typeof prepare>;
  readonly #itemsMax: number;
  readonly #operationsMax: number;
  #total: number;
  #pruned: number;

  constructor(database: Database.Database, node: NodeId, limits: TraceLimits) {
    this.eventsAfter = traceReader(database, node);
    this.#statements = prepare(database);
    this.#itemsMax = limits.traceItemsMax ?? 200_000;
    this.#operationsMax = limits.operationsMax ?? 1_000;
    this.#total = this.#statements.newest.get()?.total ?? 0;
    this.#pruned = this.#statements.oldest.get()?.total ?? 0;
  }

  /** Takes consecutive events of one life. Runs within the caller's transaction. */
  keep(events: readonly TraceEvent[], operations: readonly unknown[]): void {
    if (events.length === 0 && operations.length === 0) return;
    const first = events[0];
    this.#total += events.length + operations.length;
    this.#statements.put.run(
      first?.life ?? 0,
      first?.seq ?? 0,
      events.at(-1)?.seq ?? 0,
      this.#total,
      packEvents(events),
      operations.length > 0 ? packOperations(operations) : null,
    );
    if (this.#total - this.#pruned > this.#itemsMax * 1.02) {
      this.#statements.prune.run(this.#total - this.#itemsMax);
      this.#pruned = this.#total - this.#itemsMax;
    }
  }

  /**
   * Yields the slices of a deletion, each for a transaction of the caller. It removes the commits that have no events,
   * and only operations that no start would load. They can take far more room than the data of an emptied node.
   */
  *trimming(): Generator<() => void> {
    const { firstId, operations: newestFirst, trim } = this.#statements;
    let end = 0;
    let count = 0;
    for (const { id, operations } of newestFirst.iterate()) {
      count += unpackList(operations).length;
      if (count < this.#operationsMax) continue;
      end = id;
      break;
    }
    for (let from = firstId.get() ?? end; from < end; from += trimmedAtOnce)
      yield () => void trim.run(from, Math.min(end, from + trimmedAtOnce));
  }

  /** Stamp of the newest event in the last commit that has one; null when none has. */
  newestClock(): VectorClock | null {
    const newest = this.#statements.newest.get();
    if (newest === undefined) return null;
    const events = this.eventsAfter(newest.life, newest.first - 1, 1);
    return events.findLast(({ clock }) => clock !== null)?.clock ?? null;
  }

  /** The newest operations, oldest first. */
  operations(): unknown[] {
    const newestFirst: (readonly unknown[])[] = [];
    let count = 0;
    for (const { operations } of this.#statements.operations.iterate()) {
      const list = unpackList(operations);
      newestFirst.push(list);
      count += list.length;
      if (count >= this.#operationsMax) break;
    }
    return newestFirst.toReversed().flat().slice(-this.#operationsMax);
  }
}

function prepare(database: Database.Database) {
  return {
    put: database.prepare(
      "INSERT INTO trace (life, first_seq, last_seq, total, events, operations) VALUES (?, ?, ?, ?, ?, ?)",
    ),
    prune: database.prepare<[number]>(
      "DELETE FROM trace WHERE id < (SELECT id FROM trace WHERE total > ? ORDER BY id LIMIT 1)",
    ),
    firstId: database.prepare<[], number | null>("SELECT min(id) FROM trace").pluck(),
    trim: database.prepare<[number, number]>(
      "DELETE FROM trace WHERE id >= ? AND id < ? AND life = 0 AND last_seq = 0",
    ),
    oldest: database.prepare<[], { total: number }>("SELECT total FROM trace ORDER BY id LIMIT 1"),
    newest: database.prepare<[], { total: number; life: number; first: number }>(
      "SELECT total, life, first_seq AS first FROM trace ORDER BY id DESC LIMIT 1",
    ),
    operations: database.prepare<[], { id: number; operations: Buffer }>(
      "SELECT id, operations FROM trace WHERE operations IS NOT NULL ORDER BY id DESC",
    ),
  };
}
