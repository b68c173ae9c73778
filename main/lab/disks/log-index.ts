/**
 * Keeps the history of a node's rows (./row-history.ts) up to date with its files.
 *
 * The log is read once, in slices between the lab's other work, and from then on only its new records. A question waits
 * a moment for that, and is otherwise told the progress. The files are open only while they are read.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type Database from "better-sqlite3";
import type { LogIndexing } from "../../../shared/contract/log-contents.ts";
import type { RecordView } from "../../../shared/contract/storage.ts";
import type { Position } from "../../../shared/node/tables/types.ts";
import { RealDisk } from "../../storage/disk/real-disk.ts";
import { segmentPlaces } from "../../storage/log/file-scan.ts";
import { type MeaningOf, segmentRecords, tableRecords } from "../../storage/log/inspect.ts";
import { logFolder, segmentFile } from "../../storage/log/segment-files.ts";
import { headOf } from "../../storage/log/sqlite-scan.ts";
import { hasLogTables } from "../../storage/log/sqlite-tables.ts";
import { databasePath } from "../../storage/node-database.ts";
import { SnapshotError } from "../../storage/snapshots/snapshot-store.ts";
import { inTurns, whileWanted } from "../../storage/steps.ts";
import { asLabError, openDatabaseOf } from "./log-records.ts";
import { RowHistory } from "./row-history.ts";
import { beforeEndOfTable, type Extent, type NodeStorageLocation, snapshotStoreOf } from "./storage-files.ts";

const waitMs = 100;
const transactionTypes = new Set(["put", "delete", "empty"]);

export interface IndexedLog extends NodeStorageLocation {
  readonly meaningOf: MeaningOf;
  /** False once the node's process has ended or begun, or the reader is closed. The files are then let go at once. */
  readonly isCurrent: () => boolean;
}

interface OpenLog {
  readonly first: Position;
  recordsAtEnd(): Iterable<RecordView>;
  recordsAfter(record: RecordView | null): Iterable<RecordView>;
}

export class LogIndex {
  readonly #log: IndexedLog;
  readonly #extent: Extent;
  #history: RowHistory | null = null;
  /** Where the log began when the history was made. */
  #begunAt: Position = 0;
  #reading: Promise<void> | null = null;

  constructor(log: IndexedLog, extent: Extent) {
    this.#extent = extent;
    this.#log = log;
  }

  /** Rejects with LabError when the files cannot be read. */
  async ask<Answer>(question: (history: RowHistory) => Answer): Promise<Answer | LogIndexing> {
    this.#reading ??= inTurns(this.#read(), () => undefined).finally(() => (this.#reading = null));
    const late = Promise.withResolvers<boolean>();
    const timer = setTimeout(() => late.resolve(false), waitMs);
    try {
      const isRead = await Promise.race([this.#reading.then(this.#log.isCurrent), late.promise]);
      return isRead && this.#history !== null
        ? question(this.#history)
        : { kind: "indexing", rows: this.#history?.added ?? 0 };
    } catch (error) {
      throw asLabError(error, `The log of ${this.#log.owner.node}`);
    } finally {
      clearTimeout(timer);
    }
  }

  forget(): void {
    this.#history?.close();
    this.#history = null;
  }

  *#read(): Generator<void, void> {
    const opened = existsSync(databasePath(this.#log.dataDir)) ? openDatabaseOf(this.#log) : null;
    try {
      yield* whileWanted(this.#catchUp(opened?.database ?? null), this.#log.isCurrent);
    } catch (error) {
      this.forget();
      throw error;
    } finally {
      opened?.close();
    }
  }

  *#catchUp(database: Database.Database | null): Generator<void> {
    const log = this.#log.storage.log === "file" ? logInFiles(this.#log) : logInTable(this.#log, database);
    // Once the node has dropped most of what was read, or anything that was not, a snapshot is the better beginning.
    if (log.first - this.#begunAt > (this.#history?.last ?? 0) + 1 - log.first) this.forget();
    if (this.#history === null) {
      this.#history = new RowHistory(this.#log.owner.node);
      this.#begunAt = log.first;
      if (this.#extent === "whole") yield* readSnapshot(this.#log, database, log.first, this.#history);
    }
    const history = this.#history;
    history.first = log.first;
    const isSkipping = this.#extent === "end" && history.newest === null;
    for (const record of isSkipping ? log.recordsAtEnd() : log.recordsAfter(history.newest)) {
      if (transactionTypes.has(record.type)) history.addRecord(record);
      yield;
    }
  }
}

function logInTable({ owner, meaningOf }: IndexedLog, database: Database.Database | null): OpenLog {
  if (database === null || !hasLogTables(database))
    return { first: 1, recordsAtEnd: () => [], recordsAfter: () => [] };
  return {
    first: headOf(database, owner)?.first ?? 1,
    recordsAtEnd: () =>
      tableRecords(database, { offset: beforeEndOfTable(database, owner) ?? 0, ordinal: -1 }, meaningOf),
    recordsAfter: (record) => tableRecords(database, record, meaningOf),
  };
}

function logInFiles({ dataDir, owner, meaningOf }: IndexedLog): OpenLog {
  const disk = new RealDisk();
  const places = segmentPlaces({ disk, dir: join(dataDir, logFolder), owner, after: null });
  function* recordsIn(segments: typeof places, after: RecordView | null) {
    for (const { number, path } of segments) {
      const file = segmentFile(number);
      // The node may have dropped it meanwhile.
      if (existsSync(path))
        yield* segmentRecords(disk, path, file, file === after?.file ? after : null, meaningOf);
    }
  }
  return {
    first: places[0]?.head?.first ?? 1,
    recordsAtEnd: () => recordsIn(places.slice(-1), null),
    recordsAfter(record) {
      const from = places.findIndex(({ number }) => segmentFile(number) === record?.file);
      return recordsIn(places.slice(Math.max(0, from)), record);
    },
  };
}

/** Adds the oldest sound snapshot from which the log goes on. A log that has its beginning needs none. */
function* readSnapshot(
  log: IndexedLog,
  database: Database.Database | null,
  first: Position,
  history: RowHistory,
): Generator<void> {
  const store = snapshotStoreOf(log, database);
  if (store === null) return;
  try {
    const usable = store
      .list()
      .filter(({ position }) => (first === 1 ? position === 0 : position >= first - 1));
    for (const { position } of usable.toReversed()) {
      try {
        for (const row of store.open(position).rows()) {
          const meaning = log.meaningOf(row);
          if (meaning.kind === "data") history.addSnapshotRow(position, meaning);
          yield;
        }
        history.completeSnapshot(position);
        return;
      } catch (error) {
        // The rows before the damage have passed their checksums, so they stay.
        if (!(error instanceof SnapshotError)) throw error;
      }
    }
  } finally {
    store.close();
  }
}
