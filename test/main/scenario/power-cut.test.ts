/** A power cut of a real node that skips flushes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runScenario } from "../../../main/scenario/real-run.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { complaints } from "../../assets/scenarios.ts";
import { workerEntry } from "../../entries.ts";

it("does not take back a delete that the node has agreed to purge", async () => {
  const file = join(import.meta.dirname, "../../promises/scenarios/starts/power-cut-after-a-purge.yaml");
  const scenario = parseScenario(readFileSync(file, "utf8"), file);
  const { verdict } = await runScenario({ scenario, seed: 1, workerEntry, version: "0.0.0" });
  expect(complaints(verdict)).toEqual([]);
});
