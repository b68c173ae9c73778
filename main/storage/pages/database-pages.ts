/**
 * Reads the pages of a database without SQLite, as they are after the last commit in its write-ahead log.
 *
 * This process must have no connection to the database: closing any descriptor of a file releases its POSIX locks.
 *
 * Source: "Database File Format", sqlite.org/fileformat.html, §1.5 (free pages) and §4 (the write-ahead log).
 */
import { closeSync, existsSync, fstatSync, openSync, readSync } from "node:fs";
import { disposable } from "../../files/with-file.ts";
import { headerBytes, isNodePage, pageBytesOf, wrongField } from "./header.ts";

const walHeaderBytes = 32;
const frameHeaderBytes = 24;
const walMagic = 0x377f0682;

/** What the file lacks, or the disk cannot read, is zeros. */
function readAt(file: number, offset: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  try {
    readSync(file, bytes, 0, length, offset);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EIO") throw error;
  }
  return bytes;
}

export class DatabasePages {
  readonly pageBytes: number;
  count: number;
  readonly #file: number;
  #wal: number | null = null;
  /** The offset in the write-ahead log of each page that it has. */
  readonly #logged = new Map<number, number>();

  /** Reads only the file itself, until `applyWal` is called. */
  constructor(path: string) {
    this.#file = openSync(path, "r");
    try {
      this.pageBytes = pageBytesOf(readAt(this.#file, 0, headerBytes));
      this.count = Math.ceil(fstatSync(this.#file).size / this.pageBytes);
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** Pages are numbered from 1. */
  page(number: number): Buffer {
    const offset = this.#logged.get(number);
    return offset === undefined
      ? readAt(this.#file, (number - 1) * this.pageBytes, this.pageBytes)
      : readAt(this.#wal!, offset, this.pageBytes);
  }

  has(number: number): boolean {
    return number >= 1 && number <= this.count;
  }

  /** The wrong field of the header; null when there is none. */
  get wrongField(): string | null {
    return wrongField(this.page(1), this.page(2), this.count);
  }

  /** Empty when the list of free pages is damaged. */
  freePages(): ReadonlySet<number> {
    const first = this.page(1);
    const free = new Set<number>();
    for (let trunk = first.readUInt32BE(32); this.has(trunk) && !free.has(trunk);) {
      const page = this.page(trunk);
      const leaves = Math.min(page.readUInt32BE(4), this.pageBytes / 4 - 2);
      free.add(trunk);
      for (let index = 0; index < leaves; index++) free.add(page.readUInt32BE(8 + 4 * index));
      trunk = page.readUInt32BE(0);
    }
    return free.size === first.readUInt32BE(36) ? free : new Set();
  }

  /** Like SQLite, it stops at the first frame that is not valid. */
  applyWal(path: string): void {
    if (!existsSync(path)) return;
    const wal = (this.#wal = openSync(path, "r"));
    const header = readAt(wal, 0, walHeaderBytes);
    if ((header.readUInt32BE(0) & ~1) !== walMagic || header.readUInt32BE(8) !== this.pageBytes) return;
    const matches = walChecksum((header[3]! & 1) === 1);
    if (!matches([header.subarray(0, 24)], header.subarray(24))) return;
    const frameBytes = frameHeaderBytes + this.pageBytes;
    const { size } = fstatSync(wal);
    const pending: [page: number, offset: number][] = [];
    for (let offset = walHeaderBytes; offset + frameBytes <= size; offset += frameBytes) {
      const frame = readAt(wal, offset, frameBytes);
      if (!frame.subarray(8, 16).equals(header.subarray(16, 24))) return;
      if (!matches([frame.subarray(0, 8), frame.subarray(frameHeaderBytes)], frame.subarray(16))) return;
      pending.push([frame.readUInt32BE(0), offset + frameHeaderBytes]);
      const countAfterCommit = frame.readUInt32BE(4);
      if (countAfterCommit === 0) continue;
      this.count = countAfterCommit;
      for (const [page, at] of pending.splice(0)) this.#logged.set(page, at);
    }
  }

  close(): void {
    closeSync(this.#file);
    if (this.#wal !== null) closeSync(this.#wal);
  }
}

/** The returned function adds the parts to a running checksum, and compares that with the stored one. */
function walChecksum(isBigEndian: boolean): (parts: readonly Buffer[], stored: Buffer) => boolean {
  let [first, second] = [0, 0];
  const word = (part: Buffer, at: number): number =>
    isBigEndian ? part.readUInt32BE(at) : part.readUInt32LE(at);
  return (parts, stored) => {
    for (const part of parts) {
      for (let at = 0; at < part.length; at += 8) {
        first = (first + word(part, at) + second) >>> 0;
        second = (second + word(part, at + 4) + first) >>> 0;
      }
    }
    return first === stored.readUInt32BE(0) && second === stored.readUInt32BE(4);
  };
}

/** What is wrong with the header of a node's database. Null also when the file is no node's, or cannot be opened. */
export function headerDamage(path: string): string | null {
  try {
    using pages = disposable(new DatabasePages(path));
    if (!isNodePage(pages.page(1)) || pages.wrongField === null) return null;
    // After a crash, the write-ahead log may have a newer first page, which replaces this one.
    pages.applyWal(`${path}-wal`);
    const field = pages.wrongField;
    return field === null ? null : `its header has a wrong ${field}`;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return null;
  }
}
