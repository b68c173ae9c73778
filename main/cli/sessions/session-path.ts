/** Finds the session that an argument names: a file, or the recording in the folder of a run. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { badInput } from "../../../shared/contract/errors.ts";

/** The file need not exist. */
export const sessionFileOf = (typed: string): string =>
  statSync(typed, { throwIfNoEntry: false })?.isDirectory() ? join(typed, "session.lightcone") : typed;

/** Throws LabError when there is no such file. */
export function sessionPath(typed: string): string {
  const path = sessionFileOf(typed);
  if (!existsSync(path)) throw badInput(`There is no file ${path}.`);
  return path;
}
