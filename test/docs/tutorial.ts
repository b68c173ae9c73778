/**
 * A tutorial as the things that its reader does, in their order. The sentence before a block says what to do with it:
 * "Save this as `FILE`:", "Add this to `FILE`:" or, before a diff, "Change `FILE`:". A shell block is run, and a text
 * block right after it is what it prints.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { cliEntry } from "../entries.ts";
import { textOfFile, wordsOf } from "./guides/guide.ts";

export type Instruction =
  | { readonly kind: "save"; readonly file: string; readonly text: string }
  /** Changes a file that a command has written. */
  | { readonly kind: "change"; readonly file: string; readonly diff: string }
  /** In `prints`, "…" stands for any text. It is null when the page shows no output. */
  | { readonly kind: "run"; readonly line: string; readonly prints: string | null };

const blocks =
  /(?:(Save this as|Add this to|Change) `(.+?)`:\n\n)?^```(\w+).*\n([^]*?)^```\n(?:\n```text\n([^]*?)^```)?/gm;

function patched(text: string, diff: string): string {
  const side = (sign: string): string =>
    diff
      .split("\n")
      .filter((line) => line.startsWith(sign))
      .map((line) => `${line.slice(1)}\n`)
      .join("");
  if (!text.includes(side("-"))) throw new Error(`The file does not have these lines:\n${side("-")}`);
  return text.replace(side("-"), () => side("+"));
}

export function instructionsOf(name: string): Instruction[] {
  const files = new Map<string, string>();
  const page = textOfFile(`docs/tutorials/${name}`);
  return [...page.matchAll(blocks)].flatMap(([, verb, file, language, code = "", prints]): Instruction[] => {
    if (language === "sh")
      return code
        .trim()
        .split("\n")
        .map((line) => ({ kind: "run", line, prints: prints ?? null }));
    if (file === undefined) throw new Error(`${name} does not say what to do with this block:\n${code}`);
    if (verb === "Change" && !files.has(file)) return [{ kind: "change", file, diff: code }];
    const before = verb === "Save this as" ? "" : files.get(file)!;
    const text = verb === "Change" ? patched(before, code) : before + code;
    files.set(file, text);
    return [{ kind: "save", file, text }];
  });
}

export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
  readonly status: number | null;
}

/** Does in a folder what the reader is told to do. */
export function follow(instruction: Instruction, folder: string): Printed {
  const quiet = { stdout: "", stderr: "", status: 0 };
  if (instruction.kind !== "run") {
    const path = join(folder, instruction.file);
    writeFileSync(
      path,
      "text" in instruction ? instruction.text : patched(readFileSync(path, "utf8"), instruction.diff),
    );
    return quiet;
  }
  const [program, ...words] = wordsOf(instruction.line);
  if (program === "cat") return { ...quiet, stdout: readFileSync(join(folder, words[0]!), "utf8") };
  if (instruction.line === "npm install --save-dev git+ADDRESS") {
    // The package under test stands in for that of the repository.
    mkdirSync(join(folder, "node_modules"));
    symlinkSync(join(import.meta.dirname, "..", ".."), join(folder, "node_modules", "lightcone"), "junction");
    return quiet;
  }
  if (program === "node") return spawnSync(process.execPath, words, { cwd: folder, encoding: "utf8" });
  if (program !== "lightcone") throw new Error(`A tutorial cannot run ${program}.`);
  return spawnSync(process.execPath, [cliEntry, ...words], { cwd: folder, encoding: "utf8" });
}
