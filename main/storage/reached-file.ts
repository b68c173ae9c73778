/**
 * Notes in a file beside node.db how far the log in node.db has reached, so that a start can tell whether the log has
 * become shorter.
 *
 * Commits to node.db first lie in its write-ahead log, and SQLite ends that log at the first frame with a wrong
 * checksum. After a power cut this is right: nothing after that frame was promised. But when a bit has flipped in the
 * middle, all flushed commits after it are gone, and the rest looks like a log to which nothing more was written.
 * Nothing inside node.db can tell the two cases apart; this file can. If a log ends before the noted position, and no
 * snapshot has the rest, the start treats that as damage (./recovery).
 *
 * The file is written after the commit was flushed, and is never flushed itself: after a power cut it may be behind the
 * log, but it is never ahead of it. It is only a witness. If the disk refuses it, or the file is torn or malformed, the
 * node goes on without one. For the same reason it is not written through the disk whose faults the lab controls. A
 * file of this name that another program has written stays as it is.
 *
 * Source: "WAL-mode File Format", sqlite.org/walformat.html, §4 (recovery stops at the first frame that is not valid).
 */
import { dirname, join } from "node:path";
import { crc32 } from "node:zlib";
import type { Position } from "../../shared/node/tables/types.ts";
import { disposable } from "../files/with-file.ts";
import type { DiskFile } from "./disk/disk.ts";
import { RealDisk } from "./disk/real-disk.ts";

export const reachedPath = (dataDir: string) => join(dataDir, "log-reached");

/** Layout: magic, position as u64, CRC-32 of both; little-endian. */
const magic = Buffer.from("LCREACH1", "latin1");
const crcAt = magic.length + 8;
const fileBytes = crcAt + 4;

/** True also for a file of ours that a power cut has torn or left with zeros. */
function isOurs(file: DiskFile): boolean {
  const beginning = Buffer.alloc(magic.length);
  const read = file.read(beginning, 0);
  if (file.size() > fileBytes) return false;
  return magic.subarray(0, read).equals(beginning.subarray(0, read)) || beginning.every((byte) => byte === 0);
}

export class ReachedFile {
  readonly #disk = new RealDisk();
  readonly #path: string;
  readonly #bytes = Buffer.alloc(fileBytes);
  readonly #checked = this.#bytes.subarray(0, crcAt);
  #file: DiskFile | null = null;
  #noted: Position | null = null;
  #isGivenUp = false;

  constructor(dataDir: string) {
    this.#path = reachedPath(dataDir);
    magic.copy(this.#bytes);
  }

  /** Returns 0 when nothing was noted. */
  read(): Position {
    return this.#ignoringErrors(() => this.#read()) ?? 0;
  }

  /** Notes that the log is durable up to here. Takes a few microseconds. */
  note(position: Position): void {
    if (this.#isGivenUp || position === this.#noted) return;
    const bytes = this.#bytes;
    // Without a BigInt, because this runs in every commit.
    bytes.writeUInt32LE(position % 2 ** 32, magic.length);
    bytes.writeUInt32LE(Math.floor(position / 2 ** 32), magic.length + 4);
    bytes.writeUInt32LE(crc32(this.#checked), crcAt);
    const isWritten = this.#ignoringErrors(() => {
      this.#file ??= this.#open();
      this.#file.write(bytes, 0);
      return true;
    });
    if (isWritten === true) this.#noted = position;
    else this.#isGivenUp = this.#file === null;
  }

  /** Call it when another log takes over, whose positions may begin anew. */
  forget(): void {
    this.close();
    this.#noted = null;
    this.#ignoringErrors(() => {
      if (!this.#disk.exists(this.#path)) return;
      this.#open().close();
      this.#disk.remove(this.#path);
      this.#disk.syncDirectory(dirname(this.#path));
    });
  }

  close(): void {
    const file = this.#file;
    this.#file = null;
    this.#ignoringErrors(() => file?.close());
  }

  #read(): Position {
    if (!this.#disk.exists(this.#path)) return 0;
    using file = disposable(this.#disk.open(this.#path, "read"));
    const bytes = Buffer.alloc(fileBytes);
    const isWhole = file.size() === fileBytes && file.read(bytes, 0) === fileBytes;
    if (!isWhole || !bytes.subarray(0, magic.length).equals(magic)) return 0;
    if (crc32(bytes.subarray(0, crcAt)) !== bytes.readUInt32LE(crcAt)) return 0;
    const position = Number(bytes.readBigUInt64LE(magic.length));
    return Number.isSafeInteger(position) ? position : 0;
  }

  /** Throws when the file belongs to another program. */
  #open(): DiskFile {
    const file = this.#disk.open(this.#path, this.#disk.exists(this.#path) ? "write" : "create");
    if (isOurs(file)) return file;
    file.close();
    throw new Error(`${this.#path} is not a witness of a log`);
  }

  /** Returns undefined when the disk refuses. */
  #ignoringErrors<Result>(action: () => Result): Result | undefined {
    try {
      return action();
    } catch {
      return undefined;
    }
  }
}
