/**
 * Damages a node's files on purpose, and undoes the damage.
 *
 * Overwritten bytes are kept, so that an undo restores exactly them. An undo is possible only while the damage is
 * unchanged: if the node has written there since, putting old bytes back would be new damage.
 *
 * Guarantee: nothing is ever written outside of the data directory and the lab's own directory of logs, or to a file
 * that the node has not written, whatever a name or a link says.
 */
import { fstatSync, ftruncateSync, lstatSync, readSync, realpathSync, writeSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, sep } from "node:path";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import type { FileDamage } from "../../../shared/contract/storage.ts";
import { isNodeFile } from "../../storage/directory-contents.ts";
import { withFile } from "../../files/with-file.ts";
import { logFolder } from "../../storage/log/segment-files.ts";
import { outerLogOf } from "./outer-log.ts";

/** Damage to the bytes of a file. A record is turned into this, at its place. */
export type ByteDamage = Exclude<FileDamage, { readonly kind: "record" }>;

/** Damage that can be made once, and undone while it is unchanged. */
export interface PlannedDamage {
  readonly make: () => void;
  /** Whether the damage is still there, unchanged. */
  readonly stands: () => boolean;
  readonly undo: () => void;
}

interface Stretch {
  readonly offset: number;
  readonly before: Buffer;
  readonly after: Buffer;
}

/** Number of bytes that may be kept for an undo. */
const keptBytesMax = 64 * 1024 * 1024;
/** Limit for one stretch, because it is compared whenever somebody asks whether it can be undone. */
const stretchBytesMax = 1024 * 1024;

/** Changes nothing yet. Throws LabError when the damage is not possible. */
export function planDamage(dataDir: string, damage: ByteDamage): PlannedDamage {
  const path = pathWithin(dataDir, damage.file);
  return damage.kind === "truncate"
    ? cutting(path, damage.file, damage.bytes)
    : overwriting(
        path,
        withNodeFile(path, "r", (file) => stretchesOf(file, damage)),
      );
}

/** The path of a regular file in the data directory. Throws LabError. */
export function pathWithin(dataDir: string, name: string): string {
  const path = join(dataDir, name);
  const inside = relative(dataDir, path);
  if (isAbsolute(name) || inside === "" || inside.split(sep)[0] === "..") {
    throw badInput(
      `"${name}" is not in the data directory: use a file name from the node's storage listing.`,
    );
  }
  try {
    // A file with a second name (a hard link) may also be in use somewhere else.
    const found = lstatSync(path);
    const isFile = found.isFile() && found.nlink === 1;
    const outer = dirname(inside) === logFolder ? outerLogOf(dataDir) : null;
    const place =
      outer === null ? join(realpathSync(dataDir), inside) : join(realpathSync(outer), basename(inside));
    const isWithin = realpathSync(path) === place;
    if (isFile && isWithin && isNodeFile(inside)) return path;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw unusable(name, error);
    throw badInput(`There is no file ${name} in ${dataDir}: look at the storage again.`);
  }
  throw badInput(
    `${name} is not a file that this node has written: choose a file from the node's storage listing.`,
  );
}

function stretchesOf(file: number, damage: Exclude<ByteDamage, { readonly kind: "truncate" }>): Stretch[] {
  switch (damage.kind) {
    case "flip-bit": {
      const before = bytesAt(file, damage, damage.offset, 1);
      return [{ offset: damage.offset, before, after: Buffer.from([before[0]! ^ (1 << damage.bit)]) }];
    }
    case "zero": {
      const before = bytesAt(file, damage, damage.offset, damage.bytes);
      return [{ offset: damage.offset, before, after: Buffer.alloc(damage.bytes) }];
    }
    case "swap": {
      const { offset, other, bytes } = damage;
      if (Math.abs(offset - other) < bytes)
        throw badInput(`The two blocks overlap: they must be ${bytes} bytes apart or more.`);
      const [one, two] = [bytesAt(file, damage, offset, bytes), bytesAt(file, damage, other, bytes)];
      return [
        { offset, before: one, after: two },
        { offset: other, before: two, after: one },
      ];
    }
  }
}

function overwriting(path: string, stretches: readonly Stretch[]): PlannedDamage {
  if (stretches.every(({ before, after }) => before.equals(after)))
    throw badInput("That would change nothing: these bytes already have those values.");
  const write = (which: "before" | "after") =>
    withNodeFile(path, "r+", (file) => {
      for (const stretch of stretches) writeAll(file, stretch[which], stretch.offset);
    });
  return {
    make: () => write("after"),
    stands: () =>
      holds(path, (file) =>
        stretches.every(({ offset, after }) => readAt(file, offset, after.length).equals(after)),
      ),
    undo: () => write("before"),
  };
}

function cutting(path: string, name: string, bytes: number): PlannedDamage {
  const tail = withNodeFile(path, "r", (file) => {
    const { size } = fstatSync(file);
    if (bytes >= size) throw badInput(`${name} has ${size} bytes: truncate it to fewer than that.`);
    if (size - bytes > keptBytesMax)
      throw badInput(
        `That would cut off ${size - bytes} bytes, and the lab keeps at most ${keptBytesMax} bytes to undo a truncation.`,
      );
    return readAt(file, bytes, size - bytes);
  });
  return {
    make: () => withNodeFile(path, "r+", (file) => ftruncateSync(file, bytes)),
    stands: () => holds(path, (file) => fstatSync(file).size === bytes),
    undo: () => withNodeFile(path, "r+", (file) => writeAll(file, tail, bytes)),
  };
}

function bytesAt(file: number, { file: name }: ByteDamage, offset: number, bytes: number): Buffer {
  const { size } = fstatSync(file);
  if (bytes > stretchBytesMax)
    throw badInput(`${bytes} bytes are too many at once: at most ${stretchBytesMax}.`);
  if (offset + bytes > size)
    throw badInput(
      `${name} has ${size} bytes, and the damage would reach to byte ${offset + bytes}: choose an offset within the file.`,
    );
  return readAt(file, offset, bytes);
}

function readAt(file: number, offset: number, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  return buffer.subarray(0, readSync(file, buffer, 0, bytes, offset));
}

function writeAll(file: number, bytes: Buffer, offset: number): void {
  for (let done = 0; done < bytes.length;)
    done += writeSync(file, bytes, done, bytes.length - done, offset + done);
}

function withNodeFile<Result>(path: string, flags: "r" | "r+", act: (file: number) => Result): Result {
  try {
    return withFile(path, flags, act);
  } catch (error) {
    throw error instanceof LabError ? error : unusable(path, error);
  }
}

/** Returns false also when the file is gone. */
function holds(path: string, isSo: (file: number) => boolean): boolean {
  try {
    return withNodeFile(path, "r", isSo);
  } catch (error) {
    if (error instanceof LabError) return false;
    throw error;
  }
}

const unusable = (name: string, error: unknown) =>
  new LabError("refused", `${name} cannot be used (${(error as Error).message}).`);
