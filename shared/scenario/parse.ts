/** Reads a scenario file. */
import { dialectOf } from "../kinds/dialects.ts";
import { changed } from "./change.ts";
import { type ParsedText, parseText } from "../text/settings/document.ts";
import { type Problem, ScenarioError } from "../text/settings/problem.ts";
import { semanticProblems } from "./parse/problems.ts";
import { parseBySchema } from "../text/settings/shape.ts";
import { completed } from "./parse/completed.ts";
import { type Scenario, scenarioSchema } from "./schema.ts";
import type { NamedSystem } from "../node/system-file.ts";
import type { AlgorithmInfo } from "../node/algorithm-info.ts";
import { isCodeFile } from "../text/code-file.ts";

export { ScenarioError } from "../text/settings/problem.ts";

/**
 * Parses the scenario in `text`. Throws a ScenarioError for the first problem in the file: one sentence with `fileName`
 * and the line. The problem may be invalid YAML, a wrong shape, or a contradiction (an unknown node, a time that goes
 * backwards, an undefined name). Parsing runs no code: the names of a user's algorithm are checked only if
 * `algorithm` describes it. Nor does it read a system file: its nodes and operations are checked only with `system`.
 */
export const parseScenario = (
  text: string,
  fileName: string,
  algorithm?: AlgorithmInfo,
  system?: NamedSystem,
): Scenario => parseLesson(text, fileName, algorithm, system).scenario;

const otherKind =
  '"changes" cannot switch to or from an algorithm\'s file: give the algorithm an option, and change that option instead';

/** Whether a scenario needs a user's algorithm, which only the lab and the command line run. */
export const needsOwnAlgorithm = ({ cluster }: Scenario): boolean => isCodeFile(cluster.kind ?? "");

export interface ParsedLesson extends Pick<ParsedText, "lineOf"> {
  readonly scenario: Scenario;
  /** The scenarios of its `changes`. */
  readonly twins: readonly Scenario[];
}

/** Like `parseScenario`, with what the slides need besides. */
export function parseLesson(
  text: string,
  fileName: string,
  algorithm?: AlgorithmInfo,
  system?: NamedSystem,
): ParsedLesson {
  const parsed = parseText(text, fileName);
  const refuse = (problems: readonly Problem[]): void => {
    const [first] = problems
      .map(({ path, message }) => ({ line: parsed.lineOf(path), message }))
      .sort((a, b) => a.line - b.line);
    if (first !== undefined) throw new ScenarioError(fileName, first.line, first.message);
  };
  const shape = parseBySchema(scenarioSchema, parsed, "the scenario");
  if ("problems" in shape) {
    refuse(shape.problems);
    throw new Error("A scenario was refused without a reason.");
  }
  const written = completed(shape.value, parsed.source, system, algorithm);
  const scenario = dialectOf(written.cluster).upgraded?.(written, text) ?? written;
  refuse(semanticProblems(scenario, parsed.source, algorithm));
  const twins = (scenario.changes ?? []).map((_, index) =>
    changed(parsed, fileName, index, system, algorithm),
  );
  if (twins.some(needsOwnAlgorithm) && twins.some(({ cluster }) => cluster.kind !== scenario.cluster.kind))
    refuse([{ path: ["changes"], message: otherKind }]);
  return { scenario, twins, lineOf: (path) => parsed.lineOf(path) };
}
