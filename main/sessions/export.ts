/**
 * Decides where a copy of a session may be written. An exported session may be replaced without asking, since the
 * product wrote it; any other file needs `force`. A folder is never replaced, and neither is a session that a lab is
 * recording or keeps.
 */
import { lstatSync, realpathSync, rmSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import { companions, SessionFile } from "./file.ts";

/** The file to write; `path` may be a link to it. Throws LabError when it may not be written. */
export function exportTarget(path: string, ownDir: string, force: boolean): string {
  // On Windows, a name with a colon would write to a hidden stream of another file.
  if (process.platform === "win32" && basename(path).includes(":")) {
    throw badInput(`${path} cannot be a file's name on Windows: leave out the colon.`);
  }
  const target = followed(path);
  if (relative(real(ownDir), dirname(target)) === "") {
    throw badInput("That is the lab's own folder of recordings: export to another place.");
  }
  const found = lstatSync(target, { throwIfNoEntry: false });
  if (found?.isDirectory()) throw badInput(`${path} is a folder: choose another name.`);
  const log = companions.map((companion) => target + companion).find((name) => exists(name));
  // Programs reserve a name with an empty file, as mktemp makes it. Replacing that loses nothing.
  const isFree = found === undefined || (found.isFile() && found.size === 0);
  // An export is closed, and a running recording is not.
  const strange = !isFree && SessionFile.endAt(target) !== "closed" ? target : log;
  if (strange !== undefined && !force) {
    throw new LabError(
      "wrong_state",
      `${strange} is there already and is not an exported recording: choose another name, or replace it with "force": true.`,
    );
  }
  // An old write-ahead log would be taken for that of the new file.
  for (const companion of companions) rmSync(target + companion, { force: true });
  return target;
}

const exists = (path: string) => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

/** The place itself, or the file to which a link leads. A missing folder is noticed when the file is written. */
function followed(path: string): string {
  try {
    return realpathSync(path);
  } catch (error) {
    if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) {
      throw badInput(`${path} is a link that leads nowhere: choose another name.`);
    }
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") return path;
    return join(real(dirname(path)), basename(path));
  }
}

function real(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}
