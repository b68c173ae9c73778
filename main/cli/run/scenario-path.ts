/** Finds the scenarios and the published bugs that come with Lightcone by their names. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { installedPath } from "../../files/installation.ts";

export const shippedScenarios = installedPath("assets", "scenarios");
export const publishedBugs = installedPath("assets", "algorithms", "published");

/** The file that an argument names. A shipped scenario counts only if no file has that name. Its number is optional. */
export function scenarioPath(typed: string): string {
  if (existsSync(typed) || basename(typed) !== typed) return typed;
  const name = typed.endsWith(".yaml") ? typed : `${typed}.yaml`;
  const file = readdirSync(shippedScenarios).find((each) =>
    [each, each.replace(/^\d+-/u, "")].includes(name),
  );
  return file === undefined ? typed : join(shippedScenarios, file);
}

/** The algorithm file of a published bug, such as `raft-figure-8`; null for any other argument. A user's file comes first. */
export function publishedBugPath(typed: string): string | null {
  if (!/^[\w-]+$/u.test(typed) || statSync(typed, { throwIfNoEntry: false })?.isFile() === true) return null;
  const path = join(publishedBugs, `${typed}.js`);
  return existsSync(path) ? path : null;
}
