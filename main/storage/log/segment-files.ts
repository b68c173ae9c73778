/**
 * The files of a log: `log/00000001.log`, `log/00000002.log`, … in a node's data directory.
 *
 * Before the first record goes into a segment, the file has its full size (its head, then zeros), is flushed, and has
 * its name. So an append changes no length, and fdatasync only has to write the record: measured, that costs half of a
 * flush that makes a file longer. A segment that is shorter than its head says was cut off from outside, and one that
 * still has its temporary name was never used. A log that is not flushed gains nothing from written zeros, so its
 * segments only get their length.
 */
import { join } from "node:path";
import { disposable } from "../../files/with-file.ts";
import type { Disk, DiskFile } from "../disk/disk.ts";
import { temporarySuffix } from "../disk/whole-file.ts";
import { decodeHead, encodeHead, headBytes, logFormat, type SegmentHead } from "./segment-head.ts";
import { type Durability, LogError, type LogOwner } from "./transaction-log.ts";

export const logFolder = "log";
const zerosBytes = 1024 * 1024;

export const segmentName = (number: number) => `${String(number).padStart(8, "0")}.log`;

/** Name of a segment as damage and views give it: relative to the data directory, with slashes. */
export const segmentFile = (number: number) => `${logFolder}/${segmentName(number)}`;

const unfinishedSegment = /^\d{8,15}\.log\.tmp$/;

/** Numbers of the segments in the directory, in order. */
export function segmentNumbers(disk: Disk, dir: string): number[] {
  return disk
    .list(dir)
    .filter((name) => /^\d{8,15}\.log$/.test(name))
    .map((name) => Number.parseInt(name, 10))
    .sort((a, b) => a - b);
}

/** Removes what a crash left of a segment that was being made. */
export function removeUnfinished(disk: Disk, dir: string): void {
  for (const name of disk.list(dir)) {
    if (unfinishedSegment.test(name)) disk.remove(join(dir, name));
  }
}

/** Makes a new segment, complete, durable and under its name on return. `records` are written at its beginning. */
export function makeSegment(
  disk: Disk,
  dir: string,
  head: SegmentHead,
  records: Uint8Array,
  appends: Durability = "synced",
): void {
  const path = join(dir, segmentName(head.number));
  const temporary = path + temporarySuffix;
  disk.remove(temporary);
  {
    using file = disposable(disk.open(temporary, "create"));
    file.write(Buffer.concat([encodeHead(head), records]), 0);
    if (appends === "synced") fillWithZeros(file, headBytes + records.length, head.bytes);
    else file.truncate(head.bytes);
    file.sync();
  }
  disk.rename(temporary, path);
  disk.syncDirectory(dir);
}

function fillWithZeros(file: DiskFile, from: number, to: number): void {
  const zeros = Buffer.alloc(Math.min(zerosBytes, to));
  for (let at = from; at < to; at += zeros.length) {
    file.write(zeros.subarray(0, Math.min(zeros.length, to - at)), at);
  }
}

/**
 * Returns null when the head is damaged, or belongs to a segment with another number. Where `number` or `owner` is
 * null, any will do. Throws LogError "foreign" or "newer_format".
 */
export function checkHead(
  page: Buffer,
  path: string,
  number: number | null,
  owner: LogOwner | null,
): SegmentHead | null {
  const head = decodeHead(page);
  if (head === "damaged") return null;
  if (head === "foreign") {
    throw new LogError("foreign", `${path} is not a segment of a transaction log; move it away.`);
  }
  if (head === "newer") {
    throw new LogError(
      "newer_format",
      `${path} has format ${page.readUInt32LE(8)} and this Lightcone reads up to ${logFormat}; use the newer Lightcone, or another --data-dir.`,
    );
  }
  if (owner !== null && head.owner.node !== owner.node) {
    throw new LogError(
      "foreign",
      `${path} belongs to the log of ${head.owner.node}, not of ${owner.node}; put it back where it belongs, or choose another --data-dir.`,
    );
  }
  if (owner !== null && head.owner.cluster !== owner.cluster) {
    throw new LogError(
      "foreign",
      `${path} belongs to a log of cluster "${head.owner.cluster}", not of "${owner.cluster}"; put it back where it belongs, or choose another --data-dir.`,
    );
  }
  return number === null || head.number === number ? head : null;
}
