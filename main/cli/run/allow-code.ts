/** How a user agrees, on the command line, to run the code that a file mentions: by a flag, or by an answer. */
import { statSync } from "node:fs";
import { Option } from "commander";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import type { World } from "../../../shared/contract/studio.ts";
import { codeFilesOf, codePathsOf } from "../../../shared/scenario/code-files.ts";
import { whyOnlyReal } from "../../../shared/scenario/only-real.ts";
import { isSystemFile } from "../../../shared/text/code-file.ts";
import { escapeLine } from "../../../shared/text/escape.ts";
import type { ScenarioText } from "../../scenario/kind-files.ts";
import { readScenario } from "../../scenario/read-scenario.ts";
import { askYesOrNo } from "../../terminal/ask.ts";
import { tell } from "../../terminal/print.ts";

export interface CodeFlags {
  readonly allowCode?: boolean | undefined;
}

export const allowCodeOption = (mentioner = "the scenario"): Option =>
  new Option("--allow-code", `run the code and programs that ${mentioner} names, without asking`);

/** Reads a scenario that is going to be played. Rejects unless its code may run. */
export async function readAgreedScenario(
  file: string,
  flags: CodeFlags,
  world: World,
): Promise<ScenarioText> {
  const { formerPaths, ...read } = readScenario(file);
  if (formerPaths !== undefined)
    tell(
      `${file} was moved away from the files that it names, so it uses ${formerPaths.map(escapeLine).join(", ")}. To test other files, correct its paths.`,
    );
  const onlyReal = whyOnlyReal(read.scenario.cluster);
  if (world !== "real" && onlyReal !== null) throw new LabError("refused", onlyReal);
  await agreeToCode(file, codeFilesOf(read.scenario), flags, codePathsOf(read.scenario));
  return read;
}

/**
 * `mentioner` is the file that mentions them. `paths` leaves out the command of a program. Rejects with LabError unless
 * they exist and may run.
 */
export async function agreeToCode(
  mentioner: string,
  files: readonly string[],
  { allowCode }: CodeFlags,
  paths = files,
): Promise<void> {
  const missing = paths.find((file) => statSync(file, { throwIfNoEntry: false }) === undefined);
  if (missing !== undefined)
    throw badInput(`${mentioner} names ${missing}, which does not exist: correct the path.`);
  if (files.length === 0 || allowCode === true) return;
  // A system file comes with its commands, which have commas and spaces of their own.
  const shown = files.some(isSystemFile)
    ? `\n${files.map(escapeLine).join("\n")}\n`
    : ` ${files.join(", ")}. `;
  const fact = `${mentioner} names code, which would run with all your rights:${shown}`;
  if (!process.stdin.isTTY || !process.stderr.isTTY)
    throw new LabError("needs_agreement", `${fact}If you trust it, add --allow-code.`);
  tell(fact.trimEnd());
  if (!(await askYesOrNo("Run it?", process.stderr)))
    throw new LabError(
      "needs_agreement",
      "Nothing was run. To agree without this question, add --allow-code.",
    );
}
