/**
 * Makes a copy of a damaged node.db in which SQLite can reach all intact rows of the log and the snapshots. The copy has
 * a sound header, and new trees for the tables that have lost an inner page. Other damage stays in it, so it is only
 * for reading. The original is not changed.
 */
import { closeSync, openSync, rmSync, writeFileSync } from "node:fs";
import Database from "better-sqlite3";
import { disposable } from "../../files/with-file.ts";
import { DatabasePages } from "./database-pages.ts";
import { headerBytes, reservedBytesOf, soundHeader } from "./header.ts";
import { findLostTables, type LostTables } from "./lost-tables.ts";

/** Returns false, and writes nothing, when SQLite would read no more from a copy than from the original. */
export function writeRepairedCopy(path: string, copy: string): boolean {
  using pages = disposable(new DatabasePages(path));
  const wrongInFile = pages.wrongField;
  pages.applyWal(`${path}-wal`);
  const lost = findLostTables(pages);
  const isOnlyHeader = !lost.isSchemaLost && (pages.wrongField ?? wrongInFile) !== null;
  if (lost.tables.length === 0 && !isOnlyHeader) return false;
  try {
    copyPages(pages, copy, lost.isSchemaLost);
    using database = disposable(new Database(copy));
    replaceTables(database, lost);
  } catch (error) {
    rmSync(copy, { force: true });
    // The schema has damage that only SQLite notices.
    if (/^SQLITE_(CORRUPT|NOTADB|ERROR)/.test((error as NodeJS.ErrnoException).code ?? "")) return false;
    throw error;
  }
  return true;
}

function copyPages(pages: DatabasePages, copy: string, isSchemaLost: boolean): void {
  const first = pages.page(1);
  soundHeader(first, pages.count).copy(first);
  if (isSchemaLost) {
    // An empty leaf, whose content begins at its end.
    const end = (first.length - reservedBytesOf(first)) % 65_536;
    first.fill(0, headerBytes).set([13, 0, 0, 0, 0, end >> 8, end & 255], headerBytes);
  }
  const file = openSync(copy, "w", 0o600);
  try {
    writeFileSync(file, first);
    for (let number = 2; number <= pages.count; number++) writeFileSync(file, pages.page(number));
  } finally {
    closeSync(file);
  }
}

/** The old trees are only removed from the schema: dropping them would read their damaged pages. */
function replaceTables(database: Database.Database, { tables }: LostTables): void {
  database.unsafeMode(true);
  database.exec("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA writable_schema = ON");
  for (const { name } of tables) database.prepare("DELETE FROM sqlite_schema WHERE tbl_name = ?").run(name);
  database.exec("PRAGMA writable_schema = RESET; BEGIN");
  for (const table of tables) {
    database.exec(`CREATE TABLE ${table.name} (${table.columns})`);
    let insert: Database.Statement | undefined;
    for (const row of table.rows()) {
      insert ??= database.prepare(
        `INSERT OR IGNORE INTO ${table.name} VALUES (${row.map(() => "?").join()})`,
      );
      insert.run(row);
    }
  }
  database.exec("COMMIT");
}
