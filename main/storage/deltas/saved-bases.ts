/**
 * Saves the bases of deltas before the beginning of the log is dropped, so that its readers still get whole rows.
 *
 * A log may begin before its oldest snapshot: because of its segments, `--log-retention`, or the deletes that it keeps.
 * If that part has deltas, the bases before the first of them are saved, in the format of a snapshot. Logging whole rows
 * more often would do too, but it would slow the writes of keys with many marks.
 *
 * No start needs these files, and earlier releases ignore them. So a failure is reported, and the log is dropped anyway.
 */
import { WholeRows } from "../../../shared/node/tables/deltas.ts";
import type { Schema } from "../../../shared/node/tables/schema.ts";
import type { Tables } from "../../../shared/node/tables/tables.ts";
import type { Committed, Position } from "../../../shared/node/tables/types.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import type { SnapshotStore } from "../snapshots/snapshot-store.ts";
import {
  type Checkpoint,
  checkpointsOfBases,
  type LogHistory,
  isOfStorage,
  loadingBases,
  runSlice,
} from "./history.ts";

/** The name in the table `meta` of `LogHistory.droppedBefore`. */
export const droppedBeforeName = "log-dropped-before";

interface SavedBasesOptions {
  readonly history: LogHistory;
  readonly schema: Schema;
  readonly tables: Tables;
  /** Throws SnapshotError. */
  readonly openStore: () => SnapshotStore;
  readonly report: (line: string) => void;
}

/** Steps for each transaction that is committed meanwhile, so that saving keeps up with any load. */
const stepsPerCommit = 8;

export class SavedBases {
  readonly #options: SavedBasesOptions;
  #opened: SnapshotStore | undefined;
  #saving: Generator<void> | undefined;
  /** The part of the log that stays has deltas only between these positions. */
  readonly #deltas: { after: Position; last: Position };

  constructor(options: SavedBasesOptions) {
    this.#options = options;
    const canHaveDeltas = options.schema.modules.values().some(({ deltas }) => deltas !== undefined);
    this.#deltas = { after: 0, last: canHaveDeltas ? options.history.last : 0 };
  }

  get mayHaveDeltas(): boolean {
    return this.#deltas.last >= this.#options.history.first;
  }

  /** Call it when the log gets a delta, at this position or shortly before. */
  deltaLogged(position: Position): void {
    this.#deltas.last = position;
  }

  /** Throws SnapshotError or LogError. */
  checkpoints(): Checkpoint[] {
    return checkpointsOfBases(this.#store, this.#options.history);
  }

  /** Call it before anything is deleted. The log will begin at `first`, and its oldest snapshot will be at `oldest`. */
  *saving(first: Position, oldest: Position): Generator<void> {
    const { history, report } = this.#options;
    this.#saving = this.#steps(first, oldest);
    try {
      for (let seen = history.last; !runSlice(this.#saving, stepsPerCommit * (history.last - seen));) {
        seen = history.last;
        yield;
      }
    } catch (error) {
      if (!isOfStorage(error)) throw error;
      report(
        `The bases of the log's deltas could not be saved: ${messageOf(error)} No data is lost, but readers of the log's oldest part may get deltas.`,
      );
    }
  }

  close(): void {
    this.#saving?.return(undefined);
    this.#opened?.close();
  }

  get #store(): SnapshotStore {
    return (this.#opened ??= this.#options.openStore());
  }

  *#steps(first: Position, oldest: Position): Generator<void> {
    const { history, schema, tables } = this.#options;
    const rows = new WholeRows(schema.modules, { tables });
    const saved = this.checkpoints();
    // An earlier release may have dropped the bases of the log's oldest part.
    const known = history.first === 1 ? 0 : Math.min(...history.checkpoints().map((each) => each.position));
    const delta = first === 1 ? null : yield* this.#firstDelta(Math.max(first - 1, known), oldest, rows);
    if (delta === null || saved.length === 0) this.#store.prune(0);
    if (delta === null || saved[0]?.position === delta.position - 1) return;
    const { position, clock, at } = delta;
    yield* loadingBases(history, position - 1, rows);
    const writer = this.#store.begin({
      position: position - 1,
      clock,
      at,
      versions: schema.versions,
      index: 0,
    });
    for (const base of rows.bases()) yield writer.add([base]);
    writer.finish();
    this.#store.prune(1);
  }

  *#firstDelta(after: Position, upTo: Position, rows: WholeRows): Generator<void, Committed | null> {
    const [from, last] = [Math.max(after, this.#deltas.after), Math.min(upTo, this.#deltas.last)];
    for (const committed of from < last ? this.#options.history.read(from) : []) {
      if (committed.mutations.some((each) => rows.isDelta(each))) return committed;
      this.#deltas.after = committed.position;
      if (committed.position === last) break;
      yield;
    }
    return null;
  }
}
