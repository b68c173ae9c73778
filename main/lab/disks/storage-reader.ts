/**
 * Reads the files of one node for a window, which asks again with every click. What takes as long as the log is done
 * once and kept: the index, the check of all records, and the copy in which a stopped node's database is read.
 */
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import type { CommandParams, CommandResults } from "../../../shared/contract/contract.ts";
import type { RowReader } from "../../../shared/contract/log-contents.ts";
import type { StorageView } from "../../../shared/contract/storage.ts";
import { databasePath } from "../../storage/node-database.ts";
import { openQuietly, type QuietDatabase } from "../../storage/quiet-database.ts";
import { type IndexedLog, LogIndex } from "./log-index.ts";
import { readRecords } from "./log-records.ts";
import { type NodeStorageLocation, readStorage } from "./storage-files.ts";

export class StorageReader {
  readonly #log: IndexedLog;
  #index: LogIndex | null = null;
  #copy: QuietDatabase | null = null;
  #view: StorageView | null = null;
  #mark = "";

  /** A reader serves one process of the node, or the time between two: `isCurrent` says whether that still lasts. */
  constructor(location: NodeStorageLocation, readRow: RowReader, isCurrent: () => boolean) {
    const openCopy = () => {
      this.#copy ??= openQuietly(databasePath(location.dataDir), false);
      return { database: this.#copy.database, close: () => undefined };
    };
    this.#log = {
      ...location,
      ...(!location.isRunning && { openCopy }),
      isCurrent,
      meaningOf: (mutation) => readRow(mutation, location.owner.node),
    };
  }

  get isCurrent(): boolean {
    return this.#log.isCurrent();
  }

  view(): StorageView {
    this.#dropOutdated();
    return (this.#view ??= readStorage(this.#log));
  }

  records({ file, after, limit }: CommandParams<"node.records">): CommandResults["node.records"] {
    this.#dropOutdated();
    return readRecords({ ...this.#log, file }, after ?? null, limit);
  }

  index(): LogIndex {
    this.#dropOutdated();
    return (this.#index ??= new LogIndex(this.#log));
  }

  /** Drops all that was kept. */
  close(): void {
    this.#index?.close();
    this.#copy?.close();
    this.#index = this.#copy = this.#view = null;
  }

  /** A running node only adds to its log, so its index stays. */
  #dropOutdated(): void {
    const mark = markOf(this.#log.dataDir);
    if (mark === this.#mark) return;
    this.#mark = mark;
    if (this.#log.isRunning) this.#view = null;
    else this.close();
  }
}

/** Changes with every write to a file in the directory. SQLite's shared memory is left out, because readers change it. */
function markOf(dir: string): string {
  try {
    const names = readdirSync(dir, { recursive: true, encoding: "utf8" }).filter(
      (name) => !name.endsWith("-shm"),
    );
    return names
      .map((name) => {
        const { ino, ctimeNs, mtimeNs, size } = statSync(join(dir, name), { bigint: true });
        return `${name} ${ino} ${ctimeNs} ${mtimeNs} ${size}`;
      })
      .join("\n");
  } catch {
    // The directory is missing, or is being changed.
    return `unreadable at ${performance.now()}`;
  }
}
