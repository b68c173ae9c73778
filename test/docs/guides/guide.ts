/** A guide in docs, as tests look at it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../../..");

export const guideText = (name: string) => readFileSync(join(root, "docs", name), "utf8");

export interface CodeBlock {
  readonly language: string;
  /** The file of this repository it shows whole; null when it is only text. */
  readonly file: string | null;
  readonly text: string;
}

export function codeBlocks(guide: string): CodeBlock[] {
  const blocks = guide.matchAll(/^```(\w+)(?: file=(\S+))?.*\n([^]*?)^```$/gm);
  return [...blocks].map(([, language, file, text]) => ({
    language: language!,
    file: file ?? null,
    text: text!,
  }));
}

/** Sentences that a user sees, one quotation each. */
export const quotations = (guide: string): string[] =>
  [...guide.matchAll(/^> (.+)$/gm)].map(([, text]) => text!);

/** What a reader pastes: the lines of shell blocks, their continuations joined. */
export const shellLines = (guide: string): string[] =>
  codeBlocks(guide)
    .filter(({ language }) => language === "sh")
    .flatMap(({ text }) => text.replaceAll("\\\n", " ").split("\n"))
    .map((line) => line.trim())
    .filter((line) => line !== "");

/** The words of a line, as a shell takes them apart. */
export const wordsOf = (line: string): string[] =>
  [...line.matchAll(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g)].map(([word]) =>
    word.replaceAll(/'([^']*)'|"([^"]*)"/g, "$1$2"),
  );

/** Files of this repository that the text names in backquotes. */
export const namedFiles = (guide: string): string[] =>
  [...guide.matchAll(/`((?:shared|main|test|assets)\/[\w./-]+)`/g)].map(([, path]) => path!);

export const textOfFile = (path: string) => readFileSync(join(root, path), "utf8");
