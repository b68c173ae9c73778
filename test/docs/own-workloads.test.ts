/** The example of docs/own-workloads.md, with the commands as they stand there. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { studentFolder } from "../main/kinds/program/cli/student.ts";
import { codeBlocks, commandLines, guideText } from "./guides/guide.ts";
import { itRunsItsBlocks } from "./runs-its-blocks.ts";

it(
  "the example holds, and a workload of one's own finds a seat that is sold twice",
  { timeout: 180_000 },
  () => {
    const { cwd, shell, read } = studentFolder();
    const ends = [];
    for (const { language, edit, text } of codeBlocks(guideText("own-workloads.md"))) {
      if (edit !== null) writeFileSync(join(cwd, edit.file), text);
      if (language === "sh") ends.push(...commandLines(text).map(shell));
    }
    const printed = ends.map(({ stdout, stderr }) => stdout + stderr);
    expect(
      ends.map(({ status }) => status),
      printed.join("\n"),
    ).toEqual([0, 0, 1, 1]);
    for (const text of printed.slice(2)) expect(text).toMatch(/Several customers have got seat-\d\./);
    expect(read("second/mine.ts")).toBe(read("seats/mine.ts"));
    expect(read("second/history.jsonl")).toContain('"f":"book"');
    expect(shell("lightcone run seats/race.yaml").stderr).toMatch(/mine\.ts[^]*--allow-code/);
  },
);

it("the model of one seat finds the race, and passes the correct service", () => {
  const { cwd, shell } = studentFolder();
  const page = guideText("own-workloads.md");
  const block = (start: string) => codeBlocks(page).find(({ text }) => text.startsWith(start))!.text;
  const [, bookKey, holderKey] = /add `(key: .+?)` to `book`\. Give `holder` the key `` (.+?) ``/.exec(page)!;
  const workload = block("import { operation")
    .replace("async call(", `${bookKey}, async call(`)
    .replace("call: async (_,", `key: ${holderKey}, call: async ({ key },`)
    .replace('"seat-1"', "key")
    .replace(/check: [^]*/, `${block("model:")}});`);
  shell("lightcone new workload seats");
  writeFileSync(join(cwd, "seats/mine.ts"), workload);
  const race = block("name: No seat");
  for (const [status, scenario] of [race.replace(", settings: { bug: race }", ""), race].entries()) {
    writeFileSync(join(cwd, "seats/race.yaml"), scenario);
    const end = shell("lightcone run seats/race.yaml --allow-code");
    expect(end.status, end.stdout + end.stderr).toBe(status);
  }
});

itRunsItsBlocks();
