/**
 * The process of one SQL query. SQLite cannot be interrupted from JavaScript, not even by ending its thread, so a query
 * is cancelled by killing its process. The query runs in a second thread. The first one watches the memory, and ends
 * the process when the lab is gone.
 */
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";
import type { SqlAnswer, SqlValue } from "../../../shared/contract/sql.ts";
import { withRows } from "./read.ts";

export interface SqlTask {
  readonly path: string;
  readonly sql: string;
}
export type SqlOutcome = SqlAnswer | { readonly error: string };

const rowsMax = 1_000;
const cellCharsMax = 2_000;
const answerCharsMax = 2_000_000;
const memoryBytesMax = 2 ** 30;

const shortened = (value: SqlValue) =>
  typeof value === "string" && value.length > cellCharsMax
    ? `${value.slice(0, cellCharsMax).toWellFormed()}…`
    : value;

function firstRows(columns: string[], all: Iterable<SqlValue[]>): SqlAnswer {
  const rows: SqlValue[][] = [];
  let chars = 0;
  for (const row of all) {
    if (rows.length === rowsMax || chars > answerCharsMax) return { columns, rows, hasMore: true };
    rows.push(row.map(shortened));
    chars += rows.at(-1)!.join().length;
  }
  return { columns, rows, hasMore: false };
}

const report = (outcome: SqlOutcome) => process.send?.(outcome, () => undefined);

if (isMainThread) {
  process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));
  process.once("message", (task: SqlTask) => {
    new Worker(import.meta.filename, { workerData: task })
      .on("message", report)
      .on("error", (error: Error) => report({ error: error.message }));
    setInterval(() => {
      if (process.memoryUsage.rss() > memoryBytesMax)
        report({ error: "The query was stopped, because it needs more than 1 GiB of memory." });
    }, 100).unref();
  });
} else {
  const { path, sql } = workerData as SqlTask;
  parentPort!.postMessage(withRows(path, sql, firstRows));
}
