/**
 * Reads and replaces small files as a whole.
 *
 * A file that is written in place is, for a while, neither the old one nor the new one. So the new bytes go to a
 * temporary file beside it, which is flushed and renamed; then the directory is flushed, since a power cut would
 * otherwise undo the rename. A reader always finds the complete old file or the complete new one.
 *
 * A crash may leave a temporary file. Its name ends in `.tmp`, and the owner of the directory removes it at the next
 * opening. Source: Pillai et al. 2014, "All File Systems Are Not Created Equal", §4 (atomic replace via rename).
 */
import { dirname } from "node:path";
import { disposable } from "../../files/with-file.ts";
import type { Disk, DiskFile } from "./disk.ts";

export const temporarySuffix = ".tmp";

/** Reads the file as a whole, or up to `bytesMax`. */
export function readWhole(disk: Disk, path: string, bytesMax = Number.POSITIVE_INFINITY): Buffer {
  using file = disposable(disk.open(path, "read"));
  const bytes = Buffer.allocUnsafe(Math.min(file.size(), bytesMax));
  return bytes.subarray(0, file.read(bytes, 0));
}

/** Writes the bytes, flushes the file and closes it. */
export function writeAndClose(opened: DiskFile, bytes: Uint8Array, at: number): void {
  using file = disposable(opened);
  file.write(bytes, at);
  file.sync();
}

/**
 * Durable on return. When it throws, a reader finds the old file or the new one, and a power cut may change which of
 * them.
 */
export function replaceWhole(disk: Disk, path: string, bytes: Uint8Array): void {
  const temporary = path + temporarySuffix;
  try {
    writeAndClose(openFresh(disk, temporary), bytes, 0);
    disk.rename(temporary, path);
  } catch (error) {
    tidy(disk, temporary);
    throw error;
  }
  disk.syncDirectory(dirname(path));
}

/**
 * Removes the temporary file, which gives a full disk its room back. If that fails too, the next opening removes the
 * file.
 */
function tidy(disk: Disk, temporary: string): void {
  try {
    disk.remove(temporary);
  } catch {
    // The error of the replacement itself is the one that is reported.
  }
}

/** Opens a new file. One that an earlier crash left under this name is removed. */
function openFresh(disk: Disk, path: string): DiskFile {
  try {
    return disk.open(path, "create");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
    disk.remove(path);
    return disk.open(path, "create");
  }
}
