/**
 * Reads from a damaged node.db whatever SQLite can still read. Each question is asked by itself, so that one that fails
 * does not prevent the next. The file is opened for reading only and stays as it is.
 */
import { existsSync } from "node:fs";
import Database from "better-sqlite3";
import { merge, type VectorClock } from "../../shared/clock/vector-clock.ts";
import type { NodeId } from "../../shared/ids.ts";
import { parseJson } from "../../shared/text/json.ts";
import { readAtMost } from "../files/text.ts";
import { readStoredClock } from "./clocks/stored-clock.ts";
import {
  applicationId,
  checkFormat,
  checkOwner,
  databasePath,
  nodeFormatVersion,
  type Owner,
} from "./node-database.ts";
import type { StartKinds } from "./node-kinds.ts";
import { NodeStoreError } from "./node-store-error.ts";
import { NodeTrace } from "./node-trace.ts";

const pageBytes = 4_096;
/** Offset of the application id in the first page of a database. */
const applicationIdAt = 68;
const walMagic = ["377f0682", "377f0683"];
/** No node stamps this many events: a higher counter in the trace, which has no checksums, is damage. */
const counterMax = 2 ** 48;

export class DamagedDatabase {
  /** Null when not even the first page can be read. */
  readonly database: Database.Database | null;
  readonly #owner: Owner;

  /**
   * Throws NodeStoreError "foreign" when nothing says that the file is a node's, or when it belongs to another node.
   */
  constructor(owner: Owner) {
    this.#owner = owner;
    const path = databasePath(owner.dataDir);
    this.database = openToRead(path);
    try {
      if (this.database === null) assertOurs(path);
      this.#ask(checkFormat);
      this.#ask((database) => checkOwner(database, owner));
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** True for formats from before there was a log: nothing here can read those. */
  get isOld(): boolean {
    const format = this.#ask((database) => database.pragma("user_version", { simple: true }) as number);
    return format !== undefined && format > 0 && format < nodeFormatVersion;
  }

  /** The entries of table `meta`. */
  get meta(): ReadonlyMap<string, string> {
    const rows = this.#ask((database) =>
      database.prepare<[], { name: string; value: string }>("SELECT name, value FROM meta").all(),
    );
    return new Map((rows ?? []).map(({ name, value }) => [name, value]));
  }

  get kinds(): StartKinds | null {
    const text = this.meta.get("kinds");
    if (text === undefined) return null;
    // A damaged entry does not say which kinds they were.
    return (parseJson(text) as StartKinds | undefined) ?? null;
  }

  /**
   * The highest counters that the node is known to have stamped: from its clock, if that passes its checksum, and its
   * trace.
   */
  get clock(): VectorClock {
    const { node } = this.#owner;
    const saved = this.#ask((database) => savedClock(database, node));
    const traced = this.#ask((database) => new NodeTrace(database, node, {}).newestClock())?.[node];
    const isPlausible = Number.isSafeInteger(traced) && traced! > 0 && traced! < counterMax;
    return merge(saved ?? {}, isPlausible ? { [node]: traced! } : {});
  }

  close(): void {
    this.database?.close();
  }

  /** Returns undefined when the answer lies where SQLite cannot read, or does not exist. */
  #ask<Result>(question: (database: Database.Database) => Result): Result | undefined {
    if (this.database === null) return undefined;
    try {
      return question(this.database);
    } catch (error) {
      if (error instanceof NodeStoreError) throw error;
      return undefined;
    }
  }
}

function openToRead(path: string): Database.Database | null {
  let database: Database.Database | undefined;
  try {
    database = new Database(path, { readonly: true, fileMustExist: true, timeout: 1_000 });
    database.prepare("SELECT count(*) FROM sqlite_schema").get();
    return database;
  } catch {
    database?.close();
    return null;
  }
}

function savedClock(database: Database.Database, node: NodeId): VectorClock | null {
  const decoded = readStoredClock(database, node);
  return decoded !== null && "clock" in decoded ? decoded.clock : null;
}

/**
 * Checks that a file of which SQLite reads nothing was once a node's database: by the rest of its first page, or by the
 * log beside it. Throws NodeStoreError "foreign" otherwise, because a start would set the file aside, and it could be
 * anybody's notes.
 */
function assertOurs(path: string): void {
  const page = readAtMost(path, pageBytes);
  const isNamed = page.length > applicationIdAt + 4 && page.readUInt32BE(applicationIdAt) === applicationId;
  const hasSchema = page.includes("CREATE TABLE trace");
  const isBlank = page.length === pageBytes && page.every((byte) => byte === 0);
  const isLogged =
    existsSync(`${path}-wal`) && walMagic.includes(readAtMost(`${path}-wal`, 4).toString("hex"));
  if (isNamed || hasSchema || isBlank || isLogged) return;
  throw new NodeStoreError(
    "foreign",
    `${path} is not a SQLite database; move it away or choose another --data-dir.`,
  );
}
