import { describe, expect, it } from "vitest";
import { eventsIn, type Explanation, Inquiry } from "../../../../shared/explain/explanation.ts";
import type { Question } from "../../../../shared/explain/causes/question.ts";
import { findingsOf, questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { momentOf } from "../../../../shared/explain/causes/moment.ts";
import { faultsAt } from "../../../../shared/trace/faults/in-force.ts";
import { explainVerdict } from "../../../../shared/explain/causes/verdict.ts";
import { explainCheck } from "../../../../shared/explain/causes/check.ts";
import { finish } from "../../../../shared/work.ts";
import { storeHistoryOf } from "../../../../shared/kinds/store/scenario/client.ts";
import { keyStoryOf } from "../../../../shared/kinds/store/trace/causes/key-story.ts";
import { partsOf } from "../../../../shared/kinds/store/trace/replicas/contexts.ts";
import { recorded } from "../../trace/events.ts";
import { sweepOver } from "../../../sweep.ts";
import { played } from "./played.ts";

type Run = ReturnType<typeof played>;

const found = ({ inquiry }: Run, kind: Question["kind"]) =>
  finish(findingsOf(inquiry)).filter((each) => each.kind === kind);
const why = ({ inquiry, find }: Run, query: string, nth = 0) =>
  questionsAbout(inquiry, find(query).at(nth)!)[0]!.explain();
/** The events that the sentences link to. */
const subjects = ({ eventLog }: Run, { sentences }: Explanation) =>
  sentences
    .flatMap(({ events }) => eventLog.event(events.at(-1) ?? 0) ?? [])
    .map(({ node, name }) => `${node} ${name}`);

describe("a stale read", () => {
  it("is explained by the acknowledgement, the rule and the late copy", () => {
    const run = played("old/10-reads-that-miss");
    const stale = found(run, "stale read");
    expect(stale.map(({ event }) => event.key)).toEqual(["slow", "medium", "slow"]);
    const explanation = stale[1]!.explain();
    expect(subjects(run, explanation)).toEqual([
      "lab rule",
      "A reply",
      "C request",
      "C reply",
      "C REPLICATE",
    ]);
    expect(explanation.sentences[0]!.words).toBe(
      "The lab set a rule: delay REPLICATE for key medium from A to C by 300 ms.",
    );
    expect(explanation.answer).toContain("no replica in common");
  });

  it.each(
    sweepOver([
      ["storm-kv", 1],
      ["storm-requests", 1],
      ["storm-requests", 2],
    ]),
  )("in %s, seed %i, is one whose client was given a context without the write", (name, seed) => {
    const run = played(name, seed, (source) => {
      source.cluster.r = source.cluster.w = 1;
      source.expect = [];
    });
    const calls = run.record.calls
      .filter(({ outcome }) => outcome === "ok")
      .sort((a, b) => a.invoked - b.invoked);
    const replies = storeHistoryOf({ ...run.record, calls }).map(({ events }) => events?.[1]);
    const seen = found(run, "stale read").flatMap(({ event }) => {
      const story = keyStoryOf(run.inquiry, event.key!);
      const [writer, counter] = partsOf(story.missedBy(story.readOf(event)!)!.write.dot);
      const index = replies.findIndex(
        (reply) => reply?.node === event.node && reply.life === event.life && reply.seq === event.seq,
      );
      const answer = calls[index]?.answer;
      return answer?.ok ? [(answer.context![writer] ?? 0) >= counter] : [];
    });
    expect(new Set(seen)).toEqual(new Set([false]));
  });
});

it("a suspicion is followed back to the probe, and compared with the truth", () => {
  const run = played("old/17-dead-paused-or-cut-off");
  const deaths = [0, 1, 2].map((nth) => why(run, 'kind:member node:B "status":"dead"', nth));
  expect(deaths.map(({ answer }) => answer.split("In truth, ")[1])).toEqual([
    "C was not running.",
    "C was only paused.",
    "C was running, but the link between them was cut.",
  ]);
  expect(deaths.map((each) => subjects(run, each)[0])).toEqual(["lab kill", "lab pause", "lab partition"]);
  expect(deaths.map((each) => subjects(run, each).at(-1))).toEqual(["B member", "B member", "B member"]);
});

describe("with two owners down", () => {
  const run = played("old/13-hinted-handoff");

  it("a refused write names both kills, and the copy that stays", () => {
    const { answer, sentences } = found(run, "failed request")[0]!.explain();
    expect(answer).toBe(
      "B and C were killed. Only A responded, which was not a quorum. A stored the write anyway, so later reads may see it.",
    );
    expect(sentences.map(({ words }) => words)).toEqual(
      expect.arrayContaining([
        "The lab killed B (SIGKILL).",
        "A believed that B was dead, and did not ask it.",
        "The lab killed C (SIGKILL).",
        "A stored the write anyway, so later reads may see it.",
      ]),
    );
  });

  it("a value is followed through a hint, and forwarding is left out", () => {
    expect(subjects(run, why(run, "kind:stored node:C"))).toEqual([
      "A request",
      "A stored",
      "E hint-kept",
      "C stored",
    ]);
    const read = why(run, "kind:request kind:get node:D");
    expect(read.answer).toContain("A client wrote “two”");
    expect(eventsIn(read.sentences).map((id) => run.eventLog.event(id)!.name)).not.toContain("FORWARD_REPLY");
  });

  it("a trace with gaps and without details gives only links to events that it has", () => {
    const gaps = run.eventLog.all.filter(({ id }) => id % 3 !== 0);
    for (const events of [
      gaps,
      run.eventLog.all.slice(1_000),
      gaps.map((event) => ({ ...event, detail: {} })),
    ]) {
      const { eventLog, causality } = recorded(events);
      const inquiry = new Inquiry(eventLog, causality);
      const ids = eventLog.all
        .flatMap((event) => questionsAbout(inquiry, event))
        .flatMap(({ explain }) => eventsIn(explain().sentences));
      expect(new Set(ids.map((id) => eventLog.event(id) !== undefined))).toEqual(new Set([true]));
    }
  });
});

it("a repaired copy names read repair", () => {
  expect(why(played("old/11-read-repair"), "kind:stored node:C").sentences.at(-1)!.words).toContain(
    "by read repair",
  );
});

it("a conflict, a discarded write and a lost copy lead to the partition, and are listed once", () => {
  const run = played("old/06-last-write-wins-loses");
  const findings = [...found(run, "conflict"), ...found(run, "discarded write")];
  expect(findings.map(({ event }) => event.key)).toEqual(["siblings", "lww"]);
  for (const each of [...findings.map(({ explain }) => explain()), why(run, "kind:lost key:lww")])
    expect(subjects(run, each)).toContain("lab partition");
});

it.each([
  "old/06-last-write-wins-loses",
  "old/07-siblings-and-their-repair",
  "old/13-hinted-handoff",
  "26-one-partition-strong",
])("no explanation in %s names a dot or the number of an event", (name) => {
  const { eventLog, inquiry } = played(name);
  const texts = eventLog.all
    .filter(({ key }) => key !== undefined)
    .flatMap((event) => questionsAbout(inquiry, event))
    .map(({ explain }) => explain())
    .flatMap(({ question, answer, sentences }) => [question, answer, ...sentences.map(({ words }) => words)]);
  expect(texts.length).toBeGreaterThan(10);
  expect(texts.filter((words) => /\b([A-E]|raft):\d|[Ee]vent \d|blind/.test(words))).toEqual([]);
});

it("a conflict and a refused strong write begin with the cut", () => {
  const run = played("old/06-last-write-wins-loses");
  for (const kind of ["conflict", "discarded write"] as const)
    expect(found(run, kind)[0]!.explain().answer).toMatch(/^A partition separated them, so neither/);
  const [refused] = found(played("26-one-partition-strong"), "failed request");
  expect(refused!.explain().answer).toMatch(/^[A-E][^.]* (was|were) cut off\. /);
});

it("the moment of a proof is one at which its fault was in force", () => {
  const run = played("old/06-last-write-wins-loses");
  const [conflict] = found(run, "conflict");
  const moment = momentOf(run.eventLog, eventsIn(conflict!.explain().sentences))!;
  expect(faultsAt(run.eventLog, conflict!.event).join()).not.toContain("partition");
  expect(faultsAt(run.eventLog, { at: moment, id: Infinity }).join()).toContain("partition");
  const stale = played("old/10-reads-that-miss");
  const [read] = found(stale, "stale read");
  expect(momentOf(stale.eventLog, eventsIn(read!.explain().sentences))).toBe(read!.event.at);
});

describe("a verdict", () => {
  it("of a checker has the reads that no order explains", () => {
    const { inquiry } = played("12-quorum-not-linearizable");
    const { question, sentences } = explainCheck(inquiry, "run", "kv", {
      states: 10_000,
      isTimeUp: () => false,
    });
    expect(question).toMatch(/^Why is this violated/);
    expect(sentences.flatMap(({ words }) => /k is “(.*)”/.exec(words)?.[1] ?? [])).toEqual(["v1", "v0"]);
  });

  it.each([
    ["old/10-reads-that-miss", 2, ["C request", "C reply", "C request", "C reply"]],
    ["old/06-last-write-wins-loses", 4, ["A request", "A reply"]],
  ])("of %s has the operations that it counts", (name, index, expected) => {
    const run = played(name);
    expect(
      subjects(run, explainVerdict(run.inquiry, run.verdict.results[index]!, { result: index })),
    ).toEqual(expected);
  });
});
