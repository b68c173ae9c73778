/** The examples of docs/algorithms.md, exactly as they stand there. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

const page = readFileSync(join(import.meta.dirname, "..", "..", "docs", "algorithms.md"), "utf8");

/** The blocks in this language. */
export const exampleBlocks = (language: string): string[] =>
  [...page.matchAll(new RegExp(`^\`\`\`${language}(?: .*)?\n([^]*?)^\`\`\``, "gm"))].map(([, code]) => code!);

export const exampleBlock = (language: string): string => exampleBlocks(language)[0]!;

export const exampleAlgorithm = exampleBlock("ts");
