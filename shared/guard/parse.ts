/** Reads a user's TypeScript or JavaScript into a syntax tree. Types are removed without moving a line. */
import { type Node, parse, type Program } from "acorn";
import { transform } from "sucrase";
import { isCodeFile } from "../text/code-file.ts";
import { CodeError, type Source } from "./types.ts";

export interface Parsed {
  readonly file: string;
  /** JavaScript. The offsets in `program` point into it. */
  readonly code: string;
  readonly program: Program;
}

const sourceLengthMax = 1_000_000;

export const lineOf = (node: Node): number => node.loc!.start.line;

/** Throws CodeError. */
export function parseSource({ file, text }: Source): Parsed {
  const refuse = (message: string) => new CodeError(file, null, message);
  if (!isCodeFile(file))
    throw refuse("The file is not TypeScript or JavaScript: its name must end in .ts or .js");
  if (text.length > sourceLengthMax)
    throw refuse("The file is larger than 1 MB: name the source, not a bundle");
  if (text.trim() === "") throw refuse("The file is empty");
  const plain = text.replace(/^\uFEFF/, "").replace(/^#!/, "//");
  try {
    const code = file.endsWith("ts") ? withoutTypes(plain) : plain;
    return { file, code, program: treeOf(code) };
  } catch (error) {
    if (error instanceof RangeError) throw refuse("The file is nested too deeply to be read");
    const { message, loc } = error as SyntaxError & { readonly loc?: { readonly line: number } };
    const found = message.replace(/ \(\d+:\d+\)$/, "");
    const advice =
      isTypeScript(plain) && !file.endsWith("ts")
        ? ". To use TypeScript types, give the file the extension .ts"
        : "";
    throw new CodeError(file, loc?.line ?? null, `The file has a syntax error: ${found}${advice}`);
  }
}

export const withoutTypes = (text: string): string =>
  transform(text, { transforms: ["typescript"], disableESTransforms: true }).code;

const treeOf = (code: string): Program =>
  parse(code, { ecmaVersion: 2025, sourceType: "module", locations: true, preserveParens: true });

function isTypeScript(text: string): boolean {
  try {
    treeOf(withoutTypes(text));
    return true;
  } catch {
    return false;
  }
}
