/** Reads a scenario from a user's file. */
import { dirname } from "node:path";
import { parseScenario } from "../../shared/scenario/parse.ts";
import { ScenarioError } from "../../shared/text/settings/problem.ts";
import {
  clusterFileAdvice,
  hasScenarioEnding,
  looksLikeClusterFile,
  looksLikeScenario,
  looksLikeSystemFile,
  systemFileAdvice,
} from "../../shared/scenario/recognise.ts";
import { problemOfFolders } from "../files/folder-names.ts";
import { decodeText, tryDecodeText } from "../../shared/text/decode.ts";
import { readText } from "../files/text.ts";
import { followMove } from "./former-paths.ts";
import type { ScenarioText } from "./kind-files.ts";
import { locateCode } from "./locate-code.ts";

/** A scenario has at most 2^20 characters of at most four bytes each. One with a plan may use all these bytes. */
const bytesMax = 4 * 2 ** 20;

interface ReadScenario extends ScenarioText {
  /** The full paths that it uses, because it was moved away from the files that it names. */
  readonly formerPaths?: readonly string[];
}

/** Throws TextError. */
export const readScenarioText = (file: string, name: string): string => readText(file, { bytesMax, name });

/**
 * `name` is the file's name in messages. Throws TextError or ScenarioError with one sentence, which has that name and,
 * if known, the line. In the result, files of code have their full paths. A scenario that `isRecorded` is read for
 * its recording, so it may lack its system file.
 */
export function readScenario(file: string, name: string = file, isRecorded = false): ReadScenario {
  return scenarioIn(readScenarioText(file, name), name, dirname(file), isRecorded);
}

/**
 * Like `readScenario`, for the bytes of any file, whose relative paths count from `folder`. Returns null when neither
 * name nor content is that of a scenario.
 */
export function recogniseScenario(bytes: Buffer, name: string, folder: string): ScenarioText | null {
  if (hasScenarioEnding(name)) return scenarioIn(decodeText(bytes, name), name, folder);
  const text = tryDecodeText(bytes, name);
  return typeof text === "string" && looksLikeScenario(text) ? scenarioIn(text, name, folder) : null;
}

/** Like `readScenario`, for a text whose relative paths count from `folder`. */
export function scenarioIn(written: string, name: string, folder: string, isRecorded = false): ReadScenario {
  const { text, formerPaths } = followMove(written, folder);
  if (looksLikeClusterFile(text)) throw new ScenarioError(name, null, `this is ${clusterFileAdvice}`);
  if (looksLikeSystemFile(text))
    throw new ScenarioError(name, null, `this is ${systemFileAdvice}`, "system-file");
  const scenario = parseScenario(text, name);
  const problem = problemOfFolders(scenario.cluster.nodes);
  if (problem !== null) throw new ScenarioError(name, null, problem);
  const located = locateCode({ text, scenario }, folder, name, isRecorded);
  return formerPaths.length === 0 ? located : { ...located, formerPaths };
}
