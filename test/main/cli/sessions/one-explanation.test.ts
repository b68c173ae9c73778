/** Every output of a failed run has the same explanation, on the same clock. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, expect, it } from "vitest";
import { readPageFile } from "../../../../main/transfer/page-file.ts";
import { failuresIn } from "../../../../shared/explain/failure.ts";
import { briefLines, explanationLines } from "../../../../shared/report/explanation-lines.ts";
import { type Finding, reportBlock, type ReportPage } from "../../../../shared/report/types.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { paste } from "../../../docs/paste.ts";
import { missingAtEnd } from "../../../shared/report/ten-lines.ts";
import { binOf } from "../../kinds/program/cli/student.ts";

const cwd = mkdtempSync(join(tmpdir(), "lightcone-one-explanation-"));
afterAll(() => rmSync(cwd, { recursive: true, force: true, maxRetries: 5 }));

const scenario = readFileSync("test/shared/trace/kinds/stale-register.yaml", "utf8");
writeFileSync(join(cwd, "stale.yaml"), scenario.replace("expect: []", "expect: [{ check: { model: kv } }]"));

const printed = (command: string) => paste(`lightcone ${command}`, cwd).stdout;
const read = (path: string) => readFileSync(join(cwd, path), "utf8");

function pageAt(page: string): ReportPage {
  const data = new RegExp(`<script type="${reportBlock}"[^>]*>([^<]*)<`).exec(read(page))![1]!;
  return JSON.parse(gunzipSync(Buffer.from(data, "base64")).toString()) as ReportPage;
}

const failureOn = (page: string): Finding => pageAt(page).findings.find(({ explanation }) => explanation)!;
const callTimes = ({ course }: ReportPage) => course!.proof.map((place) => course!.bars[place]![1]);

const flood = `-w broadcast ${binOf("wrong/broadcast-flood")} --node-count 3 --topology line --final-wait 0.3`;

it.each([
  { model: "kv", command: "simulate stale.yaml" },
  {
    model: "broadcast",
    command: `maelstrom test ${flood} --time-limit 1 --rate 60 --nemesis partition --seed 5`,
  },
])("$model: the terminal, both pages, why and check agree", ({ model, command }) => {
  const terminal = printed(`${command} --out ${model}`);
  const failure = failureOn(join(model, "report.html"));
  const explanation = failure.explanation!;
  expect(explanation.figure!.bars).not.toEqual([]);
  const text = explanationLines(explanation).join("\n");
  expect(text).toMatch(/\[message lost\][^]*\n\* /);
  expect(terminal).toContain(`\n${briefLines(explanation).join("\n")}\n\nviolated `);
  expect(missingAtEnd(terminal, explanation.answer)).toEqual([]);
  expect(terminal.split("\n").at(-2)).toBe(`report:   ${join(model, "report.html")}`);

  const { events } = readPageFile({ name: "violation.html", text: read(join(model, "violation.html")) });
  const eventLog = EventLog.of(events.map((event, index) => ({ ...event, id: index + 1 })));
  expect(failuresIn(eventLog)[0]!.explanation).toEqual(explanation);
  expect(printed(`why ${model}`)).toContain(text);

  // Without a page, it lists the steps itself.
  const checked = printed(`check ${model} --model ${model}`);
  expect(checked).toContain(text);
  for (const output of [checked, printed(`check ${model} --model ${model} --report check.html`)])
    expect(missingAtEnd(output, explanation.answer)).toEqual([]);
  expect(failureOn("check.html").explanation).toEqual(explanation);
  expect(callTimes(pageAt("check.html"))).toEqual(callTimes(pageAt(join(model, "report.html"))));
});

it("a hunt begins with its finding, and ends with one page, which has it", () => {
  const terminal = printed("hunt stale.yaml --seeds 1..1 --budget 20 --jobs 1 --out hunt");
  const page = join("hunt", "seed-1", "report.html");
  expect(terminal.match(/\S+\.html.*\n[^]*/)?.[0]).toBe(`${page}\n`);
  const explanation = failureOn(page).explanation!;
  expect(terminal.split("\n\nseed 1: ")[0]).toBe(briefLines(explanation).join("\n"));
  expect(missingAtEnd(terminal, explanation.answer)).toEqual([]);
  expect(failureOn(join("hunt", "report.html")).explanation).toEqual(explanation);
});

it.each([
  ["register", "hunt stale.yaml --seeds 1..1 --budget 20 --jobs 1"],
  ["algorithm", `hunt paxos --settings '{"disk":false}' --jobs 1`],
])("%s: the command that repeats a minimised run prints the hunt's proof", (name, command) => {
  const hunted = printed(`${command} --out ${name}`);
  const again = printed(`${/^again: +lightcone (.*)/m.exec(hunted)![1]!} --out ${name}-again`);
  const head = hunted.split(/\nseed \d+: /)[0]!;
  expect(head).not.toContain("assumptions");
  expect(again.split("\nviolated ")[0]!.trim()).toBe(head.trim());
  const folder = /^report: +(.*).report\.html$/m.exec(hunted)![1]!;
  const proof = explanationLines(failureOn(join(folder, "report.html")).explanation!).join("\n");
  expect(proof).toContain("all steps of the minimised run");
  expect(printed(`why ${name}-again`)).toContain(proof);
});

it("why explains the failure that a lesson expects", () => {
  printed("simulate quorum-not-linearizable --out lesson");
  const { explanation } = failureOn(join("lesson", "report.html"));
  expect(printed("why lesson")).toContain(explanationLines(explanation!).join("\n"));
});
