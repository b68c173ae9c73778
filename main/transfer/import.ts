/** Turns files of any known format into session files. The command line and the window both use this. */
import { statSync } from "node:fs";
import { basename, join } from "node:path";
import { getHeapStatistics } from "node:v8";
import { createContext, runInContext } from "node:vm";
import { noAnnotations } from "../../shared/contract/annotations.ts";
import { LabError } from "../../shared/contract/errors.ts";
import type { LogSyntax } from "../../shared/contract/transfer.ts";
import { isPage } from "../../shared/import/page.ts";
import { type InputFile, placeText } from "../../shared/import/problems.ts";
import { readExecutions } from "../../shared/import/read.ts";
import { isSketch, readSketch } from "../../shared/import/sketch.ts";
import { hasScenarioEnding } from "../../shared/scenario/recognise.ts";
import { bytesText } from "../../shared/text/size.ts";
import { isSqlite, textOf } from "../files/text.ts";
import { readPageFile } from "./page-file.ts";
import { type Recording, type Report, writeRecording } from "./recording.ts";

export interface ImportWish extends LogSyntax {
  readonly paths: readonly string[];
  /** The version of Lightcone. */
  readonly version: string;
  readonly report: Report;
}

/** The time in which a regular expression must find a thousand events. */
const patternMs = 5_000;

/** An event takes several times the memory of its text. Reading stops at either limit, also in an endless archive. */
function limitsOfText(): { characters: number; lines: number } {
  const heap = Math.min(getHeapStatistics().heap_size_limit, 4e9);
  return { characters: heap / 10, lines: heap / 2_000 };
}

/** Returns the path of each file that is a session already, and a recording for everything else. Throws LabError or TextError. */
export async function readImport(wish: ImportWish): Promise<(string | Recording)[]> {
  const { paths, version, report } = wish;
  for (const path of paths)
    if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true)
      throw new LabError("bad_input", `There is no file ${path}.`);
  const scenario = wish.pattern === undefined ? paths.find(hasScenarioEnding) : undefined;
  if (scenario !== undefined)
    throw new LabError(
      "bad_input",
      `${basename(scenario)} is a scenario, not a recording: play it with lightcone simulate or lightcone run.`,
    );
  const sessions = paths.filter((path) => path.endsWith(".lightcone") || isSqlite(path));
  const { files, cut } = await readTexts(
    paths.filter((path) => !sessions.includes(path)),
    report,
  );
  await report({ words: "Finding the events and their causes", share: null });
  const {
    pages = [],
    sketches = [],
    logs = [],
  } = Object.groupBy(files, (file) =>
    isPage(file) ? "pages" : wish.pattern === undefined && isSketch(file) ? "sketches" : "logs",
  );
  try {
    const executions = logs.length === 0 ? [] : readExecutions(logs, { ...wish, inTime: timeLimit() });
    const recordings = executions.map(({ label, events, notes }, index): Recording => {
      const source = logs.length === 1 ? logs[0]!.name : `${logs[0]!.name} and ${logs.length - 1} more`;
      const name =
        executions.length === 1 ? source : `${source}: ${label.slice(0, 100) || `execution ${index + 1}`}`;
      const note = [...cut, ...notes].join(" ");
      const meta = { name, createdAt: Date.now(), recordedBy: version, ...(note !== "" && { note }) };
      return { meta, events, annotations: noAnnotations };
    });
    return [
      ...sessions,
      ...pages.map(readPageFile),
      ...sketches.map((file) => readSketch(file, version, Date.now())),
      ...recordings,
    ];
  } catch (error) {
    throw error instanceof LabError ? new LabError(error.code, [...cut, error.message].join(" ")) : error;
  }
}

/** Writes the recordings into `folder`, and returns the paths of all sessions. */
export async function asSessionFiles(
  found: readonly (string | Recording)[],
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

async function readTexts(
  paths: readonly string[],
  report: Report,
): Promise<{ files: InputFile[]; cut: string[] }> {
  const left = limitsOfText();
  const files: InputFile[] = [];
  for (const path of paths) {
    const [name, { size }] = [basename(path), statSync(path)];
    let text = "";
    for await (const piece of textOf(path, name)) {
      text += piece;
      left.characters -= piece.length;
      left.lines -= piece.split("\n").length - 1;
      if (left.characters < 0 || left.lines < 0) {
        const file = { name, text: text.slice(0, text.lastIndexOf("\n") + 1 || undefined) };
        const place = placeText({ file, offset: file.text.length });
        return {
          files: [...files, file],
          cut: [`${place}: the input is too large for the memory, so the rest was not read.`],
        };
      }
      await report({
        words: `Reading ${name}: ${bytesText(text.length)}`,
        share: text.length > size ? null : text.length / size,
      });
    }
    files.push({ name, text });
  }
  return { files, cut: [] };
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
