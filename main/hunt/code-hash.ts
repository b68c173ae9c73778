/**
 * Identifies the code that a hunt tests, beside its scenario: modules, a program, a system file and the files that its
 * commands name. Seeds that held before an edit say nothing about the edited code, so a hunt neither resumes nor merges
 * across one. Files that these import or start are not known.
 */
import { createHash } from "node:crypto";
import { statSync } from "node:fs";
import { isAbsolute } from "node:path";
import { codePathsOf } from "../../shared/scenario/code-files.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { kindFilesOf } from "../kinds/scenario-files.ts";
import { sha256Of } from "../scenario/run-files.ts";

/** Of a located scenario; undefined if it names no code. It covers no path, so shards from several machines merge. */
export function codeHashOf(scenario: Scenario): string | undefined {
  const { codeOf, pathsOf } = kindFilesOf(scenario.cluster);
  const files = [...codePathsOf(scenario), ...((codeOf ?? pathsOf)?.(scenario) ?? [])].filter(
    (path) => isAbsolute(path) && statSync(path, { throwIfNoEntry: false })?.isFile() === true,
  );
  if (files.length === 0) return undefined;
  return createHash("sha256").update(files.map(sha256Of).join()).digest("hex");
}
