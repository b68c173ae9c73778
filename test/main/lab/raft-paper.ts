/** The demonstrations of Raft on real processes. */
import { expect } from "vitest";
import { runScenario } from "../../../main/scenario/real-run.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { workerEntry } from "../../entries.ts";
import type { Instructor } from "../../shared/lab/hand/instructor.ts";
import { appliedIn, logsIn } from "../../shared/lab/hand/raft-demonstrations.ts";

/** Saves the session. Each real run of that file must hold, and end with the session's roles, logs and values. */
export async function expectRealRuns(by: Instructor, count: number): Promise<void> {
  const events = await by.events();
  const { text, notes } = await by.save();
  expect(notes, text).toEqual([]);
  for (let seed = 1; seed <= count; seed++) {
    const scenario = parseScenario(text, "saved.yaml");
    const { verdict, record } = await runScenario({ scenario, workerEntry, seed, version: "test" });
    expect(
      [verdict.verdict, logsIn(record.events), appliedIn(record.events)],
      `run ${seed} of ${text}`,
    ).toEqual(["holds", logsIn(events), appliedIn(events)]);
  }
}
