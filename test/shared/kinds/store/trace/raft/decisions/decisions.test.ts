/** What the lab says that a member of Raft has decided, against the member's own state. */
import { describe, expect, it } from "vitest";
import { decisionsAt, describeDecision } from "../../../../../../../shared/trace/decisions/decisions.ts";
import { EventLog } from "../../../../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../../../../shared/trace/outline/outline.ts";
import { sweep, sweepOver, sweepSeeds } from "../../../../../../sweep.ts";
import { beginFigure8, endFigure8WithLoss } from "../../../../../lab/hand/raft-demonstrations.ts";
import { toldSteps, withDecided } from "../../../../../trace/decisions/watched-steps.ts";
import { raftFindings } from "./checks.ts";
import { termAt } from "./members.ts";
import { byHand, type RaftRun, randomElections, storm } from "./runs.ts";

const outcomesIn = ({ events }: RaftRun): Map<string, string | undefined> =>
  new Map(
    outlineOf(EventLog.of(events))
      .rows.flatMap((row) => row.rows ?? row)
      .filter(({ kind, subject }) => kind === "request" && subject.request !== null)
      .map(({ subject, outcome }) => [subject.request ?? "", outcome]),
  );

/** The listed requests whose entry a member has lost to another, and which no member has committed. */
function overwrittenIn(run: RaftRun, listed: ReadonlyMap<string, unknown>): string[] {
  const [lost, committed] = [new Set<string>(), new Set<string>()];
  for (const step of toldSteps(run))
    for (const [group, after] of step.after.entries()) {
      const before = step.before[group] ?? after;
      for (const [index, { request = "", term }] of [...before.log, ...after.log]) {
        const isReplaced =
          index > after.base
            ? termAt(after, index) !== term
            : step.events.some(({ detail }) => detail?.["reason"] === "snapshot");
        if (isReplaced) lost.add(request);
      }
      for (const { name, detail } of step.events)
        if (name === "raft-commit")
          for (const request of detail!["requests"] as string[]) committed.add(request);
    }
  return [...listed.keys()].filter((request) => lost.has(request) && !committed.has(request));
}

describe("generated runs", () => {
  const counts = new Map<string, number>();

  it("have a true decision for each vote, overwrite and commit, and chips that imply it", async () => {
    const runs = [
      ...sweepSeeds(6, 0).map((seed) => [storm, seed] as const),
      ...sweepSeeds(6, 1).map((seed) => [randomElections, seed] as const),
    ];
    for (const [play, seed] of runs) {
      const run = await play(seed);
      expect.soft(raftFindings(run, counts).slice(0, 5), `${play.name} ${seed}`).toEqual([]);
      const outcomes = outcomesIn(run);
      const marked = [...outcomes].filter(([, outcome]) => outcome?.endsWith(", overwritten"));
      const due = overwrittenIn(run, outcomes).filter((request) => outcomes.get(request) !== undefined);
      expect
        .soft(
          marked.map(([request]) => request),
          `${play.name} ${seed}`,
        )
        .toEqual(due);
    }
    const kinds = [...counts.keys()].filter((name) => !name.startsWith("chips"));
    expect(kinds.length).toBeGreaterThanOrEqual(sweep(20, 8));
  });
});

const figure8 = (): Promise<RaftRun> =>
  byHand(async (by) => {
    await beginFigure8(by);
    await endFigure8WithLoss(by);
  });

const sentencesIn = (run: RaftRun): string[] =>
  toldSteps(run).flatMap(({ eventLog, decisions }) =>
    decisions.map((each) => describeDecision(eventLog, each)),
  );

describe("figure 8", () => {
  let played: Promise<RaftRun> | undefined;
  const shown = (): Promise<RaftRun> => (played ??= figure8());

  it("says why v2 is not committed, and that it is overwritten", async () => {
    const run = await shown();
    expect(raftFindings(run)).toEqual([]);
    expect(sentencesIn(run)).toEqual(
      expect.arrayContaining([
        "node-3 refuses its vote to node-1: it has voted for node-5 in term 2.",
        "node-3 refuses entry 4: its log lacks entry 3.",
        "node-1 does not commit entry 3 (v2): even a majority would not be enough, because it is from term 1, not from the current term 3.",
        "node-5 does not commit entry 4 (v3): a majority has it, but it is from term 2, not from the current term 4.",
        "node-2 overwrites entry 3 (v2): its entry 3 is from term 1, and the leader's from term 2.",
      ]),
    );
    expect([...outcomesIn(run).values()]).toEqual(["no response, overwritten", "no response"]);
  });

  it.each(
    sweepOver(
      [
        ["vote", { own: { term: 1, lastIndex: 9, lastTerm: 1 } }],
        ["vote", null],
        ["elected", { granted: ["node-1", "node-2", "node-4"] }],
        ["entries-overwritten", { replaced: { first: 3, last: 3, term: 1, value: "v3" } }],
        ["entries-overwritten", null],
        ["entries-refused", { ownTerm: 1 }],
        ["committed", { matches: [["node-1", 9]] }],
        ["commit-followed", null],
        ["commit-withheld", null],
      ],
      2,
    ),
  )("is found wrong when its decisions %s get %j", async (kind, changes) => {
    expect(raftFindings(withDecided(await shown(), kind, changes))).not.toEqual([]);
  });

  it("is found wrong when a request for votes shows another log", async () => {
    const run = await shown();
    const events = run.events.map((event) =>
      event.name === "VOTE" ? { ...event, detail: { ...event.detail, lastTerm: 0 } } : event,
    );
    expect(raftFindings({ ...run, events }).join()).toContain("misleading chips");
  });

  it("has no decision where the values are missing, as in an old recording, or are incomplete", async () => {
    const { events } = await shown();
    const older = events.map(({ detail: { decided, ...detail } = {}, ...event }) => ({
      ...event,
      detail:
        decided === undefined || event.id % 2 === 0
          ? detail
          : { ...detail, decided: { kind: (decided as { kind: string }).kind } },
    }));
    const eventLog = EventLog.of(older);
    expect(older.flatMap((event) => decisionsAt(eventLog, event))).toEqual([]);
  });
});
