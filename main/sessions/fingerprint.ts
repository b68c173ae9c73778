/**
 * The fingerprint by which a session file is recognised when it is opened again. It is part of the id of the imported
 * copy, because the copy itself changes with its owner's notes.
 *
 * A long file must open at once, so only samples of it are read. Its header is among them, and that holds a checksum of
 * the whole file (./checksum.ts).
 */
import { createHash } from "node:crypto";
import { fstatSync, readSync } from "node:fs";
import { withFile } from "../files/with-file.ts";

const sampleBytes = 64 * 1024;
/** A file of up to 8 MiB is read whole. */
const samplesMax = 128;

/** `paths`: the file, and its write-ahead log if it has one. Closing them drops this process's locks on them. */
export function fingerprintOf(paths: readonly string[]): string {
  const hash = createHash("sha256");
  const sample = Buffer.allocUnsafe(sampleBytes);
  for (const path of paths) {
    withFile(path, "r", (file) => {
      const { size } = fstatSync(file);
      hash.update(`${size}:`);
      const step = Math.max(sampleBytes, Math.ceil(size / samplesMax));
      for (let position = 0; position < size; position += step)
        hash.update(sample.subarray(0, readSync(file, sample, 0, sampleBytes, position)));
    });
  }
  return hash.digest("hex").slice(0, 16);
}
