/** A command in the test's process ends as it does in a process of its own. */
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryDir } from "../main/lab/temporary.ts";
import { inProcess, startedAnew } from "./in-process.ts";

const history = (read: number): string =>
  [
    { process: 0, type: "invoke", f: "write", value: 1 },
    { process: 0, type: "ok", f: "write", value: 1 },
    { process: 0, type: "invoke", f: "read" },
    { process: 0, type: "ok", f: "read", value: read },
  ]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join("");

it.each([
  ["--version", 0],
  ["check right.jsonl --model register", 0],
  ["check wrong.jsonl --model register", 1],
  ["check wrong.jsonl --model none", 2],
  ["simulate nowhere.yaml --json", 2],
  ["export nowhere.lightcone --format jsonl", 2],
  ["why run", 0],
  ["compare run run", 0],
  ["sql run SELECT(1)", 0],
])("lightcone %s", (line, status) => {
  const cwd = temporaryDir();
  writeFileSync(join(cwd, "right.jsonl"), history(1));
  writeFileSync(join(cwd, "wrong.jsonl"), history(2));
  cpSync(join(import.meta.dirname, "../main/hunt/old/hunt/seed-1"), join(cwd, "run"), { recursive: true });
  const real = startedAnew(line.split(" "), { cwd });
  expect(real.status).toBe(status);
  expect(inProcess(line.split(" "), { cwd })).toEqual(real);
});

it("a command does not hide the secrets of an earlier one", () => {
  const word = "open-sesame-0123";
  expect(inProcess(["simulate", `${word}.yaml`], { env: { LIGHTCONE_TOKEN: word } }).stderr).not.toContain(
    word,
  );
  expect(inProcess(["simulate", `${word}.yaml`]).stderr).toContain(word);
});
