/**
 * Replaces the relative paths in a scenario's text, of code files, of a program, of a system file and of the log's
 * directory, by full ones.
 *
 * The text travels: to threads, into run and hunt folders, and into recordings. With full paths it names the same files
 * everywhere. Comments and line numbers stay as they are.
 */
import { existsSync } from "node:fs";
import { isAbsolute, resolve } from "node:path";
import { isCollection, isMap, isPair, isScalar, isSeq, parseDocument, visit } from "yaml";
import type { AlgorithmSource } from "../../shared/kinds/algorithm/types.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { codePathsOf, isNamedFile } from "../../shared/scenario/code-files.ts";
import { parseScenario, ScenarioError } from "../../shared/scenario/parse.ts";
import { isProgram, programSettingsOf } from "../../shared/kinds/program/scenario/cluster.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { isSystem } from "../../shared/kinds/system/scenario/cluster.ts";
import { settingsOf } from "../../shared/kinds/system/settings.ts";
import { isSameJson } from "../../shared/text/canonical.ts";
import { isAlgorithmFile, isSystemFile } from "../../shared/text/code-file.ts";
import { parseText } from "../../shared/text/settings/document.ts";
import { readAlgorithm } from "../kinds/algorithm/read.ts";
import { userPath } from "../files/path.ts";
import { resolveCommand } from "../kinds/program/lab/command.ts";
import { namedSystem } from "../kinds/system/named-system.ts";
import type { ScenarioText } from "./kind-files.ts";

const relativeFiles = (scenario: Scenario) =>
  [...codePathsOf(scenario), scenario.cluster.storage?.logDir ?? []]
    .flat()
    .filter((file) => !isAbsolute(file));

/** `name` is the scenario's name in messages. One that `isRecorded` may lack its system file. Throws ScenarioError. */
export function locateCode(
  read: ScenarioText,
  folder: string,
  name: string,
  isRecorded = false,
): ScenarioText {
  if (isProgram(read.scenario.cluster)) return locateProgram(read, folder, name);
  const located = locateFiles(read, folder, name);
  const { kind = "" } = located.scenario.cluster;
  if (isRecorded && isSystemFile(kind) && !existsSync(kind)) return located;
  return isSystem(located.scenario.cluster) ? withSystem(located, name) : located;
}

function locateFiles(read: ScenarioText, folder: string, name: string): ScenarioText {
  const files = relativeFiles(read.scenario);
  if (files.length === 0) return read;
  const text = withPaths(read.text, files, (file) => resolve(folder, userPath(file)));
  const scenario = parseScenario(text, name);
  const [left] = relativeFiles(scenario);
  if (left === undefined) return { text, scenario };
  throw new ScenarioError(name, null, `write the path ${left} into "cluster" itself, without an alias`);
}

/** Reads the system file, and checks the scenario against it. Nothing runs. */
function withSystem({ text, scenario }: ScenarioText, name: string): ScenarioText {
  const { kind, settings = {} } = scenario.cluster;
  const atLine = <Result>(path: readonly string[], work: () => Result): Result => {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      throw new ScenarioError(name, parseText(text, name).lineOf(["cluster", ...path]), error.message);
    }
  };
  const system = atLine(["kind"], () => namedSystem(kind!));
  for (const [setting, value] of Object.entries(settings))
    atLine(["settings", setting], () => settingsOf(system.info, { [setting]: value }));
  return { text, scenario: parseScenario(text, name, undefined, system) };
}

const commandIn = ({ cluster }: Scenario) => programSettingsOf(cluster).command;

/** Also checks that the program can run, without starting it. */
function locateProgram(read: ScenarioText, folder: string, name: string): ScenarioText {
  const refusal = (message: string) =>
    new ScenarioError(name, parseText(read.text, name).lineOf(["cluster", "settings", "command"]), message);
  const written = commandIn(read.scenario);
  let command: string[];
  try {
    command = resolveCommand(written, folder);
  } catch (error) {
    throw error instanceof LabError ? refusal(error.message.replace(/^There /, "there ")) : error;
  }
  const text = wordsOfCommand(read.text).reduceRight<string>((rest, word, index) => {
    if (!isScalar(word) || word.range == null || command[index] === written[index]) return rest;
    const [from, to] = word.range;
    const lineEnds = rest.slice(from, to).match(/\n*$/)![0];
    return rest.slice(0, from) + JSON.stringify(command[index]) + lineEnds + rest.slice(to);
  }, read.text);
  const scenario = parseScenario(text, name);
  if (isSameJson(commandIn(scenario), command)) return { text, scenario };
  throw refusal(`write the words into "command" itself, without an alias`);
}

const fieldOf = (map: unknown, wanted: string) =>
  isMap(map) ? map.items.find(({ key }) => String(key).toLowerCase() === wanted)?.value : undefined;

function wordsOfCommand(text: string): readonly unknown[] {
  const words = ["cluster", "settings", "command"].reduce<unknown>(fieldOf, parseDocument(text).contents);
  return isSeq(words) ? words.items : [];
}

export interface Playable extends ScenarioText {
  /** The user's algorithm, which the scenario names as a file beside itself. */
  readonly source?: AlgorithmSource | undefined;
}

/**
 * Reads the algorithm of a located scenario. It travels with the scenario from now on, and each folder gets a copy. So a
 * run can be repeated after the file has changed, and shards on several machines have the same text. Throws TextError.
 */
export function withAlgorithm(read: ScenarioText, name: string): Playable {
  const { kind } = read.scenario.cluster;
  if (!isAlgorithmFile(kind)) return read;
  const source = readAlgorithm(kind);
  const text = namingCopy(read.text, kind, source);
  return { text, source, scenario: parseScenario(text, name) };
}

/** The scenario with `./name` for the path `kind`. It is always spelt the same, because a hunt is known by its text. */
export const namingCopy = (text: string, kind: string, { file }: AlgorithmSource): string =>
  withPaths(text, [kind], () => `./${file}`);

function withPaths(text: string, files: readonly string[], pathOf: (file: string) => string): string {
  return placesOf(files, text).reduceRight(
    (rest, { file, from, to }) => rest.slice(0, from) + JSON.stringify(pathOf(file)) + rest.slice(to),
    text,
  );
}

/** In the order of the text. */
function placesOf(files: readonly string[], text: string) {
  const places: { file: string; from: number; to: number }[] = [];
  const cluster = parseDocument(text).get("cluster", true);
  if (!isCollection(cluster)) return places;
  visit(cluster, {
    Scalar(key, { value, range }, parents) {
      if (key === "key" || typeof value !== "string" || !files.includes(value) || range == null) return;
      // A directory may have the name of something else, such as a node.
      const pair = parents.at(-1);
      if (isNamedFile(value) || (isPair(pair) && /^log.?dir$/i.test(String(pair.key))))
        places.push({ file: value, from: range[0], to: range[1] });
    },
  });
  return places;
}
