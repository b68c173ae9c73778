import { readdirSync, readlinkSync } from "node:fs";
import { join } from "node:path";

function fileOf(handle: string): string {
  try {
    return readlinkSync(join("/proc/self/fd", handle));
  } catch {
    return ""; // The list itself was open while it was read.
  }
}

/** The files below `dir` that this process has open. Only Linux tells; on Windows such a folder cannot be deleted. */
export function openFiles(dir: string): string[] {
  if (process.platform !== "linux") return [];
  return readdirSync("/proc/self/fd")
    .map(fileOf)
    .filter((file) => file.startsWith(dir));
}
