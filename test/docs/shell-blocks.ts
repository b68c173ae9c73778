/**
 * The `sh` blocks of the manual. The words after "```sh" say how a block is tested:
 *
 * - none: it runs in its page's turn (commands.test.ts), and each command must end with 0.
 * - `exit=1`: the code of its last command.
 * - `serves`: each line runs until the page ends. The page goes on when the line has printed its address.
 * - `long`: it takes more than ten seconds, so only commands.long.test.ts runs it.
 * - `by=PATH`: that test file or script of CI runs it instead. Several may share the commands of a block.
 */
import { globSync } from "node:fs";
import { join } from "node:path";
import { type CodeBlock, codeBlocks, commandLines, textOfFile } from "./guides/guide.ts";

export const pagesOfManual = (): string[] =>
  globSync(["*.md", "docs/**/*.md", "assets/scenarios/README.md"], {
    cwd: join(import.meta.dirname, "../.."),
  })
    .map((path) => path.replaceAll("\\", "/"))
    .toSorted();

export interface Marks {
  readonly exit: number;
  readonly serves: boolean;
  readonly isLong: boolean;
  readonly by: readonly string[];
}

/** Throws when a word is unknown. */
export function marksOf({ words }: CodeBlock): Marks {
  const unknown = words.find((word) => !/^(?:exit=\d+|serves|long|by=\S+)$/.test(word));
  if (unknown !== undefined)
    throw new Error(
      `"${unknown}" has no meaning after sh. The words are exit=CODE, serves, long and by=PATH.`,
    );
  const valuesOf = (name: string) =>
    words.filter((word) => word.startsWith(name)).map((word) => word.slice(name.length));
  return {
    exit: Number(valuesOf("exit=")[0] ?? 0),
    serves: words.includes("serves"),
    isLong: words.includes("long"),
    by: valuesOf("by="),
  };
}

export const shellBlocks = (text: string): CodeBlock[] =>
  codeBlocks(text).filter(({ language }) => language === "sh");

export const isScriptOfCi = (path: string): boolean => path.startsWith(".ci/");

/** These run the command that follows them. */
const wrappers = String.raw`(?:try |\.ci/as-user )*`;

/** A script has arguments of its own, so only the program and its subcommand are compared. */
const isInScript = (command: string, path: string): boolean =>
  new RegExp(`^\\s*${wrappers}${RegExp.escape(command.split(" ").slice(0, 2).join(" "))}(?: |$)`, "m").test(
    textOfFile(path),
  );

/** The commands of a block with `by=`, but for those that one of its scripts of CI has. */
export function commandsLeftToTests(block: CodeBlock): string[] {
  const scripts = marksOf(block).by.filter(isScriptOfCi);
  const lines = commandLines(block.text);
  if (scripts.length === 0) return lines;
  return lines
    .flatMap((line) => line.split(" && "))
    .filter((command) => !scripts.some((path) => isInScript(command, path)));
}
