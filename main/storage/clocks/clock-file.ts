/** Reads the files of the file store. Also for callers that only look: nothing is locked, changed or set aside. */
import { join } from "node:path";
import type { NodeId } from "../../../shared/ids.ts";
import { decodeText, TextError } from "../../../shared/text/decode.ts";
import type { Disk } from "../disk/disk.ts";
import { type DecodedClock, decodeClock } from "./clock-text.ts";

/** Room for some 100,000 nodes with the longest names. A larger file is not a clock, and is not read. */
const clockFileBytesMax = 8 << 20;

export const clockFile = (dir: string, node: NodeId) => join(dir, `${node}.clock.json`);

/** Returns null when there is no file. Throws what the disk throws. */
export function readClockFile(disk: Disk, path: string): DecodedClock | null {
  if (!disk.exists(path)) return null;
  const file = disk.open(path, "read");
  try {
    const size = file.size();
    if (size > clockFileBytesMax) return { problem: `has ${size} bytes, more than any clock` };
    const bytes = Buffer.alloc(size);
    return decodeClock(decodeText(bytes.subarray(0, file.read(bytes, 0)), path));
  } catch (error) {
    if (error instanceof TextError) return { problem: "is not a text in UTF-8" };
    throw error;
  } finally {
    file.close();
  }
}
