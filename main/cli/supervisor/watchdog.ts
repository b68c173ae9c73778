/** The watchdog of a check: a thread that ends the process when it exceeds `--memory`. */
import { writeSync } from "node:fs";
import { workerData } from "node:worker_threads";
import { baseMb } from "./memory.ts";
import type { Supervision } from "./supervised.ts";

const { memoryBytes } = workerData as Supervision;
/** The process grows between two looks. */
const marginMb = 10;
const bytesMax = memoryBytes! + (baseMb - marginMb) * 2 ** 20;
const lookMs = 10;

setInterval(() => {
  if (process.memoryUsage.rss() <= bytesMax) return;
  try {
    // The supervisor knows these words from V8.
    writeSync(2, "\nFATAL ERROR: out of memory\n");
  } finally {
    process.kill(process.pid, "SIGKILL");
  }
}, lookMs);
