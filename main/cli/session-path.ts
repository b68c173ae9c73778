/** Finds the session that an argument names: a file, or the recording in the folder of a run. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { LabError } from "../../shared/contract/errors.ts";

export function sessionPath(typed: string): string {
  const path = statSync(typed, { throwIfNoEntry: false })?.isDirectory()
    ? join(typed, "session.lightcone")
    : typed;
  if (!existsSync(path)) throw new LabError("bad_input", `There is no file ${path}.`);
  return path;
}
