/** Reads the text files of an import, as far as they fit into the memory. */
import { statSync } from "node:fs";
import { basename } from "node:path";
import { unsupportedFormat } from "../../shared/contract/errors.ts";
import type { InputFile, Problems } from "../../shared/formats/import/problems.ts";
import { tooLarge } from "../../shared/formats/import/room.ts";
import { bytesText } from "../../shared/text/size.ts";
import { headOf, TextError, textOf } from "../files/text.ts";
import { binaryKind } from "./binary.ts";
import type { Report } from "./recording.ts";

interface Reading {
  readonly name: string;
  readonly pieces: string[];
  chars: number;
  isCut: boolean;
}

/** The rest of a longer line is kept when a file is cut, because the line may be a whole document. */
const lineCharsMax = 2 ** 16;

/**
 * Keeps at most `charsMax` characters, also of an endless archive. The longest files are cut first, so that each process
 * keeps its beginning. Throws LabError.
 */
export async function readTexts(
  paths: readonly string[],
  charsMax: number,
  problems: Problems,
  report: Report,
): Promise<InputFile[]> {
  const all: Reading[] = [];
  let chars = 0;
  for (const path of paths) {
    const file: Reading = { name: basename(path), pieces: [], chars: 0, isCut: false };
    const { size } = statSync(path);
    all.push(file);
    for await (const piece of piecesOf(path, file.name)) {
      file.pieces.push(piece);
      file.chars += piece.length;
      for (chars += piece.length; chars > charsMax;) chars -= shortenLongest(all);
      if (file.isCut) break;
      const share = file.chars > size ? null : file.chars / size;
      await report({ words: `Reading ${file.name}: ${bytesText(file.chars)}`, share });
    }
  }
  return all.map(({ name, pieces, isCut }) => {
    const text = pieces.splice(0).join("");
    if (!isCut) return { name, text };
    const lineStart = text.lastIndexOf("\n") + 1;
    const isLineKept = lineStart === 0 || text.trimEnd().length - lineStart > lineCharsMax;
    const file = { name, text: isLineKept ? text : text.slice(0, lineStart), isCut };
    problems.add({ file, offset: file.text.length }, tooLarge);
    return file;
  });
}

/** Returns the number of characters that it has dropped. */
function shortenLongest(all: readonly Reading[]): number {
  const longest = all.reduce((most, file) => (file.chars >= most.chars ? file : most));
  const { length } = longest.pieces.pop()!;
  longest.chars -= length;
  longest.isCut = true;
  return length;
}

async function* piecesOf(path: string, name: string): AsyncGenerator<string> {
  try {
    yield* textOf(path, name);
  } catch (error) {
    if (!(error instanceof TextError)) throw error;
    const is = binaryKind(await headOf(path));
    throw unsupportedFormat(is === null ? error.message : `${name} ${is}.`);
  }
}
