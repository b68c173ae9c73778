/** Runs the example of `lightcone new workload`, with a bug in its service or a change in its workload. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { readScenario } from "../../../../../main/scenario/read-scenario.ts";
import { runScenario } from "../../../../../main/scenario/real-run.ts";

/** `place` is the file and the line of the change. */
export function bookingExample(from = "", to = "") {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-workload-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(join(import.meta.dirname, "../../../../../assets/systems/new-workload"), folder, {
    recursive: true,
  });
  const path = join(folder, "workload.ts");
  const text = readFileSync(path, "utf8");
  expect(text).toContain(from);
  writeFileSync(path, text.replace(from, to));
  const run = async (bug: string, rest: string) => {
    const file = join(folder, "test.yaml");
    writeFileSync(
      file,
      `name: test\ncluster: { kind: ./system.yaml, settings: { bug: ${bug} } }\ncalm: 0\n${rest}`,
    );
    const { scenario } = readScenario(file);
    return (await runScenario({ scenario, seed: 1, version: "test", workerEntry: "" })).verdict;
  };
  return { path, run, place: `workload.ts:${text.slice(0, text.indexOf(from)).split("\n").length}: ` };
}

export const shortLoad = "load: { workload: ./workload.ts, for: 1s, minOperations: 80, rate: 100 }";
