/** Finds the program that a scenario names, and writes its full path into the scenario's text. */
import { isMap, isScalar, isSeq, parseDocument } from "yaml";
import { LabError } from "../../../shared/contract/errors.ts";
import { programSettingsOf } from "../../../shared/kinds/program/scenario/cluster.ts";
import { parseScenario, ScenarioError } from "../../../shared/scenario/parse.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { isSameJson } from "../../../shared/text/canonical.ts";
import { parseText } from "../../../shared/text/settings/document.ts";
import type { KindFiles, ScenarioPlace, ScenarioText } from "../../scenario/kind-files.ts";
import { fullPathIn, resolveCommand } from "./lab/command.ts";

const commandIn = ({ cluster }: Scenario) => programSettingsOf(cluster).command;

export const programFiles: KindFiles = {
  locate: locateProgram,
  pathsOf: (scenario) => commandIn(scenario).flatMap((word) => fullPathIn(word) ?? []),
  withPaths(read, pathOf) {
    const replaced = (word: string, path = fullPathIn(word)) =>
      path === undefined ? word : word.slice(0, -path.length) + pathOf(path);
    return withCommand(
      read,
      commandIn(read.scenario).map((word) => replaced(word)),
    );
  },
};

/** Also checks that the program can run, without starting it. */
function locateProgram(read: ScenarioText, { folder, name }: ScenarioPlace): ScenarioText {
  const refusal = (message: string) =>
    new ScenarioError(name, parseText(read.text, name).lineOf(["cluster", "settings", "command"]), message);
  let command: string[];
  try {
    command = resolveCommand(commandIn(read.scenario), folder);
  } catch (error) {
    throw error instanceof LabError ? refusal(error.message.replace(/^There /, "there ")) : error;
  }
  const text = withCommand(read, command);
  const scenario = parseScenario(text, name);
  if (isSameJson(commandIn(scenario), command)) return { text, scenario };
  throw refusal(`write the words into "command" itself, without an alias`);
}

/** The text with other words in the command, which has as many. */
function withCommand({ text, scenario }: ScenarioText, command: readonly string[]): string {
  const written = commandIn(scenario);
  return wordsOfCommand(text).reduceRight<string>((rest, word, index) => {
    if (!isScalar(word) || word.range == null || command[index] === written[index]) return rest;
    const [from, to] = word.range;
    const lineEnds = rest.slice(from, to).match(/\n*$/)![0];
    return rest.slice(0, from) + JSON.stringify(command[index]) + lineEnds + rest.slice(to);
  }, text);
}

const fieldOf = (map: unknown, wanted: string) =>
  isMap(map) ? map.items.find(({ key }) => String(key).toLowerCase() === wanted)?.value : undefined;

function wordsOfCommand(text: string): readonly unknown[] {
  const words = ["cluster", "settings", "command"].reduce<unknown>(fieldOf, parseDocument(text).contents);
  return isSeq(words) ? words.items : [];
}
