/**
 * Resolves paths as people type them. A shell replaces `~` only at the beginning of a word, so `--data-dir=~/x` arrives
 * unchanged, and so do paths from files and windows. For a folder that is really named `~`, write `./~`.
 */
import { homedir } from "node:os";
import { isAbsolute, join, relative, sep } from "node:path";
import { badInput } from "../../shared/contract/errors.ts";

/** Replaces a leading `~` by the home folder. Throws LabError for `~somebody`, which only a shell can resolve. */
export function userPath(text: string): string {
  if (!text.startsWith("~")) return text;
  const [first = "", ...others] = text.split(/[/\\]/);
  if (first === "~") return join(homedir(), ...others);
  throw badInput(
    `${text} is not understood: write the whole path of that home folder, or ./${text} for a file of this name.`,
  );
}

/** Whether the path is the folder, or lies below it. Links are not followed. */
export function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return !isAbsolute(way) && way.split(sep)[0] !== "..";
}

/** A path as one word of a shell. */
export function shellWord(path: string): string {
  if (process.platform === "win32")
    return /^[\w./:\\-]+$/.test(path) ? path : `"${path.replaceAll('"', String.raw`\"`)}"`;
  return /^[\w./:@%+=,-]+$/.test(path) ? path : `'${path.replaceAll("'", String.raw`'\''`)}'`;
}
