/** Reads a scenario from a user's file. */
import { parseScenario } from "../../shared/scenario/parse.ts";
import { ScenarioError } from "../../shared/text/settings/problem.ts";
import {
  clusterFileAdvice,
  hasScenarioEnding,
  looksLikeClusterFile,
  looksLikeScenario,
} from "../../shared/scenario/recognise.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { problemOfFolders } from "../files/folder-names.ts";
import { decodeText, readText, TextError } from "../files/text.ts";

/** A scenario has at most 2^20 characters of at most four bytes each. */
const bytesMax = 4 * 2 ** 20;

/**
 * `name` is the file's name in messages. Throws TextError or ScenarioError with one sentence, which has that name and,
 * if known, the line.
 */
export function readScenario(
  file: string,
  name: string = file,
): { readonly text: string; readonly scenario: Scenario } {
  return scenarioIn(readText(file, { bytesMax, name }), name);
}

/** Like `readScenario`, for the bytes of any file. Returns null when neither name nor content is that of a scenario. */
export function recogniseScenario(bytes: Buffer, name: string): ReturnType<typeof readScenario> | null {
  if (hasScenarioEnding(name)) return scenarioIn(decodeText(bytes, name), name);
  let text: string;
  try {
    text = decodeText(bytes, name);
  } catch (error) {
    if (error instanceof TextError) return null;
    throw error;
  }
  return looksLikeScenario(text) ? scenarioIn(text, name) : null;
}

function scenarioIn(text: string, name: string): ReturnType<typeof readScenario> {
  if (looksLikeClusterFile(text)) throw new ScenarioError(name, null, `this is ${clusterFileAdvice}`);
  const scenario = parseScenario(text, name);
  const problem = problemOfFolders(scenario.cluster.nodes);
  if (problem !== null) throw new ScenarioError(name, null, problem);
  return { text, scenario };
}
