/**
 * Recognises a damaged node.db: SQLite has met a page that is not what was written.
 *
 * This is worse than a record with a wrong checksum. SQLite keeps records in trees whose pages have no checksums, and
 * writing to a tree with a broken page breaks more of it. So nothing more is written to such a file: the next start
 * replaces it as a whole (./rescue).
 *
 * A running node may meet a broken page that the next start, which only reads, would not meet. So the damage is noted
 * in a file beside the database, and a start that finds this note has SQLite check every page.
 */
import { existsSync, rmSync, writeFileSync } from "node:fs";
import type Database from "better-sqlite3";
import { databasePath, firstFormatWithLog } from "./node-database.ts";
import { readKinds } from "./node-kinds.ts";
import type { NodeMeta } from "./node-meta.ts";
import { NodeStoreError } from "./node-store-error.ts";
import { headerDamage } from "./pages/database-pages.ts";

export const damageNotePath = (dataDir: string) => `${databasePath(dataDir)}-damaged`;

/** Returns SQLite's message when the error means damage, otherwise null. */
export function databaseDamage(error: unknown): string | null {
  let found: string | null = null;
  for (let at = error; at instanceof Error; at = at.cause) {
    const code = (at as { code?: string }).code ?? "";
    if (code.startsWith("SQLITE_CORRUPT") || code === "SQLITE_NOTADB") return at.message;
    if (at instanceof NodeStoreError && at.kind === "damaged") found = at.message;
  }
  return found;
}

/** Does nothing when the error means something else, or when the note cannot be written. */
export function noteDamage(dataDir: string, error: unknown): void {
  const damage = databaseDamage(error);
  if (damage === null) return;
  try {
    writeFileSync(damageNotePath(dataDir), `${damage}\n`, { mode: 0o600 });
  } catch {
    return; // The node ends with a sentence about the damage all the same.
  }
}

/**
 * Throws NodeStoreError "damaged" when there is a note and SQLite confirms it. A sound copy may have been put back
 * since.
 */
export function checkNoted(dataDir: string, database: Database.Database): void {
  if (!existsSync(damageNotePath(dataDir))) return;
  assertWhole(database);
  rmSync(damageNotePath(dataDir), { force: true });
}

/** Throws NodeStoreError "damaged". Call it before the database is opened. */
export function checkHeader(dataDir: string): void {
  const damage = headerDamage(databasePath(dataDir));
  if (damage !== null) throw new NodeStoreError("damaged", damage);
}

/** Throws NodeStoreError "damaged" when the header names an older format, which did not record the kinds of store. */
export function checkOldFormat(format: number, meta: NodeMeta): void {
  if (format < firstFormatWithLog && readKinds(meta) !== null)
    throw new NodeStoreError("damaged", "its header has a wrong format number");
}

/** Reads the whole file. Throws NodeStoreError "damaged" with the first problem that SQLite finds in any page. */
export function assertWhole(database: Database.Database): void {
  const [first] = database.pragma("integrity_check(1)") as { integrity_check: string }[];
  const found = first?.integrity_check ?? "ok";
  if (found !== "ok") throw new NodeStoreError("damaged", found.replaceAll(/\s+/g, " ").replace(/\.$/, ""));
}
