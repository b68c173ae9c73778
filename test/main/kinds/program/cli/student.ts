/** A student's folder, and the command `lightcone` in it. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { paste } from "../../../../docs/paste.ts";
import { temporaryDir } from "../../../lab/temporary.ts";

/** `--bin` for a file of test/programs, on any system. */
export const binOf = (name: string): string =>
  `--bin "node '${join(import.meta.dirname, "../../../../programs", `${name}.mjs`)}'"`;

export function studentFolder() {
  const cwd = temporaryDir();
  const read = (file: string) => readFileSync(join(cwd, file), "utf8");
  /** `line` is as a user types it. */
  const shell = (line: string) => paste(line, cwd);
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
