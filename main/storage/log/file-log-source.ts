/**
 * The segment files of a node's log: checks them, opens them to go on, and sets them aside.
 *
 * A start changes nothing before it knows that the log belongs to this node, has a known format, and is sound up to its
 * end. A copy of an unfinished end is kept before it is overwritten with zeros.
 */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import type { Committed, Position } from "../../../shared/node/tables/types.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import type { Disk } from "../disk/disk.ts";
import { readWhole, replaceWhole, writeAndClose } from "../disk/whole-file.ts";
import { isFull } from "../refused-access.ts";
import { setAsideDirectory } from "../set-aside.ts";
import { refuseDamaged } from "./damage.ts";
import { FileLog, type FileLogOptions } from "./file-log.ts";
import { type FileScan, type LogEnd, scanFiles, scanFilesThrough, type ScanOptions } from "./file-scan.ts";
import {
  logFolder,
  makeSegment,
  removeUnfinished,
  segmentFile,
  segmentName,
  segmentNumbers,
} from "./segment-files.ts";
import { headBytes, type SegmentHead } from "./segment-head.ts";
import { versionsRecord } from "./record.ts";
import { LogError, type LogOwner, type LogSource, type OpenedLog } from "./transaction-log.ts";

export const segmentBytesDefault = 8 * 2 ** 20;

export interface FileLogSourceOptions {
  readonly disk: Disk;
  readonly dataDir: string;
  readonly owner: LogOwner;
  /** Full size of a segment. */
  readonly segmentBytes?: number | undefined;
  /** The log was durable up to here once: anything missing before it is damage. */
  readonly reached?: Position | undefined;
  /** Wall clock, for the names of things that are set aside. */
  readonly now?: () => TimeMs;
}

export class FileLogSource implements LogSource {
  readonly kind = "file";
  readonly owner: LogOwner;
  readonly #dataDir: string;
  readonly #now: () => TimeMs;
  readonly #log: FileLogOptions;
  readonly #reached: Position;

  constructor(options: FileLogSourceOptions) {
    this.owner = options.owner;
    this.#dataDir = options.dataDir;
    this.#now = options.now ?? Date.now;
    this.#reached = options.reached ?? 0;
    this.#log = {
      disk: options.disk,
      dir: join(options.dataDir, logFolder),
      owner: options.owner,
      segmentBytes: options.segmentBytes ?? segmentBytesDefault,
      salt: () => randomBytes(4).readUInt32LE(),
    };
  }

  scan(after: Position): FileScan {
    return scanFiles(this.#scanned(after));
  }

  scanThrough(after: Position): Generator<Committed, FileScan> {
    return scanFilesThrough(this.#scanned(after));
  }

  open(after: Position, scan: FileScan = this.scan(after)): OpenedLog {
    const { end } = scan;
    return this.#writing(() => {
      if (end === null) return { log: this.#begin(after), lines: [] };
      refuseDamaged(scan, after);
      if (scan.last < after) {
        const lines = [
          `${this.#moveAway()}: it ends at ${scan.last}, and a snapshot holds everything up to ${after}.`,
        ];
        return { log: this.#begin(after), lines };
      }
      removeUnfinished(this.#log.disk, this.#log.dir);
      this.#keepNames();
      const lines = end.dataEnd > end.at ? [this.#cut(end, scan.last)] : [];
      this.#writeAgain(end);
      return {
        log: this.#goOn(scan, end),
        lines,
        ...(lines.length > 0 && { tornBytes: end.dataEnd - end.at }),
      };
    });
  }

  setAside(after: Position): OpenedLog {
    return this.#writing(() => {
      const isThere = segmentNumbers(this.#log.disk, this.#log.dir).length > 0;
      const lines = isThere ? [`${this.#moveAway()}.`] : [];
      return { log: this.#begin(after), lines };
    });
  }

  #scanned(after: Position): ScanOptions {
    const { disk, dir, owner } = this.#log;
    return { disk, dir, owner, after, reached: this.#reached };
  }

  #begin(after: Position): FileLog {
    const { disk, dir, owner, segmentBytes, salt } = this.#log;
    disk.makeDirectory(dir);
    removeUnfinished(disk, dir);
    this.#keepNames();
    const head: SegmentHead = { number: 1, first: after + 1, bytes: segmentBytes, salt: salt(), owner };
    makeSegment(disk, dir, head, new Uint8Array(0));
    return new FileLog(this.#log, { heads: [head], at: headBytes, last: after, versions: null });
  }

  #goOn(scan: FileScan, end: LogEnd): FileLog {
    const { disk, dir, owner, segmentBytes, salt } = this.#log;
    const heads = readableHeads(scan);
    const { last } = scan;
    const { versions } = end;
    if (!end.sealed) return new FileLog(this.#log, { heads, at: end.at, last, versions });
    // A power cut came between the end of one segment and the making of the next.
    const head = { number: end.place.number + 1, first: last + 1, bytes: segmentBytes, salt: salt(), owner };
    const records =
      versions === null ? new Uint8Array(0) : versionsRecord(versions, last, head.salt, headBytes);
    makeSegment(disk, dir, head, records);
    return new FileLog(this.#log, {
      heads: [...heads, head],
      at: headBytes + records.length,
      last,
      versions,
    });
  }

  /** A process that was killed may not have flushed the name of its newest segment, or of the folder. */
  #keepNames(): void {
    const { disk, dir } = this.#log;
    disk.syncDirectory(this.#dataDir);
    disk.syncDirectory(dir);
  }

  /** Overwrites the unfinished end with zeros, and keeps a copy. Returns a sentence about it. */
  #cut({ place, at, dataEnd }: LogEnd, last: Position): string {
    const { disk } = this.#log;
    const aside = setAsideDirectory(disk, this.#dataDir, "log-tail", this.#now());
    const copy = `${aside}/${segmentName(place.number)}.from-${at}`;
    replaceWhole(disk, join(this.#dataDir, copy), readWhole(disk, place.path).subarray(at, dataEnd));
    writeAndClose(disk.open(place.path, "write"), Buffer.alloc(dataEnd - at), at);
    return `The last append to ${segmentFile(place.number)} was not finished and was never acknowledged: ${dataEnd - at} bytes after transaction ${last} were cut off, and a copy was kept as ${copy}.`;
  }

  /**
   * Writes again whatever is not known to be flushed. Its flush may have failed: then the system still shows the bytes
   * and takes them for written, and they would be lost although later data is flushed.
   */
  #writeAgain({ place, flushed, at }: LogEnd): void {
    const { disk } = this.#log;
    const bytes = readWhole(disk, place.path, at).subarray(flushed);
    writeAndClose(disk.open(place.path, "write"), bytes, flushed);
  }

  /**
   * Moves the segments away, oldest first, each durably. So a crash in between leaves a log that begins too late, which
   * is never mistaken for a complete, shorter one.
   */
  #moveAway(): string {
    const { disk, dir } = this.#log;
    const aside = setAsideDirectory(disk, this.#dataDir, "log", this.#now());
    const asideDir = join(this.#dataDir, aside);
    for (const number of segmentNumbers(disk, dir)) {
      moveFile(disk, join(dir, segmentName(number)), join(asideDir, segmentName(number)));
      disk.syncDirectory(asideDir);
      disk.syncDirectory(dir);
    }
    return `The transaction log was set aside as ${aside}`;
  }

  #writing(action: () => OpenedLog): OpenedLog {
    try {
      return action();
    } catch (error) {
      if (error instanceof LogError) throw error;
      throw new LogError(
        "io",
        isFull(error)
          ? `The disk is full: make room for the transaction log in ${this.#log.dir}, then start the node again. (${String(error)})`
          : `The transaction log in ${this.#log.dir} cannot be opened; check the disk and its permissions. (${String(error)})`,
        [],
        error,
      );
    }
  }
}

/** The log may be on another disk than the data directory (../log-directory). */
function moveFile(disk: Disk, from: string, to: string): void {
  try {
    disk.rename(from, to);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EXDEV") throw error;
    replaceWhole(disk, to, readWhole(disk, from));
    disk.remove(from);
  }
}

/** Heads of the segments from which on the log can be read without a gap. */
function readableHeads({ places }: FileScan): SegmentHead[] {
  const heads: SegmentHead[] = [];
  for (const { number, head } of places.toReversed()) {
    const isJoined = heads.length === 0 || heads[0]!.number === number + 1;
    if (head === null || !isJoined) break;
    heads.unshift(head);
  }
  return heads;
}
