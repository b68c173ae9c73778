/** Commands that stand outside of `sh` blocks, where no test would run them. */
import type { Command } from "commander";
import { lightconeProgram } from "../../main/cli/program.ts";
import { codeBlocks, commandLines, withoutBlocks, wordsOf } from "./guides/guide.ts";

const lightcone = await lightconeProgram();

const command = /^(?:[A-Z_]+=\S+ )*((?:lightcone|curl|docker|kubectl|npm|npx|openssl) [a-z-].*)/;

const commandsAmong = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => command.exec(line)?.[1] ?? []);

/** The lines of blocks that are neither run nor saved as a file. */
const linesOfOtherBlocks = (text: string): string[] =>
  codeBlocks(text)
    .filter(({ language, edit }) => language !== "sh" && edit === null)
    .flatMap((block) => commandLines(block.text))
    .map((line) => line.replace(/^\$ /, ""));

const quotedIn = (text: string): string[] =>
  [...withoutBlocks(text).matchAll(/`([^`\n]+)`/g)].map(([, code]) => code!);

/** All of them, and those that an output suggests, as in "again: lightcone simulate …". */
export const looseCommands = (text: string): string[] =>
  commandsAmong([...linesOfOtherBlocks(text).map((line) => line.replace(/^\w+: /, "")), ...quotedIn(text)]);

/** Such as FILE, `<seed>` or "…". */
const hasPlaceholder = (line: string): boolean => /(?<![\w-]|-X )[A-Z]{2,}\b|<\w+>|…/.test(line);

const namesIn = (parent: Command): string[] =>
  parent.commands.flatMap((each) => [
    each.name(),
    ...each.registeredArguments.flatMap(({ argChoices }) => argChoices ?? []),
    ...namesIn(each),
  ]);

/** Running text may name a command with its subcommands and flags, as in `lightcone lab --resume`. */
function isOnlyName(line: string): boolean {
  const [program, ...words] = wordsOf(line).filter((word) => !word.startsWith("-"));
  if (program !== "lightcone") return words.every((word) => /^[a-z]+$/.test(word));
  const names = namesIn(lightcone);
  return words.every((word) => names.includes(word));
}

/** The name of the script of package.json that a command runs, or null. */
export const scriptOf = (line: string): string | null =>
  /^npm (?:run (?:-s )?|(?=test\b|start\b))([a-z]\S*)/.exec(line)?.[1] ?? null;

/** Those that a reader could paste as they are. The project's own scripts are not among them. */
export const hiddenCommands = (text: string): string[] =>
  [
    ...commandsAmong(linesOfOtherBlocks(text)),
    ...commandsAmong(quotedIn(text)).filter((line) => !isOnlyName(line)),
  ].filter((line) => !hasPlaceholder(line) && scriptOf(line) === null);
