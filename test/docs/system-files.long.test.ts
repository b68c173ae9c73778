/** The worked example of docs/system-files.md, on a real Serf: first without a driver, and then with one. */
import { appendFileSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { isMissing } from "../installed.ts";
import { studentFolder } from "../main/kinds/program/cli/student.ts";
import { codeBlocks, guideText } from "./guides/guide.ts";
import { itRunsItsBlocks } from "./runs-its-blocks.ts";

it.skipIf(isMissing("serf"))("Serf runs in the lab as the manual says", { timeout: 300_000 }, () => {
  const { cwd, shell, read } = studentFolder();
  mkdirSync(join(cwd, "serf"));
  let runs = 0;
  for (const { edit, text } of codeBlocks(guideText("system-files.md"))) {
    if (edit !== null) appendFileSync(join(cwd, edit.file), text);
    if (!text.startsWith("lightcone run ")) continue;
    const { status, stdout, stderr } = shell(`${text.trim()} --out run-${++runs}`);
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

itRunsItsBlocks();
