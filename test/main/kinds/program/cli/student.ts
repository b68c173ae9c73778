/** A student's folder, and the command `lightcone` in it. */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { wordsOf } from "../../../../docs/guides/guide.ts";
import { cliEntry } from "../../../../entries.ts";
import { temporaryDir } from "../../../lab/temporary.ts";

/** `--bin` for a file of test/programs, on any system. */
export const binOf = (name: string): string =>
  `--bin "node '${join(import.meta.dirname, "../../../../programs", `${name}.mjs`)}'"`;

export function studentFolder() {
  const cwd = temporaryDir();
  const read = (file: string) => readFileSync(join(cwd, file), "utf8");
  /** `line` is as a user types it. */
  const shell = (line: string) => {
    const [program = "", ...words] = wordsOf(line);
    const [file = "", ...before] = program === "lightcone" ? [process.execPath, cliEntry] : [program];
    return spawnSync(file, [...before, ...words], { cwd, encoding: "utf8", maxBuffer: 2 ** 28 });
  };
  return {
    cwd,
    read,
    shell,
    test: (flags: string) => shell(`lightcone maelstrom test ${flags}`),
    change: (file: string, old: string, replacement: string) => {
      if (!read(file).includes(old)) throw new Error(`${file} does not have: ${old}`);
      writeFileSync(join(cwd, file), read(file).replace(old, replacement));
    },
    /** Writes a starter. Returns the commands that it suggests. */
    start: (words: string) => shell(`lightcone new program ${words}`).stdout.match(/(?<=^ {2}).+/gm)!,
  };
}
