/**
 * Loads a CommonJS bundle with the bytecode that an earlier process compiled for it.
 *
 * V8 compiles a function at its first call. Node's own compile cache is made before a module runs, so it lacks nearly
 * all functions. This one is saved later, and holds everything that ran until then.
 *
 * V8 runs cached bytecode unchecked, and compares only the length of the source. So the file begins with a checksum of
 * both, and is used only if no other user can have written it.
 *
 * The file is named after the source, not after its path: an AppImage has another path at each start. It lies beside
 * Node's own cache, and `NODE_DISABLE_COMPILE_CACHE=1` switches both off.
 */
import {
  closeSync,
  fstatSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";

const checksumBytes = 4;
/** Each build has a cache for each use. Only so many are kept. */
const cachesMax = 48;

export interface LoadedBundle {
  readonly exports: unknown;
  /** Whether the bytecode came from the cache. */
  readonly isCached: boolean;
  /** Saves what has been compiled so far, unless another process has done it meanwhile. Never throws. */
  save(): void;
}

/**
 * `path` holds one function in ASCII, with the parameters of a CommonJS module. Without a
 * folder nothing is cached. Each `use` has its own cache, because reading bytecode takes time also if it never runs.
 */
export function loadBundle(path: string, cacheFolder: string | undefined, use = ""): LoadedBundle {
  const source = readFileSync(path);
  const seed = crc32(`bytecode of ${use}`, crc32(source));
  const cachedData = readCache(cacheFolder, seed);
  // In this encoding, a long text stays outside the heap.
  const script = new Script(source.toString("latin1"), { filename: path, cachedData });
  const run = script.runInThisContext() as (...parameters: unknown[]) => void;
  const exports = {};
  run(exports, createRequire(path), path, dirname(path));
  return {
    exports,
    isCached: script.cachedDataRejected === false,
    save() {
      if (cacheFolder === undefined) return;
      const isMissing = script.cachedDataRejected === true || readCache(cacheFolder, seed) === undefined;
      if (isMissing) writeCache(cacheFolder, seed, script.createCachedData());
    },
  };
}

const fileOf = (folder: string, seed: number): string => join(folder, `lightcone-${seed}`);

function readCache(folder: string | undefined, seed: number): Buffer | undefined {
  if (folder === undefined) return undefined;
  let handle: number | undefined;
  try {
    handle = openSync(fileOf(folder, seed), "r");
    const { uid, mode } = fstatSync(handle);
    if (process.getuid !== undefined && (uid !== process.getuid() || (mode & 0o022) !== 0)) return undefined;
    const bytes = readFileSync(handle);
    const content = bytes.subarray(checksumBytes);
    return bytes.readUInt32LE() === crc32(content, seed) ? content : undefined;
  } catch {
    return undefined;
  } finally {
    if (handle !== undefined) closeSync(handle);
  }
}

function writeCache(folder: string, seed: number, content: Buffer): void {
  const file = fileOf(folder, seed);
  const bytes = Buffer.concat([Buffer.alloc(checksumBytes), content]);
  bytes.writeUInt32LE(crc32(content, seed));
  try {
    // A new file, so that it has our owner and mode. A reader of half of it finds a wrong checksum.
    rmSync(file, { force: true });
    writeFileSync(file, bytes, { mode: 0o600, flag: "wx" });
    removeOldCaches(folder);
  } catch {
    // The disk is full or read-only: the next start compiles again.
  }
}

function removeOldCaches(folder: string): void {
  const newestFirst = readdirSync(folder)
    .filter((name) => /^lightcone-\d+$/.test(name))
    .map((name) => ({ file: join(folder, name), at: statSync(join(folder, name)).mtimeMs }))
    .toSorted((a, b) => b.at - a.at);
  for (const { file } of newestFirst.slice(cachesMax)) rmSync(file, { force: true });
}
