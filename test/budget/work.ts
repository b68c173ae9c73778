/**
 * The expensive work of a test file, counted in a ledger: a file with one line for each piece of work. The processes
 * that a test starts inherit its name, and append to it too (./count-start.cjs).
 */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** With the rough CPU seconds of one, which only serve to rank the files. */
const costs = {
  "node starts": 0.3,
  "other starts": 0.3,
  "browser launches": 2,
  "page loads": 1,
  "live cases": 2,
  "simulator steps": 0.00003,
} as const;

export type WorkKind = keyof typeof costs;
export type Work = Partial<Record<WorkKind, number>>;

export const workKinds = Object.keys(costs) as WorkKind[];

/** Names the folder of a run's ledgers. */
export const folderVariable = "TEST_WORK_FOLDER";
/** Names the ledger of the test file that is running. */
export const ledgerVariable = "TEST_WORK_FILE";

export const ledgerOf = (folder: string, testPath: string): string =>
  join(folder, testPath.replaceAll(/\W/g, "_").slice(-200));

/** Does nothing outside of a test run, as in a benchmark. */
export function count(kind: WorkKind, amount = 1): void {
  const ledger = process.env[ledgerVariable];
  if (ledger !== undefined && amount > 0) appendFileSync(ledger, `${JSON.stringify({ [kind]: amount })}\n`);
}

export function readWork(ledger: string): Work {
  const lines = existsSync(ledger) ? readFileSync(ledger, "utf8").split("\n").slice(0, -1) : [];
  return totalOf(lines.map((line) => JSON.parse(line) as Work));
}

export function totalOf(parts: readonly Work[]): Work {
  const sums = workKinds.map((kind) => [kind, parts.reduce((sum, part) => sum + (part[kind] ?? 0), 0)]);
  return Object.fromEntries(sums.filter(([, sum]) => sum !== 0)) as Work;
}

export const costOf = (work: Work): number =>
  workKinds.reduce((sum, kind) => sum + costs[kind] * (work[kind] ?? 0), 0);
