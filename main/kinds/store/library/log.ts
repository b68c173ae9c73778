/** The log of `lightcone/log`: the segment files of a node, without the node. */
import { existsSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import { emptyClock } from "../../../../shared/clock/vector-clock.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import type { Committed, Mutation, SchemaVersions } from "../../../../shared/node/tables/types.ts";
import { problemOfKey, problemOfRow } from "../../../../shared/kinds/store/tables/rows.ts";
import { disposable } from "../../../files/with-file.ts";
import { check } from "../../../cli/storage/check.ts";
import { openLog as openForReading } from "../../../cli/storage/open-log.ts";
import type { Report } from "../../../cli/storage/report.ts";
import { targetAt } from "../../../cli/storage/target.ts";
import { type DirectoryLock, lockDirectory } from "../../../storage/directory-lock.ts";
import { RealDisk } from "../../../storage/disk/real-disk.ts";
import { refuseDamaged } from "../../../storage/log/damage.ts";
import { FileLogSource } from "../../../storage/log/file-log-source.ts";
import { LogError, type TransactionLog } from "../../../storage/log/transaction-log.ts";
import { makeDirectory } from "../../../storage/make-directory.ts";
import { databasePath } from "../../../storage/node-database.ts";
import { NodeStoreError } from "../../../storage/node-store-error.ts";
import { wholeLog } from "./whole-log.ts";

export interface LogOptions {
  /** The size of each file of the log, from 16,384. By default 8 MiB. */
  readonly segmentBytes?: number;
  /** False for appends that survive the end of the process, but not a power cut. They are much faster. */
  readonly sync?: boolean;
}

/** A log that this process writes. Every method may throw LogError. After a failed write, the log is closed. */
export interface Log {
  /** Position of the newest transaction; 0 when there is none. */
  readonly last: number;
  /** Appends the mutations as one transaction: after a crash, all are there or none. Returns its position. */
  append(mutations: readonly Mutation[]): number;
  /** The transactions after this position, in order. By default all. */
  read(after?: number): Iterable<Committed>;
  close(): void;
}

export const owner = { node: asNodeId("library"), cluster: "library" };

/**
 * Opens the log in a folder, or begins one. Only one process can have it open. An append that a crash has interrupted is
 * cut off. Throws LogError for any other damage, and changes nothing then.
 */
export function openLog(folder: string, options: LogOptions = {}): Log {
  return new FolderLog(folder, options);
}

export class FolderLog implements Log {
  readonly #lock: DirectoryLock;
  readonly #log: TransactionLog;
  readonly #durability: "synced" | "written";

  constructor(folder: string, { segmentBytes, sync = true }: LogOptions) {
    if (
      segmentBytes !== undefined &&
      !(Number.isInteger(segmentBytes) && segmentBytes >= 16_384 && segmentBytes <= 2 ** 30)
    )
      throw new RangeError("segmentBytes must be a whole number from 16,384 to 2^30.");
    if (existsSync(databasePath(folder)))
      throw new LogError("foreign", `${folder} belongs to a node: use readLog, which changes nothing.`);
    this.#durability = sync ? "synced" : "written";
    this.#lock = locked(folder);
    try {
      this.#log = new FileLogSource({ disk: new RealDisk(), dataDir: folder, owner, segmentBytes }).open(
        0,
      ).log;
    } catch (error) {
      this.#lock.release();
      // This log drops nothing, so a beginning that is missing is damage.
      const isCut = error instanceof LogError && error.kind === "compacted";
      throw isCut ? new LogError("damaged", error.message, error.damage) : error;
    }
  }

  get last(): number {
    return this.#log.last;
  }

  append(mutations: readonly Mutation[]): number {
    for (const { key, row } of mutations) {
      const [ofKey, ofRow] = [problemOfKey(key), row === undefined ? null : problemOfRow(row)];
      if (ofKey !== null) throw new LogError("invalid", `The key of a mutation ${ofKey}.`);
      if (ofRow !== null) throw new LogError("invalid", `The row under ${JSON.stringify(key)} ${ofRow}.`);
    }
    return this.#log.append([{ clock: emptyClock, at: Date.now(), mutations }], this.#durability);
  }

  read(after = 0): Iterable<Committed> {
    return this.#log.read(after);
  }

  setVersions(versions: SchemaVersions): void {
    this.#log.setVersions(versions);
  }

  close(): void {
    this.#log.close();
    this.#lock.release();
  }
}

function locked(folder: string): DirectoryLock {
  try {
    makeDirectory(folder);
    return lockDirectory(folder);
  } catch (error) {
    const isInUse = error instanceof NodeStoreError && error.kind === "locked";
    const why = isInUse ? "is open already: close it first" : `cannot be opened (${String(error)})`;
    throw new LogError("io", `The log in ${folder} ${why}.`, [], error);
  }
}

/**
 * Reads all transactions of a log, and changes nothing. `path` is a folder of `openLog`, or a node's data directory, whose
 * log may begin after a snapshot. Rejects with LogError when the log is damaged.
 */
export async function readLog(path: string): Promise<Committed[]> {
  const target = targetAt(path);
  using opened = disposable(await openForReading(target));
  const { scan, owner: writer } = opened;
  refuseDamaged(scan, scan.first - 1);
  const logged = [...scan.sound()];
  const isOfProgram = writer?.node === owner.node && writer.cluster === owner.cluster;
  return isOfProgram ? logged : wholeLog(logged, target.dataDir, writer);
}

/** Compares every checksum in a folder or file of a log or a node, as `lightcone validate --json` does. */
export async function validate(path: string): Promise<Report> {
  return await check(targetAt(path), { pause: () => setImmediate(), progress: () => undefined });
}
