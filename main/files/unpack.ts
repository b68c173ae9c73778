/** Reads the bytes of a file piece by piece, and unpacks gzip and Zstandard on the way. */
import { createReadStream } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { pipeline, type Readable, type Transform } from "node:stream";
import { createGunzip, createZstdDecompress } from "node:zlib";

export type Packing = "gzip" | "Zstandard";

const zstdMark = "28b52ffd";
/**
 * OpenTelemetry's Collector packs each message by itself and writes its length before it. The program `zstd` cannot
 * unpack such a file, so its owner has no other way.
 */
const lengthBytes = 4;
const headBytes = 8;

export function packingOf(head: Buffer): Packing | null {
  if (head.toString("hex", 0, 2) === "1f8b") return "gzip";
  return head.toString("hex", 0, 4) === zstdMark || hasLength(head) ? "Zstandard" : null;
}

const hasLength = (head: Buffer) => head.toString("hex", lengthBytes, headBytes) === zstdMark;

/** Throws the errors of the file system and of zlib. */
export async function* unpacked(path: string, packing: Packing | null): AsyncGenerator<Buffer> {
  if (packing === null) return yield* createReadStream(path);
  if (packing === "gzip") return yield* through(createReadStream(path), createGunzip());
  const file = await open(path);
  try {
    for (let start = 0, { size } = await file.stat(); start < size;) {
      const head = await headAt(file, start);
      const [from, end] = hasLength(head)
        ? [start + lengthBytes, start + lengthBytes + Math.max(1, head.readUInt32BE()) - 1]
        : [start, size];
      // One stream for the whole file would silently drop all that follows damage between frames, and in Node 26.1
      // all frames but the first. So this continues where each stream has stopped.
      const frame = createZstdDecompress();
      yield* through(createReadStream(path, { start: from, end }), frame);
      start = from + Math.max(1, frame.bytesWritten);
    }
  } finally {
    await file.close();
  }
}

async function headAt(file: FileHandle, position: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(headBytes), 0, headBytes, position);
  return buffer.subarray(0, bytesRead);
}

async function* through(source: Readable, unpacking: Transform): AsyncGenerator<Buffer> {
  try {
    // An error of either stream reaches whoever reads the second.
    yield* pipeline(source, unpacking, () => undefined);
  } finally {
    source.destroy();
  }
}
