/** Checks a clock file without moving it; a starting node would set a damaged one aside. */
import { statSync } from "node:fs";
import { readClockFile } from "../../storage/clocks/clock-file.ts";
import { RealDisk } from "../../storage/disk/real-disk.ts";
import { fileReport, type FileReport, wholeFile } from "./report.ts";

/** No clock is nearly as long. */
const bytesMax = 16 * 2 ** 20;
const entriesShown = 8;

const meaning = "The node cannot know which timestamps it has given out.";
const advice =
  'Replace the file with JSON like {"node-1":42}, with a counter that the node never reached. Or start the node: without --recovery=strict, the node takes the clock from its log and advances the clock by a million.';

/** Throws what the file system throws. */
export function checkClock(path: string, file: string): FileReport {
  const { size } = statSync(path);
  const decoded =
    size > bytesMax ? { problem: "is far too long for a clock" } : readClockFile(new RealDisk(), path);
  const about = { file, what: "clock", bytes: size } as const;
  if (decoded === null) return fileReport(about, "deleted during the check");
  if ("clock" in decoded) return fileReport(about, contentsOf(decoded.clock));
  const message = `The vector clock in ${file} ${decoded.problem}.`;
  return fileReport(about, "", [
    { kind: "content", file, ...wholeFile, offset: 0, length: size, message, meaning, advice },
  ]);
}

function contentsOf(clock: Readonly<Record<string, number>>): string {
  const entries = Object.entries(clock);
  const shown = entries.slice(0, entriesShown).map(([node, counter]) => `${node}:${counter}`);
  const more = entries.length - shown.length;
  return `{${shown.join(", ")}${more > 0 ? `, and ${more} more` : ""}}`;
}
