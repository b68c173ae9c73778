/** The check of a live session finds broken cores. The sound one passes the same sessions in shared/lab/check. */
import { once } from "node:events";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { expect, it } from "vitest";
import { sweepOver } from "../sweep.ts";
import type { SessionsWanted } from "./session-worker.ts";

it.each(
  sweepOver<[string, SessionsWanted["variant"], string]>([
    ["siblings-dropped", "conflict", "writes"],
    ["quorum-of-one", "usual", "reads"],
    ["sibling-explosion", "usual", "values"],
    ["raft-retry-carried-out-again", "raft", "history"],
  ]),
)("%s is violated in a session of the kind %s, by its %s", async (core, variant, about) => {
  const seeds = variant === "conflict" ? [1] : Array.from({ length: 30 }, (_, index) => index + 1);
  const workerData: SessionsWanted = { core, variant, seeds };
  const worker = new Worker(join(import.meta.dirname, "session-worker.ts"), { workerData });
  expect(await once(worker, "message")).toMatchObject([{ about }]);
});
