/**
 * Checks whether a file is a session. Sessions also come from other people, so each is checked before it is trusted: it
 * must be a complete SQLite file with our tables, in a version that we can read, without triggers or views. Problems
 * are thrown as LabError, in one sentence.
 */
import { statSync } from "node:fs";
import { basename } from "node:path";
import type Database from "better-sqlite3";
import { isHistory, onlyHistory } from "../../shared/checks/reading/read-history.ts";
import { LabError, type LabErrorReason } from "../../shared/contract/errors.ts";
import type { TransferProgress } from "../../shared/contract/transfer.ts";
import { isNodeId } from "../../shared/ids.ts";
import { eventTypes, operations, traceVersion } from "../../shared/events/event.ts";
import { beginningOf, readAtMost } from "../files/text.ts";
import { packingOf } from "../files/unpack.ts";

/** Columns of the table `events`. */
export const columns = [
  "id",
  "node",
  "life",
  "seq",
  "at",
  "type",
  "op",
  "name",
  "clock",
  "message",
  "peer",
  "key",
  "request",
  "detail",
] as const;

export interface SessionMeta {
  readonly id: string;
  readonly name: string;
  readonly createdAt: number;
  /** The version of Lightcone that recorded it. */
  readonly recordedBy: string;
  /** A sentence that every reader of this recording should know. */
  readonly note?: string;
}

/** What a file says about itself. `end` tells how the recording ended (./end.ts); old files do not have it. */
export interface StoredMeta extends SessionMeta {
  readonly end?: string;
}

/** The latest time that a JavaScript date can hold. */
const timeMsMax = 8.64e15;
/** Notes in files from elsewhere are cut to this length; our own are never longer. */
const noteLengthMax = 1_000;

export const badSession = (path: string, why: string, reason?: LabErrorReason): LabError =>
  new LabError(
    "bad_session_file",
    `${basename(path)} cannot be opened as a recording: ${why}.`,
    true,
    reason,
  );

/** Throws LabError when the file does not begin like an SQLite file. */
export function assertSqlite(path: string): void {
  let header: Buffer;
  try {
    if (!statSync(path).isFile()) throw new Error("it is not a file");
    header = readAtMost(path, 16);
  } catch (error) {
    throw badSession(path, `it cannot be read (${(error as Error).message})`);
  }
  if (header.toString("latin1") === "SQLite format 3\0") return;
  if (isHistory(beginningOf(path))) throw badSession(path, `it ${onlyHistory}`, "history_file");
  const packing = packingOf(header);
  throw badSession(
    path,
    packing === null ? "it is not an SQLite file" : `it is packed with ${packing}: unpack it first`,
  );
}

export function readMeta(path: string, db: Database.Database): StoredMeta {
  const tables = db.prepare("SELECT type, name, sql FROM sqlite_schema").all() as {
    type: string;
    name: string;
    sql: string | null;
  }[];
  const isTable = (name: string) =>
    tables.some((entry) => entry.name === name && /^CREATE TABLE/i.test(entry.sql ?? ""));
  if (!isTable("meta") || !isTable("events")) throw badSession(path, "it holds no recording");
  if (tables.some((entry) => entry.type === "trigger" || entry.type === "view")) {
    throw badSession(path, "it holds triggers or views, which no recording has");
  }
  const rows = db.prepare("SELECT key, value FROM meta LIMIT 100").raw().all() as [unknown, unknown][];
  const meta = new Map(rows.map(([key, value]) => [String(key), String(value)]));
  const version = Number(meta.get("version"));
  if (!Number.isInteger(version) || version < 1)
    throw badSession(path, "it does not say which version wrote it");
  if (version > traceVersion) {
    throw new LabError(
      "newer_version",
      `${basename(path)} was recorded by a newer Lightcone (format ${version}, this one reads ${traceVersion}): open it with that one.`,
    );
  }
  const found = new Set((db.pragma("table_info(events)") as { name: string }[]).map((column) => column.name));
  const missing = columns.filter((column) => !found.has(column));
  if (missing.length > 0) throw badSession(path, `its table of events lacks ${missing.join(", ")}`);
  const createdAt = Number(meta.get("createdAt"));
  const [note, end] = [meta.get("note")?.slice(0, noteLengthMax), meta.get("end")];
  return {
    id: meta.get("id") ?? "",
    name: meta.get("name") ?? basename(path),
    createdAt: Math.abs(createdAt) <= timeMsMax ? createdAt : 0,
    recordedBy: meta.get("recordedBy") ?? "",
    ...(note !== undefined && { note }),
    ...(end !== undefined && { end }),
  };
}

const quoted = (names: readonly string[]) => names.map((name) => `'${name}'`).join(", ");

export type CheckProgress = (progress: TransferProgress) => void;
const rowsAtOnce = 50_000;

/** Checks that every page can be read and every row is an event. */
export function validateSessionFile(path: string, db: Database.Database, onProgress?: CheckProgress): void {
  onProgress?.({ words: "Checking the database", share: null });
  if (db.pragma("quick_check(1)", { simple: true }) !== "ok")
    throw badSession(path, "it is damaged or cut short");
  const end = (aggregate: string) =>
    db.prepare(`SELECT ${aggregate}(id) FROM events`).pluck().get() as number | null;
  const [first, last] = [end("min") ?? 1, end("max") ?? 0];
  if (first !== 1) throw badSession(path, notNumbered);
  for (let after = 0; after < last; after += rowsAtOnce) {
    onProgress?.({ words: "Checking the events", share: after / last });
    validateRows(path, db, after, Math.min(last, after + rowsAtOnce));
  }
}

const notNumbered = "its events are not numbered 1, 2, 3 …";

/** Checks that the rows with after < id ≤ last are all there, and that each is an event. */
export function validateRows(path: string, db: Database.Database, after: number, last: number): void {
  const [count, strange, names] = db
    .prepare(
      `SELECT count(*), min(id) FILTER (WHERE typeof(node) <> 'text' OR typeof(life) <> 'integer' OR typeof(seq) <> 'integer'
       OR typeof(at) NOT IN ('real', 'integer') OR abs(at) > ${timeMsMax} OR type NOT IN (${quoted(eventTypes)})
       OR op NOT IN (${quoted(operations)}) OR typeof(name) <> 'text'
       OR ${["message", "peer", "key", "request"].map((name) => `typeof(${name}) NOT IN ('text', 'null')`).join(" OR ")}
       OR ${isNoObject("clock")} OR ${isNoObject("detail")}),
       json_group_array(DISTINCT CAST(node AS TEXT)) FROM events WHERE id > ? AND id <= ?`,
    )
    .raw()
    .get(after, last) as [number, number | null, string];
  if (count !== last - after) throw badSession(path, notNumbered);
  if (strange !== null) throw badSession(path, `row ${strange} is not an event this version knows`);
  const nameless = (JSON.parse(names) as string[]).find((name) => !isNodeId(name));
  if (nameless !== undefined) throw badSession(path, `"${nameless}" is not the name of a node`);
}

const isNoObject = (column: string) =>
  `CASE WHEN ${column} IS NULL THEN 0 WHEN json_valid(${column}) THEN json_type(${column}) <> 'object' ELSE 1 END`;
