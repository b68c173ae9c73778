/** The options of `lightcone export` for the figure of a sketch. */
import { InvalidArgumentError, Option } from "commander";
import type { FigureChoice } from "../../../shared/pictures/handouts/sketch/figure.ts";
import { namesIn } from "../../../shared/pictures/sketch/notation.ts";

export interface FigureFlags {
  readonly exam?: boolean;
  readonly solution?: boolean;
  readonly select?: readonly string[];
}

export const examOption = (): Option =>
  new Option("--exam", "a sketch's figure with its question, without clocks and verdict").conflicts([
    "solution",
    "episodes",
  ]);

export const solutionOption = (): Option =>
  new Option("--solution", "a sketch's figure with its question and the answer").conflicts("episodes");

export const selectOption = (): Option =>
  new Option(
    "--select <events>",
    "a sketch's figure with the light cone of one event, or the relation of two",
  )
    .argParser(eventNames)
    .conflicts("episodes");

function eventNames(text: string, earlier: readonly string[] = []): readonly string[] {
  const names = [...earlier, ...namesIn(text.normalize("NFC"))];
  if (names.length === 1 || names.length === 2) return names;
  throw new InvalidArgumentError('It takes one event or two, like a or "a, receive m1".');
}

/** The first of these options, if one is given. */
export function figureOption(flags: FigureFlags): string | undefined {
  const name = (["exam", "solution", "select"] as const).find((each) => flags[each] !== undefined);
  return name && `--${name}`;
}

export function figureChoice(flags: FigureFlags): FigureChoice | undefined {
  if (figureOption(flags) === undefined) return undefined;
  return { version: (["exam", "solution"] as const).find((each) => flags[each]), selected: flags.select };
}
