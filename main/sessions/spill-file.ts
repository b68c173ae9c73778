/**
 * The spill store of an index in the lab: a temporary SQLite database. SQLite makes its file only when its cache is
 * full, in the system's temporary folder, and the file ends with the process, however that ends.
 */
import { deflateSync, inflateSync } from "node:zlib";
import Database from "better-sqlite3";
import type { SpillStore } from "../../shared/trace/state/spill.ts";

export class SpillFile implements SpillStore {
  /** Compressed, that is about 200 MB. */
  readonly charsMax = 1e9;
  #db: Database.Database | undefined;
  /** The texts that the file did not take, because its disk was full. */
  readonly #refused = new Map<string, string>();

  put(name: string, text: string): void {
    try {
      this.#db ??= new Database("").exec(
        "PRAGMA cache_size = -2000; PRAGMA journal_mode = MEMORY; CREATE TABLE texts (name TEXT PRIMARY KEY, text BLOB)",
      );
      this.#db.prepare("INSERT INTO texts VALUES (?, ?)").run(name, deflateSync(text, { level: 1 }));
    } catch (error) {
      if (!(error instanceof Database.SqliteError)) throw error;
      this.#refused.set(name, text);
    }
  }

  get(name: string): string {
    const refused = this.#refused.get(name);
    if (refused !== undefined) return refused;
    const select = this.#db!.prepare<[string], Buffer>("SELECT text FROM texts WHERE name = ?");
    return inflateSync(select.pluck().get(name)!).toString();
  }

  delete(name: string): void {
    this.#refused.delete(name);
    try {
      this.#db?.prepare("DELETE FROM texts WHERE name = ?").run(name);
    } catch (error) {
      // The text stays in the file, and nobody asks for it.
      if (!(error instanceof Database.SqliteError)) throw error;
    }
  }

  close(): void {
    this.#db?.close();
  }
}
