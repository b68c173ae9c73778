/**
 * Replaces the full paths in a scenario's text by relative ones: the reverse of ./locate-code.ts.
 *
 * A file with full paths that is copied with its project goes on testing the first copy, and nothing says so.
 */
import { dirname, isAbsolute, parse, relative, resolve, sep } from "node:path";
import { isWithin } from "../files/path.ts";
import { kindFilesOf } from "../kinds/scenario-files.ts";
import type { ScenarioText } from "./kind-files.ts";
import { filesOf, withPaths } from "./locate-code.ts";

/** The full paths that a located scenario has. */
export const fullPathsOf = ({ scenario }: Pick<ScenarioText, "scenario">): string[] =>
  [...filesOf(scenario), ...(kindFilesOf(scenario.cluster).pathsOf?.(scenario) ?? [])].filter(isAbsolute);

/** The text of a located scenario, for a file in `folder`. */
export function withRelativePaths({ text, scenario }: ScenarioText, folder: string): string {
  const pathOf = (path: string) => pathFrom(resolve(folder), path);
  const changed = filesOf(scenario).filter((path) => isAbsolute(path) && pathOf(path) !== path);
  const read = { text: withPaths(text, changed, pathOf), scenario };
  return kindFilesOf(scenario.cluster).withPaths?.(read, pathOf) ?? read.text;
}

/** A path that shares only the root with the folder stays: /usr/bin/python3 does not move with a project. */
export function pathFrom(folder: string, path: string): string {
  let top = folder;
  while (dirname(top) !== parse(top).root) top = dirname(top);
  if (!isWithin(top, path)) return path;
  const way = relative(folder, path).split(sep).join("/");
  return way.startsWith("../") ? way : `./${way}`;
}
