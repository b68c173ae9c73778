/**
 * A tutorial as the things that its reader does, in their order. The sentence before a block says what to do with it:
 * "Save this as `FILE`:", "Add this to `FILE`:" or, before a diff, "Change `FILE`:". A shell block is run, and a text
 * block right after it is what it prints.
 */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeBlocks, commandLines, guideText, wordsOf } from "./guides/guide.ts";
import { paste, pasted } from "./paste.ts";

export type Instruction =
  | { readonly kind: "save"; readonly file: string; readonly text: string }
  /** Changes a file that a command has written. */
  | { readonly kind: "change"; readonly file: string; readonly diff: string }
  /** In `prints`, "…" stands for any text. It is null when the page shows no output. */
  | { readonly kind: "run"; readonly line: string; readonly prints: string | null };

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
  const blocks = codeBlocks(guideText(`tutorials/${name}`));
  return blocks.flatMap(({ language, text: code, edit, prints }, index): Instruction[] => {
    if (language === "sh") return commandLines(code).map((line) => ({ kind: "run", line, prints }));
    if (blocks[index - 1]?.language === "sh" && blocks[index - 1]!.prints !== null) return [];
    if (edit === null) throw new Error(`${name} does not say what to do with this block:\n${code}`);
    const { verb, file } = edit;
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
  const [program, file] = wordsOf(instruction.line);
  // Windows has no cat.
  if (program === "cat") {
    pasted(instruction.line);
    return { ...quiet, stdout: readFileSync(join(folder, file!), "utf8") };
  }
  if (instruction.line === "npm install --save-dev ./lightcone-VERSION.tgz") {
    // The package under test stands in for the tarball, which .ci/install installs.
    mkdirSync(join(folder, "node_modules"));
    symlinkSync(join(import.meta.dirname, "..", ".."), join(folder, "node_modules", "lightcone"), "junction");
    return quiet;
  }
  return paste(instruction.line, folder);
}
