/** A store of vector clocks in a database of its own, for programs that use the library. */
import { dirname } from "node:path";
import Database from "better-sqlite3";
import { messageOf } from "../../../shared/text/phrases.ts";
import { makeDirectory } from "../make-directory.ts";
import { SqliteClockStore } from "./sqlite-clock-store.ts";
import { type VectorClockStore, VectorClockStoreError } from "./vector-clock-store.ts";

/** Makes the file if necessary. Each save is flushed. Throws VectorClockStoreError. */
export function openSqliteClockFile(file: string): VectorClockStore {
  let database: Database.Database | undefined;
  try {
    makeDirectory(dirname(file));
    database = new Database(file);
    // Without this, a flush on macOS leaves the bytes in the drive's own cache.
    database.pragma("fullfsync = ON");
    database.pragma("journal_mode = WAL");
    database.pragma("synchronous = FULL");
    return new OwningStore(database);
  } catch (error) {
    database?.close();
    const sentence = `The vector clocks in ${file} cannot be opened; check the file and its permissions. (${messageOf(error)})`;
    throw new VectorClockStoreError("io", sentence, error);
  }
}

class OwningStore extends SqliteClockStore {
  readonly #database: Database.Database;

  constructor(database: Database.Database) {
    super(database, "leave");
    this.#database = database;
  }

  override close(): void {
    super.close();
    this.#database.close();
  }
}
