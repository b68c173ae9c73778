/** Asks SQLite whether a table exists. */
import type Database from "better-sqlite3";

export const hasTable = (database: Database.Database, name: string): boolean =>
  database.prepare("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ?").get(name) !== undefined;
