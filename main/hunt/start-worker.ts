/** Starts ./worker.ts: as a thread, or in a guarded process if it runs a user's algorithm. */
import type { EventEmitter } from "node:events";
import { Worker } from "node:worker_threads";
import { GuardedWorker } from "../kinds/hunts.ts";
import { reportingHangs } from "../plug-ins/hung-module.ts";
import type { ToWorker, WorkerSetup } from "./messages.ts";

export interface HuntWorker extends EventEmitter {
  postMessage(message: ToWorker): void;
  terminate(): Promise<unknown>;
}

export const startWorker = (entry: string, workerData: WorkerSetup): HuntWorker =>
  workerData.source === undefined
    ? reportingHangs(new Worker(entry, { workerData }))
    : new GuardedWorker(entry, { workerData });
