/** Programs for the tests of a live lab. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { temporaryDir } from "../../../lab/temporary.ts";

const programs = join(import.meta.dirname, "../../../../programs");

export const broadcastCommand: string[] = [process.execPath, join(programs, "broadcast.mjs")];

/** A program in a file of the test's own. `edit` replaces its code, which can use `on`, `reply` and `node`. */
export function editableProgram(code: string): { command: string[]; edit: (code: string) => void } {
  const path = join(temporaryDir(), "my node.mjs");
  const head = `import { node, on, reply } from "${pathToFileURL(join(programs, "node.mjs")).href}";`;
  const edit = (next: string) => writeFileSync(path, `${head}\n${next}\n`);
  edit(code);
  return { command: [process.execPath, path], edit };
}

export const echoing = `on("echo", ({ echo }, request) => reply(request, { echo }));`;
