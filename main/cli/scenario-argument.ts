/** Turns the argument of `simulate`, `run`, `hunt` and `export` into a scenario. It may name an algorithm instead. */
import { statSync } from "node:fs";
import { Option } from "commander";
import { infoOf } from "../../shared/kinds/algorithm/info.ts";
import { shippedAlgorithm } from "../../shared/kinds/algorithm/shipped.ts";
import type { AlgorithmInfo } from "../../shared/kinds/algorithm/types.ts";
import { LabError } from "../../shared/contract/errors.ts";
import type { World } from "../../shared/contract/studio.ts";
import { settingsFlagSchema } from "../../shared/lab/flags.ts";
import {
  defaultScenario,
  type Variant,
  variantSchema,
} from "../../shared/kinds/algorithm/scenario/default.ts";
import { parseScenario, ScenarioError } from "../../shared/scenario/parse.ts";
import { isAlgorithmFile } from "../../shared/text/code-file.ts";
import { parseText } from "../../shared/text/settings/document.ts";
import { parseBySchema } from "../../shared/text/settings/shape.ts";
import { describeAlgorithm } from "../kinds/algorithm/jobs.ts";
import { readAlgorithm } from "../kinds/algorithm/read.ts";
import { namingCopy, type Playable, withAlgorithm } from "../scenario/locate-code.ts";
import { type CodeFlags, readAgreedScenario } from "./allow-code.ts";
import { scenarioPath } from "./scenario-path.ts";
import { parsed } from "./typed-values.ts";

export const scenarioOrAlgorithm =
  "a scenario (YAML), an algorithm (TypeScript or JavaScript), or the name of one that comes with Lightcone";

export interface ScenarioFlags extends CodeFlags {
  readonly settings?: Readonly<Record<string, unknown>> | undefined;
}

export const settingsOption = (): Option =>
  new Option(
    "--settings <json>",
    "for an algorithm: other assumptions, nodes or options than its file has",
  ).argParser(
    parsed(
      (text) => settingsFlagSchema.safeParse(text).data ?? null,
      'a JSON object, like {"links":"lossy"}',
    ),
  );

export interface NamedScenario extends Playable {
  /** The path of the scenario or of the algorithm, or the name of a shipped algorithm. */
  readonly file: string;
  /** Present when the nodes run an algorithm. */
  readonly info?: AlgorithmInfo;
  /** Present when the argument names an algorithm, whose default scenario this is. */
  readonly variant?: Variant;
}

const otherCode = /\.([jt]sx|c?[jt]s|m[jt]s|py|java|go|rs|c|cpp|cs|kt|rb|scala|tla|erl|exs?)$/i;

/** Whether an argument names an algorithm. A file comes before a name that is built in. */
export const namesAlgorithm = (typed: string): boolean =>
  isAlgorithmFile(typed) ||
  (shippedAlgorithm(typed) !== undefined && statSync(typed, { throwIfNoEntry: false })?.isFile() !== true);

/** Runs the top level of an algorithm's file: if the user has named it, or agrees. Rejects with one sentence. */
export async function scenarioFromArgument(
  typed: string,
  flags: ScenarioFlags,
  world: World = "simulated",
): Promise<NamedScenario> {
  if (namesAlgorithm(typed)) return scenarioOfAlgorithm(typed, variantOf(flags.settings ?? {}));
  if (otherCode.test(typed))
    throw new LabError(
      "bad_input",
      `${typed} cannot be run: an algorithm is a file whose name ends in ".ts" or ".js".`,
    );
  const file = scenarioPath(typed);
  if (flags.settings !== undefined)
    throw new LabError(
      "bad_input",
      `--settings is for an algorithm's file: for ${file}, edit its "cluster".`,
    );
  const read = withAlgorithm(await readAgreedScenario(file, flags, world), file);
  const shipped = shippedAlgorithm(read.scenario.cluster.kind);
  if (read.source === undefined) return { ...read, file, ...(shipped && { info: infoOf(shipped) }) };
  const info = await describeAlgorithm(read.source);
  return { ...read, file, info, scenario: parseScenario(read.text, file, info) };
}

async function scenarioOfAlgorithm(file: string, variant: Variant): Promise<NamedScenario> {
  const source = isAlgorithmFile(file) ? readAlgorithm(file) : undefined;
  const info = source ? await describeAlgorithm(source) : infoOf(shippedAlgorithm(file)!);
  const written = defaultScenario(file, info, variant);
  const text = source ? namingCopy(written, file, source) : written;
  try {
    return { file, text, source, info, variant, scenario: parseScenario(text, "", info) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    // The user has not seen the scenario, so its line would mislead.
    const subject =
      Object.keys(variant).length > 0 ? `--settings does not fit ${file}` : `${file} cannot be run`;
    throw new LabError("bad_input", `${subject}: ${error.message.replace(/^(:\d+)?: /, "")}`);
  }
}

/** Throws LabError. */
function variantOf(settings: Readonly<Record<string, unknown>>): Variant {
  const shape = parseBySchema(variantSchema, parseText(JSON.stringify(settings), "--settings"), "--settings");
  if ("value" in shape) return shape.value;
  throw new LabError("bad_input", new ScenarioError("--settings", null, shape.problems[0]!.message).message);
}
