/** The examples of docs/algorithms.md, exactly as they stand there. */
import { codeBlocks, guideText } from "./guides/guide.ts";

const blocks = codeBlocks(guideText("algorithms.md"));

/** The blocks in this language. */
export const exampleBlocks = (language: string): string[] =>
  blocks.filter((block) => block.language === language).map(({ text }) => text);

export const exampleBlock = (language: string): string => exampleBlocks(language)[0]!;

export const exampleAlgorithm = exampleBlock("ts");
