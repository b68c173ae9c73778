/** Ends a driver's process from inside, from either of its threads. */
import { writeSync } from "node:fs";
import { type DriverFailure, lastWordsFd } from "./messages.ts";

/** Also ends the programs that the driver has started, because the lab may be gone. */
export function endDriver(fault?: DriverFailure): void {
  try {
    if (fault !== undefined) writeSync(lastWordsFd, `${JSON.stringify(fault)}\n`);
  } finally {
    process.kill(process.platform === "win32" ? process.pid : -process.pid, "SIGKILL");
  }
}
