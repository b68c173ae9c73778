/** Each correct and each wrong system of the table, from the command line to the verdict. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, it, vi } from "vitest";
import { complaintAbout, play } from "./case.ts";
import { program } from "./rows.ts";
import { cases } from "./table.ts";

// `play` limits how many run at once and how long each takes, so a test's time includes its wait for a place.
vi.setConfig({ maxConcurrency: cases.length + 1, testTimeout: 30 * 60_000 });

let root = "";
beforeAll(() => void (root = mkdtempSync(join(tmpdir(), "lightcone-systems-"))));
afterAll(() => rmSync(root, { recursive: true, force: true, maxRetries: 5 }));

const folder = (): string => mkdtempSync(join(root, "case-"));

for (const wanted of cases) {
  it.concurrent(`${wanted.title} is ${wanted.verdict}`, async ({ expect }) => {
    const outcome = await play(wanted, folder());
    expect(complaintAbout(wanted, outcome), outcome.output).toBeUndefined();
  });
}

it.concurrent("the history keeps 64-bit ids exact", async ({ expect }) => {
  const flags = "--node-count 3 --time-limit 1 --rate 500";
  const wanted = program("unique-ids", "unique-ids", flags, [["none", "valid"]])[0]!;
  const cwd = folder();
  expect(complaintAbout(wanted, await play(wanted, cwd))).toBeUndefined();
  const ids = readFileSync(join(cwd, "run/history.jsonl"), "utf8").match(/(?<="value":)\d{17,}/g)!;
  expect(new Set(ids).size).toBe(ids.length);
  expect(new Set(ids.map(Number)).size).toBeLessThan(ids.length);
});
