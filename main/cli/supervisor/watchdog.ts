/** The watchdog of a check: a thread that ends the process when it exceeds `--memory`, or has lost its supervisor. */
import { writeSync } from "node:fs";
import { workerData } from "node:worker_threads";
import { baseMb } from "./memory.ts";
import type { Supervision } from "./supervised.ts";

const { parent, memoryBytes } = workerData as Supervision;
/** The process grows between two looks. */
const marginMb = 10;
const bytesMax = (memoryBytes ?? Infinity) + (baseMb - marginMb) * 2 ** 20;
const lookMs = memoryBytes === null ? 200 : 10;

setInterval(() => {
  if (process.ppid !== parent) process.kill(process.pid, "SIGKILL");
  if (process.memoryUsage.rss() <= bytesMax) return;
  try {
    // The supervisor knows these words from V8.
    writeSync(2, "\nFATAL ERROR: out of memory\n");
  } finally {
    process.kill(process.pid, "SIGKILL");
  }
}, lookMs);
