/**
 * Reads from a damaged node.db whatever SQLite can still read. Each question is asked by itself, so that one that fails
 * does not prevent the next. The file is opened for reading only and stays as it is. If its header or an inner page is
 * lost, a repaired copy beside it is read instead (./pages/repaired-copy).
 */
import { existsSync, rmSync } from "node:fs";
import Database from "better-sqlite3";
import { merge, type VectorClock } from "../../shared/clock/vector-clock.ts";
import type { NodeId } from "../../shared/ids.ts";
import { parseJson } from "../../shared/text/json.ts";
import { readAtMost } from "../files/text.ts";
import { readStoredClock } from "./clocks/stored-clock.ts";
import { checkFormat, checkOwner, databasePath, firstFormatWithLog, type Owner } from "./node-database.ts";
import type { StartKinds } from "./node-kinds.ts";
import { NodeStoreError } from "./node-store-error.ts";
import { NodeTrace } from "./node-trace.ts";
import { headerDamage } from "./pages/database-pages.ts";
import { isNodePage } from "./pages/header.ts";
import { writeRepairedCopy } from "./pages/repaired-copy.ts";

const pageBytes = 4_096;
const walMagic = ["377f0682", "377f0683"];
/** No node stamps this many events: a higher counter in the trace, which has no checksums, is damage. */
const counterMax = 2 ** 48;

export class DamagedDatabase {
  /** Null when not even the first page can be read. */
  readonly database: Database.Database | null = null;
  readonly #owner: Owner;
  readonly #copy: string;

  /**
   * Throws NodeStoreError "foreign" when nothing says that the file is a node's, or when it belongs to another node.
   * Without `mayCopy`, nothing is written.
   */
  constructor(owner: Owner, mayCopy: boolean) {
    this.#owner = owner;
    const path = databasePath(owner.dataDir);
    this.#copy = `${path}-repaired`;
    try {
      const hasHeader = headerDamage(path) === null;
      if (hasHeader) this.database = openToRead(path);
      if (this.database === null) assertOurs(path);
      // The copy's header calls it a node's database, whatever the original is.
      this.#ask(checkFormat);
      if (mayCopy) {
        this.database?.close();
        const isCopied = writeRepairedCopy(path, this.#copy);
        this.database = isCopied || hasHeader ? openToRead(isCopied ? this.#copy : path) : null;
      }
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
    return format !== undefined && format > 0 && format < firstFormatWithLog && this.kinds === null;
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
    rmSync(this.#copy, { force: true });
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
  const hasSchema = page.includes("CREATE TABLE trace");
  const isBlank = page.length === pageBytes && page.every((byte) => byte === 0);
  const isLogged =
    existsSync(`${path}-wal`) && walMagic.includes(readAtMost(`${path}-wal`, 4).toString("hex"));
  if (isNodePage(page) || hasSchema || isBlank || isLogged) return;
  throw new NodeStoreError(
    "foreign",
    `${path} is not a SQLite database; move it away or choose another --data-dir.`,
  );
}
