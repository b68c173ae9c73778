/** Promises that have a side which the simulator does not have: processes that end, and flags of the command line. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runScenario } from "../../main/scenario/real-run.ts";
import { parseScenario } from "../../shared/scenario/parse.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { workerEntry } from "../entries.ts";

/** Simulations wait for minutes. This is longer than a node searches for others, and than these tombstones live. */
const waitMsMax = 35_000;

const shortened = (scenario: Scenario): Scenario => ({
  ...scenario,
  steps: scenario.steps.map((step) => ({
    ...step,
    ...(step.at !== undefined && { at: Math.min(step.at, waitMsMax) }),
    ...(step.after !== undefined && { after: Math.min(step.after, waitMsMax) }),
  })),
});

it.concurrent.each([
  "lost-disks/one-disk-dies-while-all-are-off.yaml",
  "leaves-and-restarts/last-one-stays-away.yaml",
  "lost-disks/two-wiped.yaml",
  "lost-disks/empty-nodes-among-themselves.yaml",
  "lost-disks/wiped-and-alone.yaml",
  "deletions/returns-when-all-is-forgotten.yaml",
  "evictions/taken-out-while-all-are-off.yaml",
  "leaves-and-restarts/all-with-other-settings.yaml",
  "raft/raft-requests.yaml",
  "raft/raft-majority-lost.yaml",
])("holds on real processes: %s", async (name) => {
  const text = readFileSync(join(import.meta.dirname, "scenarios", name), "utf8");
  const { verdict } = await runScenario({
    scenario: shortened(parseScenario(text, name)),
    seed: 1,
    workerEntry,
    version: "0.0.0",
  });
  expect(verdict.verdict, JSON.stringify(verdict, null, 2)).toBe("holds");
});
