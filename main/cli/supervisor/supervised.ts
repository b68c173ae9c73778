/** The child's side of ./supervise.ts: it announces its exit code, and ends with its supervisor. */
import { join } from "node:path";
import { Worker } from "node:worker_threads";

export const supervisionVariable = "LIGHTCONE_SUPERVISION";

export interface Supervision {
  /** The process id of the supervisor. */
  readonly parent: number;
  /** A check blocks its main thread, so it needs ./watchdog.ts. */
  readonly isCheck: boolean;
  readonly memoryBytes: number | null;
}

let isSupervised = false;

const die = () => process.kill(process.pid, "SIGKILL");

/** Returns false in a process without a supervisor. */
export function joinSupervisor(): boolean {
  const given = process.env[supervisionVariable];
  if (given === undefined) return false;
  // A user's program may start Lightcone again.
  delete process.env[supervisionVariable];
  isSupervised = true;
  if (!process.connected) die();
  process.on("disconnect", die);
  process.channel?.unref();
  const workerData = JSON.parse(given) as Supervision;
  if (workerData.isCheck) new Worker(join(import.meta.dirname, "check-watchdog.js"), { workerData }).unref();
  return true;
}

/** From now on, the command ends with this code even if its process fails. */
export function announceExitCode(code: number): void {
  if (isSupervised) process.send!(code, () => undefined);
}
