/** Runs a command as a user types it, and remembers it for `itRunsItsBlocks` (runs-its-blocks.ts). */
import { spawnSync } from "node:child_process";
import { cliEntry } from "../entries.ts";
import { commandLines, wordsOf } from "./guides/guide.ts";

/** What a test types in place of the manual's words, such as a free port for 8081. */
export type Replacements = Readonly<Record<string, string>>;

/** The lines that this process has run, as they were before any replacement. */
export const linesRun = new Set<string>();

/** Call this with a script that is about to run. Returns it with the replacements. */
export function pasted(script: string, replacements: Replacements = {}): string {
  for (const line of commandLines(script)) linesRun.add(line);
  const words = Object.keys(replacements).map((word) => RegExp.escape(word));
  if (words.length === 0) return script;
  return script.replaceAll(new RegExp(words.join("|"), "g"), (word) => replacements[word]!);
}

/** Runs one program. It needs no shell, so it works on Windows too. */
export function paste(line: string, cwd: string, replacements?: Replacements) {
  const [program = "", ...words] = wordsOf(pasted(line, replacements));
  const [file = "", ...before] =
    program === "lightcone"
      ? [process.execPath, cliEntry]
      : [program === "node" ? process.execPath : program];
  return spawnSync(file, [...before, ...words], { cwd, encoding: "utf8", maxBuffer: 2 ** 28 });
}
