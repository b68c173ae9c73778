/** The pages of the recorded runs of real servers. */
import { expect, it } from "vitest";
import { recordingOf } from "../../../main/scenario/recorded-lesson.ts";
import { eventAt } from "../../../shared/checks/recorded/event-refs.ts";
import { runHistory } from "../../../shared/kinds/dialects.ts";
import { explainRun } from "../../../shared/report/explained.ts";
import { runPage, runReport } from "../../../shared/report/run.ts";
import { judge } from "../../../shared/scenario/expectations/judge.ts";
import { parseLesson } from "../../../shared/scenario/parse.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { pathOf, recordedLessons, textOf } from "../../assets/scenarios.ts";

it.each(recordedLessons)("%s: the proof's bars are its operations, on the clock of the timeline", (file) => {
  const { scenario } = parseLesson(textOf(file), file);
  const recorded = recordingOf(pathOf(file)).runs[0]!;
  const trace = EventLog.of(recorded.events);
  const record = recorded;
  const verdict = judge(scenario, record, { states: 1e6, isTimeUp: () => false });
  const run = {
    record,
    history: runHistory(record),
    ...explainRun(record, verdict),
    isVirtual: false,
  };
  const page = runPage(runReport(file, verdict, run, { again: { command: "" } }), run);
  const { course } = page;
  const { operations } = verdict.results.find(({ refuted }) => refuted)!.refuted!.counterExample!;
  const bars = course!.proof.map((place) => course!.bars[place]!);
  expect(bars.map(([lane]) => course!.lanes[lane])).toEqual(operations.map(({ process }) => process));
  for (const [index, { events }] of operations.entries())
    expect(Math.abs(eventAt(trace, events![0]!)!.at - trace.first - bars[index]![1])).toBeLessThan(100);
  expect(course!.faults).not.toEqual([]);
  // The chart also has the requests that no model judges.
  expect(page.requests!.all.map(({ node, isOk }) => `${node} ${isOk}`).sort()).toEqual(
    record.calls.map(({ call, outcome }) => `${call.node} ${outcome === "ok"}`).sort(),
  );
});
