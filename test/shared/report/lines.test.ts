/** What `run` prints for the recorded runs of the shipped scenarios and their cures. */
import { expect, it } from "vitest";
import { explainRun } from "../../../shared/report/explained.ts";
import { explanationLines } from "../../../shared/report/explanation-lines.ts";
import { reportLines } from "../../../shared/report/lines.ts";
import { runReport } from "../../../shared/report/run.ts";
import { recordingOf } from "../../../main/scenario/recorded-lesson.ts";
import { judge } from "../../../shared/scenario/expectations/judge.ts";
import { parseLesson } from "../../../shared/scenario/parse.ts";
import type { RunRecord } from "../../../shared/scenario/run.types.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { pathOf, recordedLessons, textOf } from "../../assets/scenarios.ts";

function printed(scenario: Scenario, record: RunRecord): string[] {
  const verdict = judge(scenario, record, { states: 1e6, isTimeUp: () => false });
  const report = runReport(
    "a",
    verdict,
    { record, history: [], ...explainRun(record, verdict) },
    { again: { command: "lightcone run a.yaml" } },
  );
  return reportLines(report, 100).filter((line) => line !== "");
}

const lessons = recordedLessons.map((file) => {
  const { scenario, twins } = parseLesson(textOf(file), file);
  const [failure, cured] = recordingOf(pathOf(file)).runs as [RunRecord, RunRecord];
  return { file, scenario, cure: twins[0]!, failure, cured };
});

it.each(lessons)("$file begins with what was found, in short lines", (lesson) => {
  const { scenario, cure, failure, cured } = lesson;
  const all = [printed(scenario, failure), printed(cure, cured), printed(cure, failure)];
  const [expected, held, violated] = all.map((lines) => lines.join("\n"));
  expect(expected).toMatch(
    /^[A-Z\d][^]*\n\* [^]*\nverdict: holds\n.* the failure that .* expects\.\nholds +the history is invalid/,
  );
  expect(held).toMatch(/^verdict: holds\nholds +the history is valid \D*\n {10}\S/);
  expect(violated).toMatch(/^[A-Z\d][^]*\n\* [^]*\nverdict: violated\nviolated +the history is valid/);
  expect(all.flat().filter((line) => line.length > 100)).toEqual([]);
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
  const lines = printed(cure, { ...failure, calls: JSON.parse(invented) as RunRecord["calls"] });
  expect(lines.slice(0, 3).join("\n")).toMatch(/^Not linearizable/);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
});
