/**
 * The checksum of a finished recording. SQLite notices damage to its own structures, but not a flipped bit within a
 * value, which would silently change a key or a clock.
 *
 * The checksum is the CRC-32 of the whole file. It is stored in the four bytes of the header that SQLite leaves to
 * applications (the user version), which count as zero in the computation. A value of zero means that there is no
 * checksum: the file is being recorded, its lab was killed, or an earlier version closed it.
 *
 * Both functions open the file themselves. No other connection of this process may have it open, because closing a file
 * drops all locks that the process holds on it.
 *
 * Source: "Database File Format", sqlite.org/fileformat.html, §1.3 (offset 60).
 */
import { fstatSync, readSync, writeSync } from "node:fs";
import { crc32 } from "node:zlib";
import { withFile } from "../files/with-file.ts";

const checksumAt = 60;
const checksumBytes = 4;

export function writeChecksum(path: string): void {
  withFile(path, "r+", (file) => {
    const checksum = Buffer.alloc(checksumBytes);
    checksum.writeUInt32BE(checksumOf(file));
    writeSync(file, checksum, 0, checksumBytes, checksumAt);
  });
}

/** Returns true also when there is no checksum. Takes about a second for a gigabyte. */
export function isChecksumValid(path: string, onProgress?: (share: number) => void): boolean {
  return withFile(path, "r", (file) => {
    const checksum = Buffer.alloc(checksumBytes);
    readSync(file, checksum, 0, checksumBytes, checksumAt);
    const stored = checksum.readUInt32BE();
    return stored === 0 || stored === checksumOf(file, onProgress);
  });
}

function checksumOf(file: number, onProgress?: (share: number) => void): number {
  const { size } = fstatSync(file);
  const chunk = Buffer.allocUnsafe(1 << 20);
  let checksum = 0;
  for (let position = 0; ;) {
    const read = readSync(file, chunk, 0, chunk.length, position);
    if (read === 0) return checksum;
    if (position === 0) chunk.fill(0, checksumAt, checksumAt + checksumBytes);
    checksum = crc32(chunk.subarray(0, read), checksum);
    position += read;
    onProgress?.(position / size);
  }
}
