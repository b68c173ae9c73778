/**
 * Pins the outlines, explanations and verdicts of old recordings, in ./old/views. `UPDATE=1` rewrites these files. Read
 * the diff: the wording may change, but an old recording must not lose a row, a cause or a verdict.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { labLane, type Detail, type RecordedEvent } from "../../../shared/events/event.ts";
import { isLab } from "../../../shared/events/typed.ts";
import { explainCheck } from "../../../shared/explain/causes/check.ts";
import { questionsAbout } from "../../../shared/explain/causes/questions.ts";
import { explainVerdict, type Judged } from "../../../shared/explain/causes/verdict.ts";
import { describeRow } from "../../../shared/explain/episodes/groups.ts";
import { type Explanation, Inquiry } from "../../../shared/explain/explanation.ts";
import type { Step } from "../../../shared/explain/steps/types.ts";
import { HandEvents } from "../../../shared/formats/saved-scenario/hand-events.ts";
import { sessionParts } from "../../../shared/formats/saved-scenario/saved-scenario.ts";
import { violationsIn } from "../../../shared/kinds/algorithm/trace/verdicts.ts";
import { crashIn } from "../../../shared/kinds/system/scenario/crash.ts";
import type { RunRecord } from "../../../shared/scenario/run.types.ts";
import { isRequest } from "../../../shared/trace/clients/requests.ts";
import { userKeys } from "../../../shared/trace/diagram/clocks.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { lostRequestOf } from "../../../shared/trace/faults/hits.ts";
import { causalityOf } from "../../../shared/trace/order/causality.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import type { OutlineRow } from "../../../shared/trace/outline/types.ts";
import { oldEvents, reopened } from "./old-recordings.ts";

interface OldRecording {
  readonly path: string;
  /** The verdict file of its run. */
  readonly verdict?: string;
}

const ofRun = (folder: string): OldRecording => ({
  path: `${folder}/session.lightcone`,
  verdict: `${folder}/verdict.json`,
});
const judged = (name: string): OldRecording => ({
  path: `old/0.9.0/${name}.lightcone.br`,
  verdict: `old/0.9.0/${name}.verdict.json`,
});
const lesson = (name: string): OldRecording => ({ path: `../../../assets/scenarios/${name}.yaml` });

const recordings: Readonly<Record<string, OldRecording>> = {
  "0.1.0": { path: "old/0.1.0.lightcone" },
  // A lab with a load, the restart of a running node, a kill with a later restart, and a removal.
  "0.1.0-load": { path: "old/0.1.0-load.lightcone.br" },
  "0.1.0-hunt": ofRun("../hunt/old/hunt/seed-1"),
  "0.1.0-incident": { path: "old/incidents/0.1.0.lightcone.br" },
  "0.3.0-hunt": ofRun("../hunt/old/shards-0.3.0/shard-1/seed-3"),
  "0.8.0-incident": { path: "old/incidents/0.8.0.lightcone.br" },
  "0.9.0-conflict": { path: "old/0.9.0/conflict.lightcone.br" },
  "0.9.0-paxos": judged("paxos"),
  "0.9.0-power-cut": { path: "old/0.9.0/power-cut.lightcone.br" },
  "0.9.0-raft": { path: "old/0.9.0/raft.lightcone.br" },
  "0.9.0-real-faults": { path: "old/0.9.0/real-faults.lightcone.br" },
  "0.9.0-stale": judged("stale"),
  // Steps among the requests of a load, with a transaction and calls of a module.
  "0.9.0-steps": { path: "old/0.9.0/steps.lightcone.br" },
  "0.10.1-incident": { path: "old/incidents/0.10.1.lightcone.br" },
  "0.10.1-real": { path: "old/incidents/0.10.1-real.lightcone.br" },
  "0.10.6-slides": { path: "old/slides-1.lightcone.br" },
  "failed-algorithm": { path: "../../shared/explain/old/algorithm.json.gz" },
  "failed-program": { path: "../../shared/explain/old/program.json.gz" },
  "failed-servers": { path: "../../shared/explain/old/servers.json.gz" },
  "lesson-etcd": lesson("45-etcd-stale-reads"),
  "lesson-redis": lesson("46-redis-sentinel-loses-writes"),
  "lesson-postgres": lesson("47-postgres-failover-loses-commits"),
};

const stepsMax = 15;

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
const section = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [`# ${title}`, ...lines, ""];

/** The title of a load counts its requests, so they are not listed. */
const rowLines = (row: OutlineRow): string[] => [
  `${row.kind}${row.chosenAt === null ? ", not chosen" : ""}: ${describeRow(row)}`,
  ...indented(row.kind === "load" ? [] : (row.rows ?? []).flatMap(rowLines)),
];

/** The list of a short run has all its events. The last ones show the failure. */
const stepLines = (steps: readonly Step[]): string[] =>
  steps
    .map(
      ({ lane, text, verdict }, index) =>
        `${index + 1}. ${lane ?? "lab"}: ${text}${verdict ? ` (${verdict})` : ""}`,
    )
    .slice(-stepsMax);

const explanationLines = ({ question, answer, sentences, list }: Explanation): string[] => [
  question,
  ...indented([answer, ...sentences.map(({ words }) => words), ...stepLines(list?.steps ?? [])]),
];

/** The first question about each row that is not a successful request. */
function explanations(inquiry: Inquiry, rows: readonly OutlineRow[]): string[] {
  return rows
    .filter(({ status }) => status !== "ok")
    .flatMap(({ events }) => inquiry.eventLog.withIds(events.slice(0, 1)))
    .flatMap((event) => questionsAbout(inquiry, event).slice(0, 1))
    .flatMap(({ explain }) => explanationLines(explain()));
}

function verdicts(inquiry: Inquiry, { verdict }: OldRecording): string[] {
  const { eventLog } = inquiry;
  const stored = verdict === undefined ? "{}" : readFileSync(join(import.meta.dirname, verdict), "utf8");
  const { results = [] } = JSON.parse(stored) as { results?: Judged[] };
  const hasKeys = eventLog.lab[0]!.detail?.["kind"] === undefined && eventLog.all.some(isRequest);
  const limits = { states: 200_000, isTimeUp: () => false };
  return [
    ...results.flatMap((each, result) => explanationLines(explainVerdict(inquiry, each, { result }))),
    ...violationsIn(eventLog).map(({ name, isFalse, isFalseAtEnd, blamesNoStep, reason }) =>
      JSON.stringify({ name, isFalse, isFalseAtEnd, blamesNoStep, reason }),
    ),
    ...(hasKeys ? explanationLines(explainCheck(inquiry, "old", "kv", limits)) : []),
  ];
}

/** Empty for a run, which has a scenario already. */
function savedSteps(events: readonly RecordedEvent[]): string[] {
  if (events.some((event) => isLab(event, "step", "workload-failed"))) return [];
  const { parts, notes } = sessionParts(new HandEvents().add(events), { name: "old" }, false);
  return [...parts.timed.map(({ actions }) => JSON.stringify(actions)), ...notes];
}

it.each(Object.entries(recordings))("%s keeps its outline, explanations and verdicts", (name, recording) => {
  const events = oldEvents(recording.path);
  const eventLog = EventLog.of(events);
  const inquiry = new Inquiry(eventLog, causalityOf(eventLog));
  const { rows } = outlineOf(eventLog);
  const text = [
    ...section("Outline", rows.flatMap(rowLines)),
    ...section(
      "Keys of the user",
      userKeys(eventLog, null).map(({ key }) => key),
    ),
    ...section("Explanations", explanations(inquiry, rows)),
    ...section("Verdicts", verdicts(inquiry, recording)),
    ...section("Saved as a scenario", savedSteps(events)),
  ].join("\n");
  const path = join(import.meta.dirname, "old", "views", `${name}.txt`);
  if (process.env["UPDATE"]) writeFileSync(path, text);
  expect(text).toBe(readFileSync(path, "utf8"));
});

/** A recording of real servers, which ends with one more event of a node. */
function serversWith(name: string, detail: Detail): RecordedEvent[] {
  const events = oldEvents(recordings["failed-servers"]!.path);
  const { node, life, seq } = events.findLast((event) => event.node !== labLane)!;
  const at = events.at(-1)!.at + 1;
  return reopened([
    ...events,
    { node, life, seq: seq + 1, at, type: "local", op: "internal", name, clock: null, detail },
  ]);
}

it.each([
  ["a request", null],
  ["SET", "SET"],
])("a lost response of 0.9.0 to “%s” has the request %s", (request, name) => {
  expect(lostRequestOf(serversWith("answer-lost", { loss: 1, request }).at(-1)!)).toBe(name);
});

it("the headline of a crash in 0.9.0 is its first sentence", () => {
  const text = "A crashed with exit code 2. Its last line: panic.";
  const events = serversWith("misbehaved", { kind: "crash", text, isFatal: true, crashed: "etcd" });
  expect(crashIn({ events, calls: [] } as unknown as RunRecord)!.detail).toMatchObject({
    proof: { headline: "A crashed with exit code 2" },
  });
});
