/**
 * Reads the files of one node for a window, which asks again with every click. What takes as long as the log is done
 * once and kept: the index, the check of all records, and the copy in which a stopped node's database is read.
 * None of them holds up the lab's other work.
 */
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import type { CommandParams, CommandResults } from "../../../shared/contract/contract.ts";
import type { LogIndexing, RowReader } from "../../../shared/contract/log-contents.ts";
import type { StorageView } from "../../../shared/contract/storage.ts";
import { CopyError } from "../../storage/copy-error.ts";
import { databasePath } from "../../storage/node-database.ts";
import { copyQuietly, type QuietDatabase } from "../../storage/quiet-database.ts";
import { inTurns, whileWanted } from "../../storage/steps.ts";
import { type IndexedLog, LogIndex } from "./log-index.ts";
import { readRecords } from "./log-records.ts";
import type { RowHistory } from "./row-history.ts";
import {
  type Extent,
  type NodeStorageLocation,
  quarantineSteps,
  storageSteps,
  withFilesSetAside,
} from "./storage-files.ts";

interface Check {
  /** Of the files when it began. */
  readonly mark: string;
  readonly end: Promise<StorageView | null>;
  readonly whole: Promise<StorageView | null>;
  isOver: boolean;
  /** When a window's question may begin the next check. */
  restsUntil: number;
}

/** The files of a running node change all the time. The rest after a check is this many times as long as the check. */
const restFactor = 50;
/** How long a window waits for a repeated check, before it gets the result of the previous one. */
const recheckMs = 100;

/** Each answer is null when the reader was closed or outdated before it was ready. A new reader must be asked then. */
export class StorageReader {
  readonly #log: IndexedLog;
  /** That of the end is ready first, and is asked only until the other one is. */
  readonly #indexes: Record<Extent, LogIndex>;
  readonly #mark: string;
  readonly #copied: Promise<void> | null;
  #copy: QuietDatabase | Error | null = null;
  #check: Check | null = null;
  #health: { readonly check: Check; readonly previous: Check | null } | null = null;
  #quarantined: Promise<StorageView["setAside"] | null> | null = null;
  #isClosed = false;

  /** A reader serves one process of the node, or the time between two: `isCurrent` says whether that still lasts. */
  constructor(location: NodeStorageLocation, readRow: RowReader, isCurrent: () => boolean) {
    const openCopy = () => {
      if (this.#copy instanceof Error) throw this.#copy;
      return { database: this.#copy!.database, close: () => undefined };
    };
    this.#log = {
      ...location,
      ...(!location.isRunning && { openCopy }),
      isCurrent: () => !this.#isClosed && isCurrent(),
      meaningOf: (mutation) => readRow(mutation, location.owner.node),
    };
    this.#indexes = { whole: new LogIndex(this.#log, "whole"), end: new LogIndex(this.#log, "end") };
    this.#mark = markOf(location.dataDir);
    this.#copied = location.isRunning ? null : this.#makeCopy();
  }

  /** A reader whose copy has failed is replaced, because there may be room for one by now. */
  get isCurrent(): boolean {
    return !(this.#copy instanceof CopyError) && this.#areFilesCurrent;
  }

  /** A running node only adds to its log, so its reader stays when the files change. */
  get #areFilesCurrent(): boolean {
    return this.#log.isCurrent() && (this.#log.isRunning || markOf(this.#log.dataDir) === this.#mark);
  }

  /** `isEarly`: while a long log is being checked, it answers with what the end of the log shows. */
  view(isEarly = false): Promise<StorageView | null> {
    const mark = markOf(this.#log.dataDir);
    if (this.#check === null || (this.#check.isOver && this.#check.mark !== mark))
      this.#check = this.#beginCheck(mark);
    return isEarly && !this.#check.isOver ? this.#check.end : this.#check.whole;
  }

  /**
   * Like `view`, for a running node. An early answer may be that of an earlier check. The lab's own damage is found at
   * once, because it replaces the reader.
   */
  health(isEarly = false): Promise<StorageView | null> {
    const last = this.#health?.check ?? null;
    if (last === null || (last.isOver && (!isEarly || performance.now() >= last.restsUntil))) {
      const mark = markOf(this.#log.dataDir);
      if (mark !== last?.mark) this.#health = { check: this.#beginCheck(mark), previous: last };
    }
    const { check, previous } = this.#health!;
    if (!isEarly || check.isOver) return check.whole;
    if (previous === null) return check.end;
    return Promise.race([check.whole, wait(recheckMs, null, { ref: false }).then(() => previous.whole)]);
  }

  /** Only a start sets tables aside, so they are measured once. */
  async setAside(): Promise<StorageView["setAside"] | null> {
    const tables = await (this.#quarantined ??= this.#inTurns(quarantineSteps(this.#log)));
    return tables && withFilesSetAside(this.#log.dataDir, tables);
  }

  async records({
    file,
    after,
    limit,
  }: CommandParams<"node.records">): Promise<CommandResults["node.records"] | null> {
    await this.#copied;
    return this.#log.isCurrent() ? readRecords({ ...this.#log, file }, after ?? null, limit) : null;
  }

  async replay(params: CommandParams<"node.replay">): Promise<CommandResults["node.replay"] | null> {
    const answer = await this.ask((history) => history.replay(params));
    if (answer?.kind !== "indexing") return answer;
    const recent = await this.ask((history) => history.replay({ ...params, othersAfter: undefined }), "end");
    return recent?.kind === "replayed" ? { ...answer, recent: { ...recent, otherCount: 0 } } : answer;
  }

  async find(params: CommandParams<"node.findRecord">): Promise<CommandResults["node.findRecord"] | null> {
    const answer = await this.ask((history) => history.find(params));
    // The end of the log alone would give a list that is too short.
    if (answer?.kind !== "indexing" || params.limit !== undefined) return answer;
    const recent = await this.ask((history) => history.find(params), "end");
    return recent?.kind === "found" && recent.place !== null ? recent : answer;
  }

  async ask<Answer>(
    question: (history: RowHistory) => Answer,
    extent: Extent = "whole",
  ): Promise<Answer | LogIndexing | null> {
    await this.#copied;
    return this.#log.isCurrent() ? this.#indexes[extent].ask(question) : null;
  }

  close(): void {
    this.#isClosed = true;
    for (const index of Object.values(this.#indexes)) index.forget();
    if (!(this.#copy instanceof Error)) this.#copy?.close();
    this.#copy = null;
  }

  async #makeCopy(): Promise<void> {
    this.#copy = await copyQuietly(databasePath(this.#log.dataDir)).catch((error: unknown) => error as Error);
    if (!this.#areFilesCurrent) this.close();
  }

  #beginCheck(mark: string): Check {
    const began = performance.now();
    const end = this.#inTurns(storageSteps(this.#log, "end"));
    const whole = end.then((view) =>
      view?.log.isChecking === true ? this.#inTurns(storageSteps(this.#log, "whole")) : view,
    );
    const check = { mark, end, whole, isOver: false, restsUntil: Infinity };
    const finish = (): void => {
      check.isOver = true;
      check.restsUntil = performance.now() + restFactor * (performance.now() - began);
    };
    whole.then(finish, finish);
    return check;
  }

  async #inTurns<Result>(steps: Generator<unknown, Result>): Promise<Result | null> {
    await this.#copied;
    const result = await inTurns(whileWanted(steps, this.#log.isCurrent), () => undefined);
    if (result === null) this.close();
    return result;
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
        const found = statSync(join(dir, name), { bigint: true, throwIfNoEntry: false });
        return [name, found?.ino, found?.ctimeNs, found?.mtimeNs, found?.size].join(" ");
      })
      .join("\n");
  } catch (error) {
    // The directory is missing, or is being changed.
    return String(error);
  }
}
