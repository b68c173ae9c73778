/** Declares tests that play cases of the table, from the command line to the verdict. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, vi } from "vitest";
import { readExplanation } from "../../../main/scenario/run-explanation.ts";
import { isServerMissing } from "../../installed.ts";
import { type Case, complaintAbout, play } from "./case.ts";

/** Real runs do not repeat, so the folder of a failed test is kept. */
export const itInFolder = test.extend<{ cwd: string }>({
  async cwd({ task }, use) {
    const cwd = mkdtempSync(join(tmpdir(), "lightcone-systems-"));
    await use(cwd);
    if (task.result?.state !== "fail") rmSync(cwd, { recursive: true, force: true, maxRetries: 5 });
  },
});

export function testLive(cases: readonly Case[]): void {
  // `play` limits how many run at once and how long each takes, so a test's time includes its wait for a place.
  vi.setConfig({ maxConcurrency: cases.length + 1, testTimeout: 30 * 60_000 });
  for (const wanted of cases) {
    itInFolder.concurrent(`${wanted.title} is ${wanted.verdict}`, async ({ cwd, expect, skip }) => {
      skip(wanted.needs !== undefined && isServerMissing(wanted.needs));
      const outcome = await play(wanted, cwd);
      const complaint = complaintAbout(wanted, outcome);
      expect(complaint, `${complaint} The run is in ${cwd}.\n${outcome.output}`).toBeUndefined();
      if (wanted.verdict === "invalid") expect(readExplanation(join(cwd, "run"))?.list).toBeDefined();
    });
  }
}
