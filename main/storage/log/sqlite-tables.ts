/**
 * The tables of a log in SQLite. The head is the same as that of a segment, with its checksum. Only `first` changes.
 */
import type Database from "better-sqlite3";
import type { Position } from "../../../shared/node/tables/types.ts";
import { encodeHead } from "./segment-head.ts";
import type { LogOwner } from "./transaction-log.ts";
import { hasTable } from "../has-table.ts";

export const logTable = "transaction_log";
export const versionsTable = "transaction_log_versions";
export const headTable = "transaction_log_head";
export const logTables = [logTable, versionsTable, headTable];

const schema = `
CREATE TABLE ${logTable} (position INTEGER PRIMARY KEY, records BLOB NOT NULL);
CREATE TABLE ${versionsTable} (after INTEGER PRIMARY KEY, records BLOB NOT NULL);
CREATE TABLE ${headTable} (head BLOB NOT NULL, first INTEGER NOT NULL);
`;

export interface LogRow {
  readonly position: Position;
  readonly records: Buffer;
  /** Set for a stretch that SQLite cannot read: its last position. */
  readonly through?: Position;
}

export interface LogHeadRow {
  readonly head: Buffer;
  readonly first: Position;
}

export type LogStatements = ReturnType<typeof prepareLog>;

/** `prefix` selects a log that was set aside: one of `setAsidePrefixes`. */
export function prepareLog(database: Database.Database, prefix = "") {
  const [log, versions, head] = [prefix + logTable, prefix + versionsTable, prefix + headTable];
  return {
    insert: database.prepare<[Position, Uint8Array], never>(
      `INSERT INTO ${log} (position, records) VALUES (?, ?)`,
    ),
    page: database.prepare<[Position, number], LogRow>(
      `SELECT position, records FROM ${log} WHERE position > ? ORDER BY position LIMIT ?`,
    ),
    /** Finds a row without looking at the rows before it, which may be damaged. */
    from: database.prepare<[Position], LogRow>(
      `SELECT position, records FROM ${log} WHERE position >= ? ORDER BY position LIMIT 1`,
    ),
    last: database.prepare<[], { last: Position | null }>(`SELECT max(position) AS last FROM ${log}`),
    bytes: database.prepare<[], { bytes: number }>(`SELECT total(length(records)) AS bytes FROM ${log}`),
    bytesBefore: database.prepare<[Position], { bytes: number }>(
      `SELECT total(length(records)) AS bytes FROM ${log} WHERE position < ?`,
    ),
    drop: database.prepare<[Position], never>(`DELETE FROM ${log} WHERE position < ?`),
    versions: database.prepare<[], { after: Position; records: Buffer }>(
      `SELECT after, records FROM ${versions} ORDER BY after`,
    ),
    setVersions: database.prepare<[Position, Uint8Array], never>(
      `INSERT OR REPLACE INTO ${versions} (after, records) VALUES (?, ?)`,
    ),
    /** Drops all versions except the one that still applies to the first remaining transaction. */
    dropVersions: database.prepare<[Position], never>(
      `DELETE FROM ${versions} WHERE after < (SELECT max(after) FROM ${versions} WHERE after < ?)`,
    ),
    head: database.prepare<[], LogHeadRow>(`SELECT head, first FROM ${head}`),
    setFirst: database.prepare<[Position], never>(`UPDATE ${head} SET first = ?`),
  };
}

export const hasLogTables = (database: Database.Database, prefix = ""): boolean =>
  hasTable(database, prefix + headTable);

const setAsidePrefix = new RegExp(String.raw`^set_aside_\d{8}T\d{6}Z_(\d+_)?(?=${logTable}$)`);

/** The prefix of the table names of each log that was set aside, such as `set_aside_20260302T090000Z_`. */
export function setAsidePrefixes(database: Database.Database): string[] {
  const tables = database.prepare<[], string>("SELECT name FROM sqlite_schema WHERE type = 'table'");
  return tables
    .pluck()
    .all()
    .flatMap((name) => setAsidePrefix.exec(name)?.[0] ?? []);
}

/** Makes the tables of a log that begins after this position. */
export function makeLogTables(
  database: Database.Database,
  owner: LogOwner,
  salt: number,
  after: Position,
): void {
  database.exec(schema);
  const head = encodeHead({ number: 0, salt, first: after + 1, bytes: 0, owner });
  database.prepare(`INSERT INTO ${headTable} (head, first) VALUES (?, ?)`).run(head, after + 1);
}
