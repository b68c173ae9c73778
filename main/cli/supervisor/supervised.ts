/** The child's side of ./supervise.ts: it announces its exit code, and ends with its supervisor. */
import { join } from "node:path";

export const supervisionVariable = "LIGHTCONE_SUPERVISION";

export interface Supervision {
  /** The value of `check --memory`, which ./watchdog.ts enforces. */
  readonly memoryBytes: number | null;
}

/** Whether the command with these arguments runs under a supervisor. */
export const givesVerdict = ([command = ""]: readonly string[]): boolean =>
  [
    "check",
    "check-store",
    "compare",
    "explore",
    "hunt",
    "maelstrom",
    "merge-check",
    "run",
    "simulate",
    "validate",
  ].includes(command);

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
  if (workerData.memoryBytes !== null) {
    const { Worker } = process.getBuiltinModule("node:worker_threads");
    new Worker(join(import.meta.dirname, "check-watchdog.js"), { workerData }).unref();
  }
  return true;
}

/** From now on, the command ends with this code even if its process fails. */
export function announceExitCode(code: number): void {
  if (isSupervised) process.send!(code, () => undefined);
}
