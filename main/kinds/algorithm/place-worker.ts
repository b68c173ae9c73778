/** The program of the guarded worker in which the installed lab runs the jobs of the place Algorithm. */
import { parentPort, workerData } from "node:worker_threads";
import { answerJob } from "../../../shared/kinds/algorithm/lab/jobs.ts";
import type { JobRequest } from "../../../shared/kinds/algorithm/lab/queue.ts";
import { nativeHasher } from "../../scenario/native-hasher.ts";
import { loadGuarded } from "./load-guarded.ts";

const port = parentPort!;
port.on("message", ({ name, params }: JobRequest) => {
  const began = performance.now();
  const elapsedMs = () => performance.now() - began;
  const host = { version: workerData as string, load: loadGuarded, hasher: nativeHasher, elapsedMs };
  port.postMessage(answerJob(name, params, host));
});
