/**
 * The processor time that Lightcone takes for one of Porcupine's histories. As a program, it prints that of the first
 * check in a new process, for the history that its argument describes.
 */
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { checkAnswers } from "../../shared/checks/check-answers.ts";
import { evidenceOf } from "../../shared/checks/evidence/evidence.ts";
import { HistoryReader } from "../../shared/checks/reading/read-history.ts";
import type { History, ModelOptions } from "../../shared/checks/types.ts";

export interface HistoryFile {
  readonly path: string;
  readonly model: "kv-append" | "register-cas";
}

const limits = { states: 10_000_000, isTimeUp: () => false };

/** The etcd logs do not say why a cas failed. Porcupine reads that as the answer false, so this does the same. */
export function read({ path }: HistoryFile): History {
  const reader = new HistoryReader(path);
  reader.push(readFileSync(path, "utf8"));
  return reader
    .end()
    .map((each) =>
      each.f === "cas" && each.outcome === "fail" ? { ...each, outcome: "ok", output: false } : each,
    );
}

/** The rule of evidence takes its time, but Porcupine has none. So the verdict to compare is that of the model alone. */
function verdictOf({ model }: HistoryFile, history: History, options: ModelOptions): string {
  const { verdict } = checkAnswers(model, history, limits, options);
  evidenceOf(model, history);
  return verdict;
}

export const withProof = (file: HistoryFile, history: History) => verdictOf(file, history, {});

const verdictIsCertain = new Error("invalid");

function leaveOutProof(): never {
  throw verdictIsCertain;
}

export function untilVerdict(file: HistoryFile, history: History): string {
  try {
    return verdictOf(file, history, { onInvalid: leaveOutProof });
  } catch (error) {
    if (error !== verdictIsCertain) throw error;
    return "invalid";
  }
}

/** Milliseconds for one run, on average over at least `totalMs`. All threads count, also those that compile and collect. */
export function processorMs(work: () => unknown, totalMs: number): number {
  const before = process.cpuUsage();
  for (let runs = 1; ; runs *= 2) {
    for (let run = runs >> 1; run < runs; run++) work();
    const { user, system } = process.cpuUsage(before);
    const ms = (user + system) / 1000;
    if (ms >= totalMs) return ms / runs;
  }
}

if (import.meta.main) {
  const file = JSON.parse(process.argv[2]!) as HistoryFile;
  // Other threads are still busy with the start of the process.
  await sleep(300);
  process.stdout.write(String(processorMs(() => untilVerdict(file, read(file)), 0)));
}
