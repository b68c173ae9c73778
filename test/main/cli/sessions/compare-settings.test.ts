/** `lightcone compare --with`. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Experiment } from "../../../../shared/contract/experiment.ts";
import { inProcess, startedAnew } from "../../../command/in-process.ts";

let cwd: string;
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), "lightcone-compare-"));
  const steps = "steps: [{ at: 300ms, do: { isolate: node-3 } }]\nexpect: [{ operations: { count: 0 } }]";
  writeFileSync(join(cwd, "cut.yaml"), `name: cut\ncluster: { nodes: 3 }\nload: { for: 1s }\n${steps}`);
  writeFileSync(join(cwd, "mine.json"), "mine");
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const read = (file: string): string => readFileSync(join(cwd, file), "utf8");

it("prints and writes the table, and the run of a saved column has that column's figures", () => {
  const first = startedAnew(
    "compare cut.yaml --with r=1,w=1 --with w=3 -o t.json --save columns".split(" "),
    { cwd },
  );
  expect(first.status).toBe(0);
  expect(first.stdout).toMatch(/R 2, W 2.* R 1, W 1 +R 2, W 3/);
  expect(readdirSync(join(cwd, "columns"))).toEqual(["1-r-2-w-2.yaml", "2-r-1-w-1.yaml", "3-r-2-w-3.yaml"]);
  const { columns } = JSON.parse(read("t.json")) as Experiment;
  expect(columns[2]!.runs.map(({ seed }) => seed)).toEqual([1, 2, 3, 4, 5]);

  inProcess("simulate columns/3-r-2-w-3.yaml --out run".split(" "), { cwd });
  const second = inProcess("compare run --with w=2 --seeds 1 --json -o t.html".split(" "), { cwd });
  const again = (JSON.parse(second.stdout) as Experiment).columns.map(({ runs }) => runs);
  expect(again).toEqual([[columns[2]!.runs[0]], [columns[0]!.runs[0]]]);
  expect(read("t.html")).toContain("R 2, W 3");
});

it.each([
  ["cut.yaml --with r=4", "can never be met"],
  ["cut.yaml --with r=1 -o mine.json", "--force"],
  ["cut.yaml --with r=1 -o t.pdf", ".html or .json"],
  ["cut.yaml cut.yaml --with r=1", "one scenario or recording"],
  ["none.yaml --with r=1", "no file none.yaml"],
  ["a b --seeds 2", "add --with"],
])("refuses %s", (line, reason) => {
  const { status, stderr } = inProcess(["compare", ...line.split(" ")], { cwd });
  expect(stderr).toContain(reason);
  expect(status).toBe(2);
});
