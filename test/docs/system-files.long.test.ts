/** The worked example of docs/system-files.md, on a real Serf: first without a driver, and then with one. */
import { appendFileSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { isMissing } from "../installed.ts";
import { studentFolder } from "../main/kinds/program/cli/student.ts";
import { textOfFile } from "./guides/guide.ts";

const steps = /^(?:Save this as|Add this to) `(.+)`:\n\n```\w+\n([^]*?)^```|^(lightcone run .*)/gm;

it.skipIf(isMissing("serf"))("Serf runs in the lab as the manual says", { timeout: 300_000 }, () => {
  const { cwd, shell, read } = studentFolder();
  mkdirSync(join(cwd, "serf"));
  let runs = 0;
  for (const [, file, text = "", line] of textOfFile("docs/system-files.md").matchAll(steps)) {
    if (file !== undefined) appendFileSync(join(cwd, file), text);
    if (line === undefined) continue;
    const { status, stdout, stderr } = shell(`${line} --out run-${++runs}`);
    expect(status, stdout + stderr).toBe(0);
  }
  expect(runs).toBe(2);
  const history = read("run-2/history.jsonl")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as Record<string, unknown>);
  const reads = history.filter(({ f, type }) => f === "read" && type === "ok").map(({ value }) => value);
  expect(reads).toEqual([[], [1], [1]]);
});
