/** Turns files of any known format into session files. The command line and the window both use this. */
import { statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { getHeapStatistics } from "node:v8";
import { createContext, runInContext } from "node:vm";
import { noAnnotations } from "../../shared/contract/annotations.ts";
import { badInput, LabError, unsupportedFormat } from "../../shared/contract/errors.ts";
import type { LogSyntax } from "../../shared/contract/transfer.ts";
import { isPage } from "../../shared/formats/import/page.ts";
import { type InputFile, namesOf, Problems } from "../../shared/formats/import/problems.ts";
import { readExecutions } from "../../shared/formats/import/read.ts";
import { MemoryBudget, tooLarge } from "../../shared/formats/import/room.ts";
import type { WholeSession } from "../../shared/formats/import/session.ts";
import { isSketch, readSketch } from "../../shared/formats/import/sketch.ts";
import { isOtlpProtobuf } from "../../shared/formats/import/traces/otlp-protobuf.ts";
import { headOf, isSqlite, readAtMost } from "../files/text.ts";
import { packingOf, unpacked } from "../files/unpack.ts";
import { youngBytes } from "../lab/transfer.ts";
import { readPageFile } from "./page-file.ts";
import { type Report, writeRecording } from "./recording.ts";
import { readTexts } from "./texts.ts";

export interface ImportWish extends LogSyntax {
  readonly paths: readonly string[];
  /** The version of Lightcone. */
  readonly version: string;
  readonly report: Report;
  /** The share of the memory that it may fill; by default 1. */
  readonly memoryShare?: number;
}

/** The time in which a regular expression must find a thousand events. */
const patternMs = 5_000;

/** Throws LabError when there is no such file. */
export function isSessionFile(path: string): boolean {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory() === true) throw badInput(`${path} is a folder: name the files in it.`);
  if (found?.isFile() !== true) throw badInput(`There is no file ${path}.`);
  return path.endsWith(".lightcone") || isSqlite(path);
}

/** Returns the path of each file that is a session already, and a recording for everything else. Throws LabError. */
export async function readImport(wish: ImportWish): Promise<(string | WholeSession)[]> {
  const { paths, version, report } = wish;
  const sessions = new Set(paths.filter(isSessionFile));
  const memory = importMemory(wish.memoryShare ?? 1);
  const cuts = new Problems();
  const others = paths.filter((path) => !sessions.has(path));
  const files = await readFiles(others, memory.textCharsMax, cuts, report);
  const cut = cuts.sentences;
  const room = new MemoryBudget(memory.roomBytes(files.map(({ text }) => text)));
  await report({ words: "Finding the events and their causes", share: null });
  const {
    pages = [],
    sketches = [],
    logs = [],
  } = Object.groupBy(files, (file) =>
    isPage(file) ? "pages" : wish.pattern === undefined && isSketch(file) ? "sketches" : "logs",
  );
  try {
    const executions = logs.length === 0 ? [] : readExecutions(logs, { ...wish, room, inTime: timeLimit() });
    const recordings = executions.map(({ label, events, notes }, index): WholeSession => {
      const source = namesOf(logs);
      const name =
        executions.length === 1 ? source : `${source}: ${label.slice(0, 100) || `execution ${index + 1}`}`;
      const note = notes.join(" ");
      const meta = { name, createdAt: Date.now(), recordedBy: version, ...(note !== "" && { note }) };
      return { meta, events, annotations: noAnnotations };
    });
    const made: WholeSession[] = [
      ...pages.map((file) => readPageFile(file, room)),
      ...sketches.map((file) => readSketch(file, version, Date.now())),
      ...recordings,
    ];
    return [
      ...sessions,
      ...made.map((each) =>
        cut.length === 0 ? each : { ...each, meta: { ...each.meta, note: withCut(cut, each.meta.note) } },
      ),
    ];
  } catch (error) {
    if (!(error instanceof LabError) || error.reason === "unsupported_format") throw error;
    throw new LabError(error.code, withCut(cut, error.message));
  }
}

/** Texts and protobuf may each take `sizeMax`. Files of the same name are told apart by their folders. */
async function readFiles(
  paths: readonly string[],
  sizeMax: number,
  cuts: Problems,
  report: Report,
): Promise<InputFile[]> {
  const binary = new Set<string>();
  for (const path of paths) if (await isProtobuf(path)) binary.add(path);
  const texts = await readTexts(
    paths.filter((path) => !binary.has(path)),
    sizeMax,
    cuts,
    report,
  );
  const byName = Map.groupBy(paths, (path) => basename(path));
  const files: InputFile[] = [];
  for (const path of paths) {
    const file = binary.has(path) ? await readProtobuf(path, sizeMax / binary.size, cuts) : texts.shift()!;
    const isAlone = byName.get(file.name)!.every((other) => dirname(other) === dirname(path));
    files.push(isAlone ? file : { ...file, name: `${basename(dirname(resolve(path)))}/${file.name}` });
  }
  return files;
}

/** A file that cannot be read counts as a text, whose reader says what is wrong. */
const isProtobuf = (path: string): Promise<boolean> => headOf(path).then(isOtlpProtobuf, () => false);

async function readProtobuf(path: string, bytesMax: number, cuts: Problems): Promise<InputFile> {
  const [name, packing] = [basename(path), packingOf(readAtMost(path, 16))];
  const pieces: Buffer[] = [];
  let length = 0;
  try {
    for await (const piece of unpacked(path, packing)) {
      pieces.push(piece);
      if ((length += piece.length) > bytesMax) break;
    }
  } catch (error) {
    if (packing === null) throw error;
    throw unsupportedFormat(
      `${name} cannot be read: it is packed with ${packing}, and damaged or cut short.`,
    );
  }
  const file = { name, text: "", bytes: Buffer.concat(pieces) };
  if (length <= bytesMax) return file;
  cuts.add({ file, offset: length }, tooLarge);
  return { ...file, isCut: true };
}

/** A reader that has stopped for lack of memory never came to the place at which the text was cut. */
const withCut = (cut: readonly string[], phrase = "") =>
  phrase.includes(tooLarge) ? phrase : [...cut, phrase].join(" ").trim();

/** Writes the recordings into `folder`, and returns the paths of all sessions. */
export async function asSessionFiles(
  found: readonly (string | WholeSession)[],
  folder: string,
  report: Report,
): Promise<string[]> {
  const paths: string[] = [];
  for (const [index, each] of found.entries()) {
    paths.push(typeof each === "string" ? each : join(folder, `${index + 1}.lightcone`));
    if (typeof each !== "string") await writeRecording(paths[index]!, each, report);
  }
  return paths;
}

/** Only a script with a time-out can interrupt a regular expression. */
function timeLimit(): (work: () => void) => boolean {
  const context = createContext();
  return (work) => {
    try {
      runInContext("work()", Object.assign(context, { work }), { timeout: patternMs });
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return false;
      throw error;
    }
  };
}

/** More would make sessions that no window can use. */
const heapBytesMax = 4e9;
/** What the program needs for itself, and for writing a batch of events. */
const ownBytes = 32 * 2 ** 20;

interface ImportMemory {
  readonly textCharsMax: number;
  /** What is left for events beside these texts. */
  roomBytes(texts: readonly string[]): number;
}

/** V8 keeps a text in ASCII with one byte for each character, and any other with up to two. */
const bytesOf = (text: string) => (Buffer.byteLength(text) === text.length ? 1 : 2) * text.length;

/**
 * How much of the memory an import may fill.
 *
 * `share` is less than 1 when an earlier attempt has run out of memory.
 */
function importMemory(share: number): ImportMemory {
  // V8 reports one limit for both generations, but all that an import keeps ends up in the old one.
  const old = getHeapStatistics().heap_size_limit - youngBytes;
  const heap = Math.max(ownBytes * 1.25, Math.min(old, heapBytesMax));
  return {
    textCharsMax: (share * heap) / 10,
    // A fifth of the heap stays free, because near the limit V8 only collects garbage.
    roomBytes: (texts) => texts.reduce((left, text) => left - bytesOf(text), share * 0.8 * (heap - ownBytes)),
  };
}
