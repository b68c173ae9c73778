/** A user's folder with the manual's algorithm in `mutex.ts`, and nothing else. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { exampleAlgorithm } from "../../docs/example-algorithm.ts";
import { paste } from "../../docs/paste.ts";
import { temporaryDir } from "../lab/temporary.ts";

export function algorithmFolder() {
  const cwd = temporaryDir();
  const write = (file: string, text: string | Buffer) => writeFileSync(join(cwd, file), text);
  write("mutex.ts", exampleAlgorithm);
  return {
    cwd,
    write,
    read: (file: string) => readFileSync(join(cwd, file), "utf8"),
    /** `line` is as a user types it after `lightcone`. */
    lightcone: (line: string) => paste(`lightcone ${line}`, cwd),
  };
}

/** The example with more code in line 23, in the handler of OK. */
export const exampleWith = (code: string): string =>
  exampleAlgorithm.replace('s.mode = "inside";', `$& ${code};`);
