/**
 * The process of a guarded worker (./guarded-worker.ts). Its second thread runs the user's code. The first one passes
 * messages on, reads from the beacon where that code is, and reports a call that takes too much time or memory.
 */
import { setEnvironmentData, Worker } from "node:worker_threads";
import { beaconSlots, type CodeError } from "../../../shared/guard/types.ts";
import { beaconKey, compilingLine, type FromWatchdog, type Loading, type ToWatchdog } from "./messages.ts";

/** Time is counted in looks, so that a suspended process or a sleeping laptop does not use it up. */
const lookMs = 20;
const callSecondsMax = 5;
const callBytesMax = 2 ** 29;
const heapMbMax = 4_096;

const beacon = new Int32Array(new SharedArrayBuffer(beaconSlots.length * Int32Array.BYTES_PER_ELEMENT));
const report = (message: FromWatchdog) => void process.send!(message, () => undefined);

let worker: Worker;
let loaded: Loading["loading"] = { file: "", parts: new Map() };
/** The call that was running at the last look. */
let call = { number: 0, looks: 0, bytesBefore: 0, line: 0 };

function look(): void {
  const [line, entry, number] = [beaconSlots.line, beaconSlots.entry, beaconSlots.calls].map((slot) =>
    Atomics.load(beacon, slot),
  ) as [number, number, number];
  const bytes = process.memoryUsage.rss();
  if (line === 0 || number !== call.number) {
    if (call.line !== 0) report({ kind: "place", place: null });
    call = { number, looks: 0, bytesBefore: bytes, line: 0 };
    if (line === 0) return;
  }
  if (line !== call.line) {
    const place = { file: loaded.file, part: loaded.parts.get(entry) ?? null };
    report({ kind: "place", place: { ...place, line: line === compilingLine ? null : line } });
    call.line = line;
  }
  if (bytes - call.bytesBefore > callBytesMax) report({ kind: "full" });
  else if (++call.looks * lookMs > callSecondsMax * 1_000) report({ kind: "hung", seconds: callSecondsMax });
}

/** An error arrives from the thread with its fields, but without its class. */
function failureOf(error: Error): FromWatchdog {
  const { code, file, line, reason } = error as NodeJS.ErrnoException & CodeError;
  if (reason !== undefined) return { kind: "mistake", file, line, reason };
  return code === "ERR_WORKER_OUT_OF_MEMORY" ? { kind: "full" } : { kind: "failed", why: error.message };
}

function start(entry: string, workerData: unknown): Worker {
  setEnvironmentData(beaconKey, beacon);
  setInterval(look, lookMs);
  return new Worker(entry, { workerData, resourceLimits: { maxOldGenerationSizeMb: heapMbMax } })
    .on("message", (message: object) => {
      if ("loading" in message) loaded = (message as Loading).loading;
      else report({ kind: "message", message });
    })
    .on("error", (error: Error) => report(failureOf(error)))
    .on("exit", () => report({ kind: "failed", why: "The thread of the algorithm ended unexpectedly." }));
}

// A terminal sends these to its whole group. The parent decides what they mean.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => undefined);
process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));
process.on("message", (message: ToWatchdog) => {
  if (message.kind === "start") worker = start(message.entry, message.workerData);
  else worker.postMessage(message.message);
});
