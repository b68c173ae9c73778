/**
 * Lets the scenario of a hunt's run be played after it was moved by hand.
 *
 * Its paths are relative, so that a copy of the project tests that copy. But scripts also archive a hunt's folder, or
 * copy the file alone, and rely on full paths. So comments at its end have the full paths too. They count only when a
 * relative path leads nowhere.
 */
import { existsSync, statSync } from "node:fs";
import { resolve } from "node:path";
import type { ScenarioText } from "./kind-files.ts";
import { fullPathsOf, pathFrom, withRelativePaths } from "./relative-paths.ts";

/** Both paths are written as in JSON, so that the comment stays on one line. */
const commentOf = (relative: string, full: string): string =>
  `# If this file is moved away from ${JSON.stringify(relative)}, it uses ${JSON.stringify(full)}.\n`;

const quoted = String.raw`("(?:[^"\\\x00-\x1f]|\\["\\bfnrt]|\\u[\da-f]{4})*")`;
const comments = new RegExp(
  String.raw`^# If this file is moved away from ${quoted}, it uses ${quoted}\.(?:\r?\n|$)`,
  "gm",
);

/** The text of a located scenario, for a file in `folder`: with relative paths, and a comment for each. */
export function withFormerPaths(read: ScenarioText, folder: string): string {
  const text = withRelativePaths(read, folder);
  const added = [...new Set(fullPathsOf(read))].flatMap((full) => {
    const relative = pathFrom(resolve(folder), full);
    return relative === full ? [] : [commentOf(relative, full)];
  });
  return added.length === 0 || text.endsWith("\n") ? text + added.join("") : `${text}\n${added.join("")}`;
}

/**
 * Takes the comments out of a text that was read in `folder`. If the file was moved, all its full paths are put back, so
 * that it never mixes two copies of a project. Otherwise `formerPaths` is empty.
 */
export function followMove(written: string, folder: string): { text: string; formerPaths: string[] } {
  const text = written.replaceAll(comments, "");
  const paths = Array.from(written.matchAll(comments), ([, relative, full]) => ({
    relative: JSON.parse(relative!) as string,
    full: JSON.parse(full!) as string,
  })).filter(({ relative, full }) => replacePath(text, relative, full) !== text);
  // A missing directory does not show a move: a run may be going to make it.
  const isMoved = paths.some(({ relative, full }) => !existsSync(resolve(folder, relative)) && isFile(full));
  if (!isMoved) return { text, formerPaths: [] };
  return {
    text: paths.reduce((rest, { relative, full }) => replacePath(rest, relative, full), text),
    formerPaths: paths.map(({ full }) => full),
  };
}

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

const escaped = (path: string): string => JSON.stringify(path).slice(1, -1);

/** A path is a whole text in quotes, or the value of a program's flag, as in "--plan=../plan.txt". */
const replacePath = (text: string, from: string, to: string): string =>
  text
    .replaceAll(`"${escaped(from)}"`, () => `"${escaped(to)}"`)
    .replaceAll(`=${escaped(from)}"`, () => `=${escaped(to)}"`);
