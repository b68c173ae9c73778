/**
 * Runs the wrong applications of ./apps as a user does, and compares each proof with the application's own notes of when
 * its bug fired (./apps/notes.js).
 */
import { execFile } from "node:child_process";
import { cpSync, existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SessionFile } from "../../../main/sessions/file.ts";
import { failuresIn } from "../../../shared/explain/failure.ts";
import type { Step } from "../../../shared/explain/steps/types.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { cliEntry } from "../../entries.ts";

/** The times are those of the machine's clock. */
interface Note {
  readonly node: string;
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

export interface Reading {
  /** The unfolded rows. */
  readonly rows: readonly Step[];
  readonly showsBug: boolean;
}

/** The notes have whole milliseconds, and the lab has its own clock. */
const toleranceMs = 2;
/** On a busy machine, some storms meet their bug in only one run of four. */
const seedsMax = 30;

/** Returns a new folder with all applications. The booking service is that of the tutorial, with notes added. */
export function copyApplications(): string {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-applications-"));
  const booking = join(folder, "booking");
  cpSync(join(import.meta.dirname, "apps"), folder, { recursive: true });
  cpSync(join(import.meta.dirname, "../../../assets/systems/new-application"), booking, { recursive: true });
  const server = join(booking, "server.mjs");
  replaceIn(server, /^import/mu, 'import { noting, notingRepeat } from "../notes.js";\n$&');
  replaceIn(
    server,
    /db\.query\("insert into bookings.*\)/u,
    "notingRepeat(seat, `('${seat}', '${customer}')`, () => $&)",
  );
  replaceIn(server, /(?<=catch\()\(\) => db\.query\(.*?\)/u, "() => noting(`values ('${invoice}'`, $&)");
  replaceIn(join(booking, "system.yaml"), /PORT:/u, 'NAME: "{node}", $&');
  return folder;
}

function replaceIn(file: string, pattern: RegExp, replacement: string): void {
  const text = readFileSync(file, "utf8");
  if (!pattern.test(text)) throw new Error(`${file} no longer has ${pattern}.`);
  writeFileSync(file, text.replace(pattern, replacement));
}

/** Tries one seed after the other, because a storm need not meet the bug. */
export async function readFailures(folder: string, scenario: string, count: number): Promise<Reading[]> {
  const readings: Reading[] = [];
  let output = "";
  for (let seed = 1; seed <= seedsMax; seed += 1) {
    const run = join(folder, `${scenario}-${seed}`);
    const result = await play(join(folder, `${scenario}.yaml`), seed, run);
    output = result.output;
    if (result.code === 1 && readings.push(readProof(run)) === count) return readings;
  }
  throw new Error(`${scenario} has failed with only ${readings.length} of ${seedsMax} seeds.\n${output}`);
}

export function play(
  file: string,
  seed: number,
  run: string,
): Promise<{ code: number | null; output: string }> {
  const env = { ...process.env, BUG_NOTES: join(run, "notes") };
  mkdirSync(env.BUG_NOTES, { recursive: true });
  const args = [cliEntry, "run", file, "--allow-code", "--seed", String(seed), "--out", join(run, "out")];
  return new Promise((resolve) => {
    const child = execFile(process.execPath, args, { env }, (_, stdout, stderr) =>
      resolve({ code: child.exitCode, output: stderr + stdout }),
    );
  });
}

export function readEvents(run: string): EventLog {
  const session = SessionFile.open(globSync(join(run, "out", "*.lightcone"))[0]!, true);
  const eventLog = EventLog.of(session.page(0, 1_000_000));
  session.close();
  return eventLog;
}

function readProof(run: string): Reading {
  const eventLog = readEvents(run);
  const steps = failuresIn(eventLog)[0]?.explanation.list?.steps ?? [];
  const rows = steps.filter(({ fold }) => fold === undefined);
  const shows = ({ lane, text, answer, events }: Step, note: Note): boolean => {
    if (lane !== note.node || !`${text} ${answer}`.includes(note.text)) return false;
    const { at } = eventLog.event(events[0]!)!;
    return note.from - toleranceMs <= at && at <= note.to + toleranceMs;
  };
  return { rows, showsBug: readNotes(run).some((note) => rows.some((row) => shows(row, note))) };
}

function readNotes(run: string): Note[] {
  const file = join(run, "notes", "fired");
  const lines = existsSync(file) ? readFileSync(file, "utf8").trim().split("\n") : [];
  return lines.map((line) => JSON.parse(line) as Note);
}
