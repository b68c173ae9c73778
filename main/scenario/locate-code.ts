/**
 * Replaces the relative paths in a scenario's text, of code files, of a program, of a system file and of the log's
 * directory, by full ones.
 *
 * The text travels: to threads, into run and hunt folders, and into recordings. With full paths it names the same files
 * everywhere. Comments and line numbers stay as they are.
 */
import { basename, isAbsolute, resolve } from "node:path";
import { isCollection, isPair, parseDocument, visit } from "yaml";
import { codePathsOf, isNamedFile } from "../../shared/scenario/code-files.ts";
import { parseScenario, ScenarioError } from "../../shared/scenario/parse.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { workloadFileOf } from "../../shared/scenario/workload/named.ts";
import { userPath } from "../files/path.ts";
import { readText } from "../files/text.ts";
import type { ScenarioText } from "./kind-files.ts";
import type { Source } from "../../shared/guard/types.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { kindFilesOf } from "../kinds/scenario-files.ts";

/** The paths of a scenario, but for those that only its kind knows. */
export const filesOf = (scenario: Scenario): string[] =>
  [...codePathsOf(scenario), scenario.cluster.storage?.logDir ?? []].flat();

const relativeFiles = (scenario: Scenario) => filesOf(scenario).filter((file) => !isAbsolute(file));

/** `name` is the scenario's name in messages. One that `isRecorded` may lack its system file. Throws ScenarioError. */
export function locateCode(
  read: ScenarioText,
  folder: string,
  name: string,
  isRecorded = false,
): ScenarioText {
  const located = locateFiles(read, folder, name);
  return kindFilesOf(located.scenario.cluster).locate?.(located, { folder, name, isRecorded }) ?? located;
}

function locateFiles(read: ScenarioText, folder: string, name: string): ScenarioText {
  const files = relativeFiles(read.scenario);
  if (files.length === 0) return read;
  const text = withPaths(read.text, files, (file) => resolve(folder, userPath(file)));
  const scenario = parseScenario(text, name);
  const [left] = relativeFiles(scenario);
  if (left === undefined) return { text, scenario };
  throw new ScenarioError(name, null, `write the path ${left} into its field itself, without an alias`);
}

export interface Playable extends ScenarioText {
  /** The user's algorithm, which the scenario names as a file beside itself. */
  readonly source?: Source | undefined;
  /** The path from which it was read. */
  readonly algorithmFile?: string | undefined;
}

/**
 * Reads the algorithm of a located scenario. It travels with the scenario from now on, and each folder gets a copy. So a
 * run can be repeated after the file has changed, and shards on several machines have the same text. Throws TextError.
 */
export function withAlgorithm(read: ScenarioText, name: string): Playable {
  const { kind = "" } = read.scenario.cluster;
  const source = isCodeFile(kind) ? kindFilesOf({ kind }).readSource?.(kind) : undefined;
  if (source === undefined) return read;
  const text = namingCopy(read.text, kind, source);
  return { text, source, algorithmFile: kind, scenario: parseScenario(text, name) };
}

/** The text of the user's workload, if a located scenario names one. Throws TextError. */
export function workloadSourceOf(scenario: Scenario): Source | undefined {
  const path = workloadFileOf(scenario);
  return path === undefined ? path : { file: basename(path), text: readText(path, { bytesMax: 2 ** 24 }) };
}

/** The scenario with `./name` for the path `kind`. It is always spelt the same, because a hunt is known by its text. */
export const namingCopy = (text: string, kind: string, { file }: Source): string =>
  withPaths(text, [kind], () => `./${file}`);

export function withPaths(text: string, files: readonly string[], pathOf: (file: string) => string): string {
  return placesOf(files, text).reduceRight(
    (rest, { file, from, to }) => rest.slice(0, from) + JSON.stringify(pathOf(file)) + rest.slice(to),
    text,
  );
}

/** In the order of the text. */
function placesOf(files: readonly string[], text: string) {
  const places: { file: string; from: number; to: number }[] = [];
  const document = parseDocument(text);
  const parts = ["cluster", "load"].map((name) => document.get(name, true)).filter(isCollection);
  for (const part of parts)
    visit(part, {
      Scalar(key, { value, range }, parents) {
        if (key === "key" || typeof value !== "string" || !files.includes(value) || range == null) return;
        // A directory may have the name of something else, such as a node.
        const pair = parents.at(-1);
        if (isNamedFile(value) || (isPair(pair) && /^log.?dir$/i.test(String(pair.key))))
          places.push({ file: value, from: range[0], to: range[1] });
      },
    });
  return places.sort((a, b) => a.from - b.from);
}
