/** `lightcone check` on a history.edn of each of Maelstrom's workloads, and on the same as the history.jsonl of a run. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { inProcess } from "../../../command/in-process.ts";
import { verdictOfFile } from "../file-verdict.ts";
import { historyToJsonLines } from "../../../../shared/checks/reading/json-lines.ts";
import { anomalyIn } from "../../../shared/checks/histories.ts";
import { read } from "../../../shared/checks/history-files.ts";
import { workloadNames, type WorkloadName } from "../../../../shared/workloads/all.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-maelstrom-histories-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const sample = (workload: WorkloadName) =>
  join(import.meta.dirname, "..", "histories", "maelstrom", `${workload}.edn`);

function check(model: string, name: string, text: string) {
  writeFileSync(join(dir, name), text);
  return verdictOfFile(join(dir, name), {
    model,
    time: 60_000,
    memory: 2 ** 29,
    consistencyModels: ["read-committed"],
  });
}

/** An answer in each sample, the answer of a wrong program instead, and its anomaly. */
const mistakes: Record<WorkloadName, [right: string, wrong: string, anomaly: object]> = {
  echo: [
    ':echo "Please echo 101"',
    ':echo "101"',
    { kind: "unexpected", value: "101", expected: "Please echo 101", saw: 2 },
  ],
  "unique-ids": ['["n2" 0]', "9007199254740992", { kind: "doubled", wrote: 1, saw: 2 }],
  broadcast: ["[0 1]", "[0]", { kind: "lost", value: 1, wrote: 1, saw: 5 }],
  "g-set": ["(0 2)", "(0)", { kind: "lost", value: 2, wrote: 2, saw: 4 }],
  "g-counter": [":value 7", ":value 5", { kind: "miscounted", value: 5, expected: 4, saw: 4 }],
  "pn-counter": [":value -3", ":value 2", { kind: "miscounted", value: 2, expected: -3 }],
  "lin-kv": ["[0 3]", "[0 2]", { kind: "stale", key: "0", value: 3, wrote: 3, saw: 5 }],
  "txn-list-append": ["[1 3]", "[1 2 3]", { kind: "aborted", key: "9", value: 2, wrote: 1, saw: 3 }],
  "txn-rw-register": ["[:r 9 2]", "[:r 9 1]", { kind: "intermediate", key: "9", value: 1, wrote: 0, saw: 2 }],
  kafka: ["[[0 1] [3 2]]", "[[0 1]]", { kind: "lost", key: "9", value: 2, offset: 3, wrote: 3, saw: 8 }],
};

it.each(workloadNames)("%s is valid, and invalid with one wrong answer", async (workload) => {
  const [right, wrong, anomaly] = mistakes[workload];
  const edn = readFileSync(sample(workload), "utf8");
  for (const [name, as] of [
    ["history.edn", (text: string) => text],
    ["history.jsonl", (text: string) => historyToJsonLines(read(text))],
  ] as const) {
    expect(await check(workload, name, as(edn))).toMatchObject({ verdict: "valid", checker: workload });
    expect(anomalyIn(await check(workload, name, as(edn.replace(right, wrong))))).toMatchObject(anomaly);
  }
});

it("says when the consistency models do not apply", async () => {
  const { notes } = await check("echo", "echo.edn", readFileSync(sample("echo"), "utf8"));
  expect(notes).toEqual([expect.stringMatching(/^--consistency-models was ignored/)]);
});

const run = (...flags: string[]) =>
  inProcess(["check", sample("txn-rw-register"), "--model", "txn-rw-register", ...flags]);

it("takes the consistency models from the command line", () => {
  expect(run("--consistency-models", "Read-Committed, serializable")).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^valid: Read committed and serializable: /),
  });
  expect(run()).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^invalid: Not strictly serializable/),
  });
  expect(run("--consistency-models", "causal")).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/causal.*Allowed choices are read-uncommitted, read-committed/),
  });
});
