/** A simulated load is rewritten as if a real lab had run late. */
import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import { requestTimeOf } from "../../../../shared/explain/waits/request-time.ts";
import { typicalDriver } from "../../../../shared/overload/client-settings.ts";
import { makeRequest, type RequestRecord } from "../../../../shared/overload/retrying.ts";
import { attemptsOf } from "../../../../shared/trace/clients/attempts.ts";
import { phaseTable } from "../../../../shared/trace/impact/phase-table.ts";
import { phasesIn } from "../../../../shared/trace/outline/outline.ts";
import { recorded } from "../../trace/events.ts";
import { playedSource } from "../causes/played.ts";

const { eventLog: simulated } = playedSource({
  name: "late",
  rarePaths: false,
  cluster: { nodes: ["A", "B", "C"] },
  load: { rate: 10, for: "4s", client: { timeout: "1s", retries: 3, backoff: "50ms" } },
  steps: [{ at: "2s", do: { capacity: { rate: 100 } } }],
});
const note = simulated.lab.find(({ name }) => name === "client-request")!;
const [attempt] = attemptsOf(note);
const { from, to, node } = attempt!;

const ofLab = (name: string, at: number, detail: object) => ({ ...note, name, at, detail }) as RecordedEvent;

const asReal = (event: RecordedEvent) =>
  event.name === "node-added" ? { ...event, detail: { ...event.detail, address: "127.0.0.1:1" } } : event;

/** The first request gets this record, and the lab these further events. */
function rewritten(record: Pick<RequestRecord, "ms" | "attempts">, ...more: RecordedEvent[]) {
  const changed = ofLab(note.name, from + record.ms, { ...note.detail, ...record });
  const events = [...simulated.all.map((event) => (event === note ? changed : asReal(event))), ...more];
  const { eventLog, causality } = recorded(events.toSorted((a, b) => a.at - b.at));
  const [inquiry, asked] = [
    new Inquiry(eventLog, causality),
    eventLog.lab.find(({ detail }) => detail === changed.detail)!,
  ];
  const { attempts } = requestTimeOf(inquiry, asked)!;
  return {
    eventLog,
    parts: attempts
      .at(-1)!
      .parts.filter(({ ms }) => ms > 10)
      .map(({ kind, ms }) => [kind, Math.round(ms)]),
    answer: () => questionsAbout(inquiry, asked)[0]!.explain().answer,
  };
}

/** The client chooses a backoff of 25 ms, and its timer is so much late. */
function retried(lateMs: number): RequestRecord {
  let [now, made] = [0, undefined as RequestRecord | undefined];
  const host = { now: () => now, random: () => 0.5, nodes: () => [node] };
  makeRequest(
    typicalDriver,
    { id: "r", node, op: "get", key: "k" },
    {
      ...host,
      after: (ms, action) => ((now += ms + lateMs), action()),
      send: (_node, _attempt, ended) => ended({ code: now === 0 ? "busy" : "bad_input", definite: true }),
    },
    (record) => (made = record),
  );
  return made!;
}

it("counts as backoff only what the client chose", () => {
  const { ms, attempts } = retried(556);
  expect(rewritten({ ms, attempts }).parts).toEqual([
    ["backoff", 25],
    ["late-lab", 556],
  ]);
  expect(retried(1).attempts[1]).not.toHaveProperty("lateMs");
});

it("caps the backoff of an older recording at its setting", () => {
  const { ms, attempts } = retried(556);
  const load = ofLab("load", from - 0.01, { running: true, opsPerSecond: 10, clientSettings: typicalDriver });
  const old = attempts.map(({ lateMs: _lateMs, ...rest }) => rest);
  expect(rewritten({ ms, attempts: old }, load).parts).toEqual([
    ["backoff", 50],
    ["late-lab", 531],
  ]);
});

it("blames the lab for a response that it did not read, and marks only that phase", () => {
  const ms = to - from + 1_200;
  const { eventLog, parts, answer } = rewritten(
    { ms, attempts: [{ node, afterMs: 0, ms, error: "timed_out", abandoned: true }] },
    ofLab("ran-late", to + 1_300, { spans: [{ from: to, to: to + 1_200 }] }),
  );
  expect(parts).toEqual([["late-lab", 1_200]]);
  expect(answer()).toContain("The lab ran late, which cost 1.2 s.");
  const rowIn = (log: typeof eventLog) =>
    phaseTable(phasesIn(log)).rows.find(({ label }) => label === "the lab ran late");
  expect(
    rowIn(eventLog)!
      .cells.slice(0, 2)
      .map(({ text }) => text),
  ).toEqual(["for 1.2 s", ""]);
  expect(phaseTable(phasesIn(eventLog)).columns[0]!.when).toMatch(/, lab late$/);
  expect(rowIn(simulated)).toBeUndefined();
});
