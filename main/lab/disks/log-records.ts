/** Single records of a node's log, wherever the log is stored: to look at them, and to break them. */
import { existsSync } from "node:fs";
import Database from "better-sqlite3";
import type { CommandResults } from "../../../shared/contract/contract.ts";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import type { RecordView } from "../../../shared/contract/storage.ts";
import { disposable } from "../../files/with-file.ts";
import { RealDisk } from "../../storage/disk/real-disk.ts";
import {
  type MeaningOf,
  pageOf,
  type RecordPlace,
  segmentRecords,
  tableRecords,
} from "../../storage/log/inspect.ts";
import { logTable } from "../../storage/log/sqlite-tables.ts";
import { LogError } from "../../storage/log/transaction-log.ts";
import { databasePath } from "../../storage/node-database.ts";
import { openQuietly, type QuietDatabase } from "../../storage/quiet-database.ts";
import { pathWithin, type PlannedDamage, planDamage } from "./file-damage.ts";

const segmentName = /^log\/\d{8,15}\.log$/;
/** Longer than a commit of the node takes. */
const busyMs = 2_000;
const lookMs = 1_000;

export interface NodeDirectory {
  readonly dataDir: string;
  /** Whether the node's process has the files open. */
  readonly isRunning: boolean;
  /** Gives a copy of the database that the caller keeps, so that none is made for this reading. */
  readonly openCopy?: () => QuietDatabase;
}

export const openDatabaseOf = ({ dataDir, isRunning, openCopy }: NodeDirectory): QuietDatabase =>
  openCopy?.() ?? openQuietly(databasePath(dataDir), isRunning);

export interface RecordsOf extends NodeDirectory {
  readonly meaningOf?: MeaningOf;
  /** Name of the segment or table, as in listings of the log. */
  readonly file: string;
}

/** Throws LabError. */
export function readRecords(
  of: RecordsOf,
  after: RecordPlace | null,
  limit: number,
): CommandResults["node.records"] {
  return withRecords(of, after, (records) => {
    const page = pageOf(records, limit);
    return { records: [...page.records], next: page.next };
  });
}

/** Passes all records after a place to `read`. They are valid only while it runs. */
export function withRecords<Result>(
  of: RecordsOf,
  after: RecordPlace | null,
  read: (records: Iterable<RecordView>) => Result,
): Result {
  const { dataDir, file, meaningOf } = of;
  try {
    if (file !== logTable) {
      const path = pathWithin(dataDir, file);
      if (!segmentName.test(file)) throw badInput(`${file} holds no log: name a segment or ${logTable}.`);
      return read(segmentRecords(new RealDisk(), path, file, after, meaningOf));
    }
    using opened = disposable(openDatabaseOf(of));
    const { database } = opened;
    return read(tableRecords(database, after, meaningOf));
  } catch (error) {
    throw asLabError(error, file);
  }
}

/**
 * Plans to flip one bit in the middle of a record. Changes nothing yet. Throws LabError when there is no record at this
 * place.
 */
export function planRecordDamage(of: RecordsOf, offset: number): PlannedDamage {
  if (of.file === logTable) return planRowDamage(of.dataDir, offset);
  const record = withRecords(of, { offset: offset - 1, ordinal: Number.MAX_SAFE_INTEGER }, firstOf);
  if (record?.offset !== offset)
    throw badInput(`No record begins at byte ${offset} of ${of.file}: look at the storage again.`);
  const middle = offset + Math.floor(record.bytes / 2);
  return planDamage(of.dataDir, { kind: "flip-bit", file: of.file, offset: middle, bit: 0 });
}

function firstOf(records: Iterable<RecordView>): RecordView | null {
  for (const record of records) return record;
  return null;
}

/** Flips a bit in a row in a way that SQLite itself cannot notice, as when a disk returns the wrong block. */
function planRowDamage(dataDir: string, position: number): PlannedDamage {
  const before = attempt(dataDir, true, (rows) => rows.get(position));
  if (before === null || before.length === 0)
    throw badInput(`There is no transaction ${position} in ${logTable}: look at the storage again.`);
  const after = Buffer.from(before);
  const middle = Math.floor(after.length / 2);
  after[middle] = after[middle]! ^ 1;
  const isThere = (rows: Rows) => rows.get(position)?.equals(after) ?? false;
  const isStillThere = seldom(databasePath(dataDir), () => attempt(dataDir, true, isThere, 0));
  let isUndone = false;
  return {
    make: () => attempt(dataDir, false, (rows) => rows.put(position, after)),
    stands: () => !isUndone && isStillThere(),
    undo: () => {
      attempt(dataDir, false, (rows) => {
        if (!isThere(rows))
          throw new LabError(
            "wrong_state",
            `The damage cannot be undone, because the node has overwritten that record.`,
          );
        rows.put(position, before);
      });
      isUndone = true;
    },
  };
}

/**
 * Limits how often the database is read: whoever shows what can be undone asks many times a second. It is read at most
 * once a second, and not while somebody else writes; in between the last result is used.
 */
function seldom(path: string, check: () => boolean): () => boolean {
  let found = true;
  let lookedAt = performance.now();
  return () => {
    if (performance.now() - lookedAt < lookMs) return found;
    lookedAt = performance.now();
    try {
      found = check();
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      found &&= existsSync(path);
    }
    return found;
  };
}

interface Rows {
  get(position: number): Buffer | null;
  put(position: number, records: Buffer): void;
}

function attempt<Result>(
  dataDir: string,
  readonly: boolean,
  act: (rows: Rows) => Result,
  timeout = busyMs,
): Result {
  let database: Database.Database | undefined;
  try {
    const opened = new Database(databasePath(dataDir), { readonly, fileMustExist: true, timeout });
    database = opened;
    return act({
      get(position) {
        const row = opened
          .prepare(`SELECT records FROM ${logTable} WHERE position = ?`)
          .pluck()
          .get(position);
        return (row as Buffer | undefined) ?? null;
      },
      put(position, records) {
        opened.prepare(`UPDATE ${logTable} SET records = ? WHERE position = ?`).run(records, position);
      },
    });
  } catch (error) {
    throw asLabError(error, logTable);
  } finally {
    database?.close();
  }
}

export function asLabError(error: unknown, file: string): LabError {
  if (error instanceof LabError) return error;
  if (error instanceof LogError) return new LabError("refused", error.message);
  return new LabError("refused", `${file} cannot be read (${(error as Error).message}).`);
}
