/** Runs the tests that docs/own-workloads.md shows. */
import { cpSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { codeBlocks, textOfFile } from "../../../docs/guides/guide.ts";
import { type Project, type Runner, runners } from "./project.ts";

export const examplesOfTesting = (): string[] =>
  codeBlocks(textOfFile("docs/own-workloads.md"))
    .map(({ text }) => text)
    .filter((text) => text.includes('from "lightcone/test"'));

/** Gives the project an application in front of etcd, and the workload of `lightcone new workload`. */
export function withBooking(project: Project): Project {
  cpSync(join(import.meta.dirname, "booking"), project.folder, { recursive: true });
  writeFileSync(project.at("workload.ts"), textOfFile("assets/systems/new-workload/workload.ts"));
  return project;
}

export async function expectExamplesToPass(project: Project, runner: Runner): Promise<void> {
  withBooking(project);
  const examples = examplesOfTesting();
  for (const [index, text] of examples.entries())
    writeFileSync(project.at(`${index}.test.mts`), text.replace('"vitest"', `"${runners[runner].from}"`));
  const { code, output } = await project.start(runner).ended;
  expect(code, output).toBe(0);
  expect(output).toMatch(new RegExp(`Tests +${examples.length} passed|pass ${examples.length}\\b`));
  expect(project.leftovers()).toEqual([]);
  expect(existsSync(project.at("lightcone-runs"))).toBe(false);
}
