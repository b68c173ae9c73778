/**
 * The files of code that a scenario mentions. They run only after the user has agreed (docs/design/plug-ins.md), so
 * every field that names such a file must be listed here.
 */
import { commandText } from "../text/command-text.ts";
import { isCodeFile, isSystemFile } from "../text/code-file.ts";
import { isProgram, programSettingsOf } from "../kinds/program/scenario/cluster.ts";
import type { Scenario } from "./schema.ts";

/** What the user agrees to: the paths, the whole command of a program as one line, or a system file with its commands. */
export function codeFilesOf({ cluster }: Pick<Scenario, "cluster">): string[] {
  if (isProgram(cluster)) return [commandText(programSettingsOf(cluster).command)];
  const paths = codePathsOf({ cluster });
  return isSystemFile(cluster.kind ?? "") ? [...paths, ...(cluster.system?.commands ?? [])] : paths;
}

export const isNamedFile = (text: string): boolean => isCodeFile(text) || isSystemFile(text);

/** The paths as they are written under `cluster`. A relative one counts from the scenario's file. */
export function codePathsOf({ cluster }: Pick<Scenario, "cluster">): string[] {
  const named = [cluster.kind, cluster.storage?.clocks, ...(cluster.modules ?? [])];
  return [...new Set(named.filter((name) => name !== undefined).filter(isNamedFile))];
}
