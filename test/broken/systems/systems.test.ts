/** Each correct and each wrong system of the table, from the command line to the verdict. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, vi } from "vitest";
import { isServerMissing } from "../../installed.ts";
import { complaintAbout, play } from "./case.ts";
import { examineProof, type Showing, summarise } from "./fired.ts";
import { program } from "./rows.ts";
import { cases } from "./table.ts";

// `play` limits how many run at once and how long each takes, so a test's time includes its wait for a place.
vi.setConfig({ maxConcurrency: cases.length + 1, testTimeout: 30 * 60_000 });

/** Real runs do not repeat, so the folder of a failed test is kept. */
const it = test.extend<{ cwd: string }>({
  async cwd({ task }, use) {
    const cwd = mkdtempSync(join(tmpdir(), "lightcone-systems-"));
    await use(cwd);
    if (task.result?.state !== "fail") rmSync(cwd, { recursive: true, force: true, maxRetries: 5 });
  },
});

const proofs = new Map<string, Showing>();

for (const wanted of cases) {
  it.concurrent(`${wanted.title} is ${wanted.verdict}`, async ({ cwd, expect, skip }) => {
    skip(wanted.needs !== undefined && isServerMissing(wanted.needs));
    const outcome = await play(wanted, cwd);
    const complaint = complaintAbout(wanted, outcome);
    expect(complaint, `${complaint} The run is in ${cwd}.\n${outcome.output}`).toBeUndefined();
    const showing = wanted.verdict === "invalid" ? examineProof(cwd) : null;
    if (showing !== null) proofs.set(wanted.title, showing);
  });
}

it.concurrent("the history keeps 64-bit ids exact", async ({ cwd, expect }) => {
  const flags = "--node-count 3 --time-limit 1 --rate 500";
  const wanted = program("unique-ids", "unique-ids", flags, [["none", "valid"]])[0]!;
  expect(complaintAbout(wanted, await play(wanted, cwd))).toBeUndefined();
  const ids = readFileSync(join(cwd, "run/history.jsonl"), "utf8").match(/(?<="value":)\d{17,}/g)!;
  expect(new Set(ids).size).toBe(ids.length);
  expect(new Set(ids.map(Number)).size).toBeLessThan(ids.length);
});

it.concurrent.for([
  ["none", "valid", 40, 60],
  ["falls-silent", "invalid", 2, 39],
] as const)(
  "a count of operations prolongs a load while it is answered: %s",
  async ([mistake, verdict, least, most], { cwd, expect }) => {
    const flags = "--node-count 1 --time-limit 0.01 --rate 100 --min-operations 40";
    const wanted = program("echo", "echo", flags, [[mistake, verdict]])[0]!;
    expect(complaintAbout(wanted, await play(wanted, cwd))).toBeUndefined();
    const { length } = readFileSync(join(cwd, "run/history.jsonl"), "utf8").match(/"invoke"/g)!;
    expect(length).toBeGreaterThanOrEqual(least);
    expect(length).toBeLessThanOrEqual(most);
  },
);

// It runs after all cases. Which operations a checker cites depends on timing: about three proofs miss, and seven may.
it("the proofs show where the mistakes fired", ({ expect, skip }) => {
  skip(proofs.size < cases.length / 2, "Too few cases have run.");
  const { share, medianRows, words } = summarise([...proofs.values()]);
  const missed = [...proofs].flatMap(([title, { showsMistake }]) =>
    showsMistake ? [] : `  not shown: ${title}`,
  );
  process.stdout.write(`${[words, ...missed].join("\n")}\n`);
  expect(share).toBeGreaterThanOrEqual(0.95);
  expect(medianRows).toBeLessThanOrEqual(40);
});
