/** Loaded into a node with `--import`. Answers each message of its parent with a reading. */
import { getHeapStatistics } from "node:v8";

export interface Reading {
  /** The longest time between two runs of a timer since the last reading: in processor time, and by the clock. */
  readonly stallMs: number;
  readonly stallWallMs: number;
  /** After a collection. */
  readonly heapBytes: number;
}

function times() {
  const { user, system } = process.threadCpuUsage();
  return { busy: (user + system) / 1_000, wall: performance.now() };
}

let last = times();
let stallMs = 0;
let stallWallMs = 0;
setInterval(() => {
  const now = times();
  stallMs = Math.max(stallMs, now.busy - last.busy);
  stallWallMs = Math.max(stallWallMs, now.wall - last.wall);
  last = now;
}, 10).unref();

process.on("message", () => {
  globalThis.gc!();
  process.send!({ stallMs, stallWallMs, heapBytes: getHeapStatistics().used_heap_size } satisfies Reading);
  stallMs = stallWallMs = 0;
  last = times();
});
