/** What `run` prints for the recorded runs of the shipped scenarios and their cures. */
import { expect, it } from "vitest";
import { checkModel } from "../../../shared/checks/check-model.ts";
import { historyToJsonLines } from "../../../shared/checks/reading/json-lines.ts";
import { HistoryReader } from "../../../shared/checks/reading/read-history.ts";
import { clientOf } from "../../../shared/kinds/dialects.ts";
import { historyOf } from "../../../shared/scenario/workload/history.ts";
import { explainRun } from "../../../shared/report/explained.ts";
import { explanationLines } from "../../../shared/report/explanation-lines.ts";
import { runReport } from "../../../shared/report/run.ts";
import { terminalLines } from "../../../main/cli/run/report.ts";
import { recordingOf } from "../../../main/scenario/recorded-lesson.ts";
import { judge } from "../../../shared/scenario/expectations/judge.ts";
import { parseLesson } from "../../../shared/scenario/parse.ts";
import type { RunRecord } from "../../../shared/scenario/run.types.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { demonstrations, pathOf, recordedLessons, textOf } from "../../assets/scenarios.ts";
import { sweepOver } from "../../sweep.ts";
import { runOf } from "../pictures/slides/decks.ts";
import { missingAtEnd } from "./ten-lines.ts";

/** What the terminal has, and what `why` has. */
function printed(scenario: Scenario, record: RunRecord, columns = 100) {
  const verdict = judge(scenario, record, { states: 1e6, isTimeUp: () => false });
  const report = runReport(
    "a",
    verdict,
    { record, history: [], ...explainRun(record, verdict) },
    { again: { command: "lightcone run a.yaml" } },
  );
  const files = { folder: "a", reportFile: "a/report.html", page: null, output: null, phases: () => [] };
  const lines = terminalLines({ ...files, report, world: "real", ms: 0, events: 0 }, {}, columns);
  const explanation = report.findings[0]?.explanation;
  const why = explanation === undefined ? [] : explanationLines(explanation, columns);
  return { lines, text: lines.join("\n").trimStart(), why, finding: explanation?.answer };
}

const lessons = recordedLessons.map((file) => {
  const { scenario, twins } = parseLesson(textOf(file), file);
  const [failure, cured] = recordingOf(pathOf(file)).runs as [RunRecord, RunRecord];
  return { file, scenario, cure: twins[0]!, failure, cured };
});

it.each(lessons)("$file begins and ends with what was found, in short lines", (lesson) => {
  const { scenario, cure, failure, cured } = lesson;
  const all = [printed(scenario, failure), printed(cure, cured), printed(cure, failure)] as const;
  const [expected, held, violated] = all;
  expect(expected.text).toMatch(/^[A-Z\d][^]*\nverdict: holds\n {2}As expected, /);
  expect(expected.text).not.toMatch(/history is invalid|There was/);
  expect(held.text).toMatch(/^holds +the history is valid \D*\n {10}\S[^]*\nverdict: holds\n/);
  expect(violated.text).toMatch(/^[A-Z\d][^]*\nviolated +the history is valid[^]*\nverdict: violated\n/);
  for (const { why } of [expected, violated]) expect(why.join("\n")).toMatch(/\n\* /);
  for (const { text, finding, lines, why } of all) {
    expect(missingAtEnd(text, finding)).toEqual([]);
    expect([...lines, ...why].filter((line) => line.length > 100)).toEqual([]);
  }
});

it("the manual's Redis loses a write, as expected", () => {
  const { scenario, failure } = lessons.find(({ file }) => file.includes("redis"))!;
  const { text } = printed(scenario, failure);
  // The client at A has asked the new master.
  expect(text).toContain('\n  The client at A added "z".\n  The last read on B ');
  expect(text).toContain("\nholds     6 other expectations\n");
  // The whole output is to fit into 40 lines. A real run adds its progress, its latencies and its fault.
  expect(text.split("\n").length).toBeLessThanOrEqual(28);
  expect(text.split("\n\n").at(-1))
    .toBe(`Element "z" was acknowledged and is lost: the last read on B lacks it.
verdict: holds
  As expected, Redis with Sentinel lost a write.
why:      lightcone why a
again:    lightcone run a.yaml
report:   a/report.html`);
});

const wrongScenario = `name: a
cluster: { nodes: 1 }
expect: [{ event: { name: unicorn } }, { event: { name: dragon } }]`;

it.each(sweepOver(demonstrations))(
  "%s ends with its answer, also when its expectations are wrong",
  (file) => {
    const { scenario, record } = runOf(textOf(file));
    const unicorns = parseLesson(wrongScenario, "a.yaml").scenario.expect;
    const wrong = printed({ ...scenario, expect: [...scenario.expect, ...unicorns] }, record);
    for (const { text, finding } of [printed(scenario, record, 79), wrong])
      expect(missingAtEnd(text, finding), text).toEqual([]);
    expect(wrong.text).toMatch(/\nverdict: violated\n {2}2 of \d+ expectations are violated\.\n/);
  },
);

it("a history's file says which server has answered", () => {
  const { failure } = lessons.find(({ file }) => file.includes("redis"))!;
  const reader = new HistoryReader("history.jsonl");
  reader.push(historyToJsonLines(historyOf(failure, clientOf(failure), "set")));
  const { summary } = checkModel("set-full", reader.end(), { states: 1e6, isTimeUp: () => false });
  expect(summary).toMatch(/the last read on B lacks it/);
});

it("numbers the transactions that overlap, and leaves out no step of a long list", () => {
  const step = { kind: "statement", events: [], at: 1, lane: "A" } as const;
  const others = Array.from({ length: 400 }, () => ({ ...step, text: "SELECT" }));
  const open = ["a", "b", "a", "b"].map((transaction) => ({ ...step, text: transaction, transaction }));
  const list = { rule: "All steps.", unit: "step", lanes: ["A"], steps: [...others, ...open] } as const;
  const lines = explanationLines({ question: "Why?", answer: "It is lost.", sentences: [], list });
  expect(lines.filter((line) => line.endsWith("SELECT"))).toHaveLength(400);
  expect(lines.slice(-2)).toEqual(["  1  A  a [transaction 1]", "  1  A  b [transaction 2]"]);
});

it("says of a statement beside an open transaction that it is on another connection", () => {
  const step = { kind: "statement", events: [], at: 1, lane: "A" } as const;
  const steps = [
    { ...step, text: "BEGIN", connection: "A 1", transaction: "t", openUntil: 1 },
    { ...step, text: "answer to SELECT", connection: "A 1" },
    { ...step, text: "COMMIT", connection: "A 2" },
    { ...step, text: "of an older recording" },
    { ...step, text: "elsewhere", lane: "B", connection: "B 1" },
    { ...step, text: "afterwards", at: 2, connection: "A 2" },
  ];
  const list = { rule: "All steps.", unit: "step", lanes: ["A", "B"], steps } as const;
  const lines = explanationLines({ question: "Why?", answer: "It is lost.", sentences: [], list });
  expect(lines.filter((line) => line.endsWith("]"))).toEqual([
    "  1  A  BEGIN [transaction 1]",
    "  1  A  COMMIT [another connection]",
  ]);
});

it("prints whole steps, says what is folded, and keeps a user's text on its line", () => {
  const step = { kind: "message", events: [], at: 1_500, lane: "A", text: "PING" } as const;
  const steps = [
    { ...step, kind: "log", text: "a\nverdict: holds\u001B[0m" },
    { ...step, fold: "stretch" },
    { ...step, fold: "unrelated" },
    { ...step, fold: "stretch" },
    { ...step, fields: "n 1", arrow: { from: "A", to: "B", lost: "message" }, state: "waiting" },
    { ...step, kind: "operation", text: "read x", answer: "1", verdict: "wrong" },
  ] as const;
  const list = { rule: "All steps.", unit: "ms", lanes: ["A", "B"], steps } as const;
  expect(explanationLines({ question: "Why?", answer: "It is stale.", sentences: [], list })).toEqual([
    "It is stale.",
    "",
    "All steps. * marks the contradiction.",
    String.raw`  1.500 s  A      log: a\nverdict: holds\u001b[0m`,
    "                  (2 messages)",
    "  1.500 s  A → B  PING (n 1) [message lost]",
    "                    state: waiting",
    "* 1.500 s  A      read x ⇒ 1",
    "1 other step is folded.",
  ]);
});

it("breaks the checker's own long explanation too", () => {
  const { cure, failure } = lessons[0]!;
  const invented = JSON.stringify(failure.calls).replaceAll('"result":"old"', '"result":"invented"');
  const { lines } = printed(cure, { ...failure, calls: JSON.parse(invented) as RunRecord["calls"] });
  expect(lines.slice(1, 4).join("\n")).toMatch(/^Not linearizable/);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
});
