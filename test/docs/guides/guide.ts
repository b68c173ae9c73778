/** A guide in docs, as tests look at it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../../..");

export const guideText = (name: string) => readFileSync(join(root, "docs", name), "utf8");

/** What the sentence before a block says to do with it, as in "Save this as `FILE`:". */
interface Edit {
  readonly verb: "Save this as" | "Add this to" | "Change";
  readonly file: string;
}

export interface CodeBlock {
  readonly language: string;
  /** The words after the language. */
  readonly words: readonly string[];
  /** The file of this repository it shows whole; null when it is only text. */
  readonly file: string | null;
  readonly text: string;
  readonly edit: Edit | null;
  /** The `text` block right after it, which is a command's output. In it, "…" stands for any text. */
  readonly prints: string | null;
}

const blocks =
  /(?:(Save this as|Add this to|Change) `([^`\n]+)`:\n\n)?^```(\w*)(.*)\n([^]*?)^```$(?=(?:\n\n```text\n([^]*?)^```$)?)/gm;

export const codeBlocks = (guide: string): CodeBlock[] =>
  [...guide.matchAll(blocks)].map(([, verb, file, language, words, text, prints]) => ({
    language: language!,
    words: wordsOf(words!),
    file: / file=(\S+)/.exec(words!)?.[1] ?? null,
    text: text!,
    edit: file === undefined ? null : { verb: verb as Edit["verb"], file },
    prints: prints ?? null,
  }));

export const withoutBlocks = (guide: string): string => guide.replaceAll(blocks, "");

/** The text from a heading, given without its number, to the next one. Empty if there is no such heading. */
export const sectionOf = (guide: string, heading: string): string =>
  guide.split(/^#{2,} (?:\d+\. )?/m).find((text) => text.startsWith(`${heading}\n`)) ?? "";

/** Sentences that a user sees, one quotation each. */
export const quotations = (guide: string): string[] =>
  [...guide.matchAll(/^> (.+)$/gm)].map(([, text]) => text!);

/** The lines of a script, with their continuations joined and without comments. */
export const commandLines = (script: string): string[] =>
  script
    .replaceAll("\\\n", " ")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith("#"));

/** What a reader pastes: the lines of shell blocks. */
export const shellLines = (guide: string): string[] =>
  codeBlocks(guide)
    .filter(({ language }) => language === "sh")
    .flatMap(({ text }) => commandLines(text));

/** The README writes its commands for a checkout. This is the line for somebody who has installed Lightcone. */
export const asInstalled = (line: string): string => line.replace(/^npm run -s lightcone -- /, "lightcone ");

/** The words of a line, as a shell takes them apart. */
export const wordsOf = (line: string): string[] =>
  [...line.matchAll(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g)].map(([word]) =>
    word.replaceAll(/'([^']*)'|"([^"]*)"/g, "$1$2"),
  );

/** Files of this repository that the text names in backquotes. */
export const namedFiles = (guide: string): string[] =>
  [...guide.matchAll(/`((?:shared|main|test|assets)\/[\w./-]+)`/g)].map(([, path]) => path!);

export const textOfFile = (path: string) => readFileSync(join(root, path), "utf8");
