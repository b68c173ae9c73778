/** Runs a command as a user types it, and remembers it for `itRunsItsBlocks` (runs-its-blocks.ts). */
import { spawnSync } from "node:child_process";
import { type Ended, inProcess } from "../command/in-process.ts";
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

/**
 * Runs one program. It needs no shell, so it works on Windows too. `run` is for `lightcone`: pass `startedAnew` where
 * it needs a process of its own.
 */
export function paste(line: string, cwd: string, replacements?: Replacements, run = inProcess): Ended {
  const [program = "", ...words] = wordsOf(pasted(line, replacements));
  if (program === "lightcone") return run(words, { cwd });
  const file = program === "node" ? process.execPath : program;
  return spawnSync(file, words, { cwd, encoding: "utf8", maxBuffer: 2 ** 28 });
}
