/** Reads the text files of an import, as far as they fit into the memory. */
import { statSync } from "node:fs";
import { basename } from "node:path";
import { unsupportedFormat } from "../../shared/contract/errors.ts";
import { ownTrace, picture } from "../../shared/formats/import/foreign.ts";
import type { InputFile, Problems } from "../../shared/formats/import/problems.ts";
import { tooLarge } from "../../shared/formats/import/room.ts";
import { bytesText } from "../../shared/text/size.ts";
import { headOf, TextError, textOf } from "../files/text.ts";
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
    const text = blankDamagedLines({ name, text: pieces.splice(0).join("") }, problems);
    if (!isCut) return { name, text };
    const lineStart = text.lastIndexOf("\n") + 1;
    const isLineKept = lineStart === 0 || text.trimEnd().length - lineStart > lineCharsMax;
    const file = { name, text: isLineKept ? text : text.slice(0, lineStart), isCut };
    problems.add({ file, offset: file.text.length }, tooLarge);
    return file;
  });
}

/** Empties each line with a zero byte, as a crash leaves them in a log. The other lines keep their numbers. */
function blankDamagedLines(file: InputFile, problems: Problems): string {
  if (!file.text.includes("\0")) return file.text;
  return file.text.replaceAll(/(?<![^\n])[^\n\0]*\0[^\n]*/g, (line: string, offset: number) => {
    problems.add(
      { file, offset: offset + line.indexOf("\0") },
      "the line holds a zero byte and was left out",
    );
    return "";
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

const signs: readonly (readonly [RegExp, string])[] = [
  [/^(\x89PNG\r\n|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBP)/s, picture],
  [/^%PDF-/, "is a PDF, not a recording: import the .lightcone file, page or sketch that it shows"],
  [/^.{257}ustar/s, "is a tar archive: unpack it, and import the files in it"],
  [/^7z\xbc\xaf/, "is a 7z archive: unpack it, and import the files in it"],
  [
    /^PAR1/,
    "is a Parquet file, which is not imported: download the trace as JSON from the server that wrote it",
  ],
  [/^JEPSEN/, "is a test in Jepsen's own format: check the history.edn beside it with lightcone check"],
];

/**
 * Names the files that people try to import and that are not texts, by their first bytes.
 * Returns words that follow the name of the file, or null. `head` is the beginning of a file that is not a text.
 */
function binaryKind(head: Buffer): string | null {
  const written = head.toString("latin1");
  const known = signs.find(([sign]) => sign.test(written))?.[1];
  if (known !== undefined) return known;
  const fields = firstMessage(head);
  if (fields.length === 0) return null;
  // A packet of Perfetto names its sequence in field 10, or its writer in field 3, beside fields with high numbers.
  return fields.includes(10) || (fields.includes(3) && fields.some((field) => field > 30))
    ? `is a trace of Perfetto, which is not imported: ${ownTrace}`
    : null;
}

/** The numbers of the fields in the first item of a protobuf message that is a list; none if it is not such a list. */
function firstMessage(bytes: Buffer): number[] {
  let at = 0;
  const varint = () => {
    let value = 0;
    for (let [scale, byte] = [1, 0x80]; byte >= 0x80; scale *= 0x80)
      value += ((byte = bytes[at++] ?? 0) & 0x7f) * scale;
    return value;
  };
  if (varint() !== 0x0a) return [];
  const length = varint();
  const end = at + length;
  const fields: number[] = [];
  while (at < Math.min(end, bytes.length)) {
    const tag = varint();
    const type = tag % 8;
    if (tag < 8 || ![0, 1, 2, 5].includes(type)) return [];
    const value = type === 0 || type === 2 ? varint() : type === 1 ? 8 : 4;
    if (type !== 0) at += value;
    fields.push(Math.floor(tag / 8));
  }
  return at <= end ? fields : [];
}

/** A damaged log has fewer runs of zero bytes than lines. UTF-16 and binary files have more. */
function isMostlyText(head: Buffer): boolean {
  const written = head.toString("latin1");
  return written.split(/\0+/).length < written.split("\n").length;
}

async function* piecesOf(path: string, name: string): AsyncGenerator<string> {
  const head = await headOf(path);
  const is = binaryKind(head);
  try {
    yield* textOf(path, name, { keepsZeros: is === null && isMostlyText(head) });
  } catch (error) {
    if (!(error instanceof TextError)) throw error;
    throw unsupportedFormat(is === null ? error.message : `${name} ${is}.`);
  }
}
