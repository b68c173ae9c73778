/** The command that a hunt offers after `keep:`. It writes a failure as a test beside the scenario that was hunted. */
import { existsSync } from "node:fs";
import { basename, dirname, extname, join, relative } from "node:path";
import { commandLine } from "../../../shared/report/ending.ts";
import { codeFilesOf } from "../../../shared/scenario/code-files.ts";
import { isOnlyReal } from "../../../shared/scenario/only-real.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { isAlgorithmFile } from "../../../shared/text/code-file.ts";
import { installedPath } from "../../files/installation.ts";
import { isWithin, shellWord } from "../../files/path.ts";
import { isResult } from "../../hunt/kept-scenario.ts";
import type { KeptRun } from "./real.ts";

interface Origin {
  readonly scenario: Scenario | null;
  /** The scenario or algorithm that was hunted, if it has a file. */
  readonly file?: string | undefined;
  /** The user's algorithm, if its place is known. */
  readonly algorithmFile?: string | undefined;
}

const isShipped = (path: string): boolean => isWithin(installedPath("assets"), path);

/** The path from the working directory. Undefined for the copy in the folder of a run or a hunt. */
const ownFile = (path: string | undefined): string | undefined =>
  path === undefined || isResult(path) ? undefined : relative(".", path);

/** Null without a failed run, and where the user has nothing to mend. */
export function keepCommandOf(
  run: KeptRun | undefined,
  { scenario, file, algorithmFile }: Origin,
): string | null {
  if (run === undefined || scenario === null || [file, algorithmFile].some((path) => path && isShipped(path)))
    return null;
  if (!isOnlyReal(scenario.cluster) && codeFilesOf(scenario).length === 0) return null;
  const { kind } = scenario.cluster;
  const algorithm = isAlgorithmFile(kind)
    ? ` --algorithm ${shellWord(ownFile(algorithmFile) ?? basename(kind))}`
    : "";
  const original = ownFile(file);
  const stem =
    original === undefined
      ? stemOf(scenario)
      : join(dirname(original), basename(original, extname(original)));
  return `lightcone keep ${shellWord(run.folder)} ${shellWord(freeName(`${stem}-seed-${run.seed}`))}${algorithm}`;
}

const stemOf = ({ name }: Scenario): string =>
  (name.toLowerCase().match(/[a-z\d]+/g) ?? ["failure"]).join("-");

function freeName(stem: string): string {
  for (let number = 1; ; number++) {
    const file = `${stem}${number === 1 ? "" : `-${number}`}.yaml`;
    if (!existsSync(file)) return file;
  }
}

export const keepLines = (command: string | null): string[] =>
  command === null ? [] : [commandLine("keep", command)];
