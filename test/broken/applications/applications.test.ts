/** The proofs of the wrong applications that need no client library. */
import { rmSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { isServerMissing } from "../../installed.ts";
import { copyApplications, readFailures } from "./play.ts";

it.skipIf(isServerMissing("postgres")).each(["booking/race", "booking/retry"])(
  "the proof of %s has the statement with which its bug fired",
  async (scenario) => {
    const folder = copyApplications();
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const { rows, showsBug } = (await readFailures(folder, scenario, 1))[0]!;
    expect(showsBug, rows.map(({ lane, text }) => `${lane} ${text}`).join("\n")).toBe(true);
  },
);
