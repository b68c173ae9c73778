/** Tells a process that a person or the system has ended, as for lack of memory, from one that has crashed. */
import { convertProcessSignalToExitCode } from "node:util";

/** A shell reports the signal of its child as 128 plus its number. */
export const isEndedFromOutside = (exit: {
  readonly code: number | null;
  readonly signal: string | null;
}): boolean =>
  (["SIGKILL", "SIGTERM", "SIGINT", "SIGHUP"] as const).some(
    (name) => exit.signal === name || exit.code === convertProcessSignalToExitCode(name),
  );
