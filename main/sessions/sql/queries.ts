/** The SQL queries that run for a lab. Each has a process of its own, so none can block the lab or its recording. */
import { fork } from "node:child_process";
import { join } from "node:path";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import type { SqlAnswer } from "../../../shared/contract/sql.ts";
import { assertInstalled, installedPath, nodeProgram } from "../../files/installation.ts";
import type { SqlOutcome, SqlTask } from "./process.ts";

/** Shorter than a caller waits for any answer. */
const querySecondsMax = 25;
const runningMax = 4;

const entry = import.meta.filename.endsWith(".ts")
  ? join(import.meta.dirname, "process.ts")
  : installedPath("dist", "main", "sql-process.js");

interface Running {
  readonly id: string | undefined;
  readonly end: (outcome: SqlOutcome) => void;
  readonly over: Promise<unknown>;
}

export class SqlQueries {
  readonly #running = new Set<Running>();

  /** Settles when the process has ended. Rejects with LabError. */
  async run(task: SqlTask, id?: string): Promise<SqlAnswer> {
    if (this.#running.size >= runningMax)
      throw new LabError(
        "wrong_state",
        `${runningMax} queries are running: wait for one of them, or cancel it.`,
      );
    assertInstalled(entry);
    const child = fork(entry, {
      execPath: nodeProgram(process.platform),
      execArgv: [],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: "1" },
      stdio: ["ignore", "ignore", "ignore", "ipc"],
    });
    const outcomes: SqlOutcome[] = [];
    const end = (outcome: SqlOutcome) => {
      outcomes.push(outcome);
      child.kill("SIGKILL");
    };
    const running = {
      id,
      end,
      over: new Promise((resolve) => child.on("exit", resolve).on("error", resolve)),
    };
    const tooLong = `The query was stopped after ${querySecondsMax} s. The command "lightcone sql" has no time limit.`;
    const timer = setTimeout(end, querySecondsMax * 1_000, { error: tooLong });
    this.#running.add(running);
    child.on("message", end).send(task, () => undefined);
    await running.over;
    clearTimeout(timer);
    this.#running.delete(running);
    const [outcome = { error: "The process of the query ended without a result." }] = outcomes;
    if ("error" in outcome) throw badInput(outcome.error);
    return outcome;
  }

  /** Without an id, cancels all. */
  async cancel(id?: string): Promise<void> {
    const chosen = [...this.#running].filter((running) => id === undefined || running.id === id);
    for (const { end } of chosen) end({ error: "The query was cancelled." });
    await Promise.all(chosen.map(({ over }) => over));
  }
}
