/** Incidents of which figures for each single fault gave a false account. */
import { expect, it } from "vitest";
import { parse } from "yaml";
import { runHistory } from "../../../../shared/kinds/dialects.ts";
import { columnsOf, planScenario, planSession, seedFigures } from "../../../../shared/kinds/experiments.ts";
import { retriedTiming } from "../../../../shared/report/retried.ts";
import { sideBySideLines } from "../../../../shared/report/side-by-side/lines.ts";
import { sideBySide } from "../../../../shared/report/side-by-side/table.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import type { ScenarioSource } from "../../../../shared/scenario/schema.ts";
import { conditionRemarks, conditionsIn } from "../../../../shared/trace/conditions.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { exportedTable } from "../../../../shared/trace/impact/phase-table.ts";
import { outlineOf, phasesIn } from "../../../../shared/trace/outline/outline.ts";
import { type RunFigures, runFigures } from "../../../../shared/trace/outline/run-figures.ts";
import { finish } from "../../../../shared/work.ts";
import { sweepOver } from "../../../sweep.ts";
import { playedSource } from "../../explain/causes/played.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

const head = "name: Incident\nrarePaths: false";
const driver = "client: { timeout: 1s, retries: 3, backoff: 50ms }";

const compared = (...runs: RunFigures[]): string =>
  sideBySideLines(
    sideBySide(
      runs.map((run) => ({ title: "", runs: [run] })),
      { headline: "", conditions: [], notes: [] },
    ),
  )
    .join("\n")
    .replaceAll(/(?<=\S) {2,}/g, " | ");

function accountOf(eventLog: EventLog) {
  const { columns, rows, notes } = exportedTable(phasesIn(eventLog), 20);
  const lines = rows.flatMap((row) => [
    row,
    ...row.parts.map((part) => ({ ...part, label: `${row.label} ${part.label}` })),
  ]);
  const cells = (label: string) => lines.find((line) => line.label === label)!.cells;
  return {
    notes,
    phases: phasesIn(eventLog),
    impacts: outlineOf(eventLog).rows.flatMap(({ impact }) => impact ?? []),
    names: columns.map(({ name }) => name),
    cells,
    texts: (label: string) => cells(label).map(({ text }) => text),
    impact: (title: string) => outlineOf(eventLog).rows.find((row) => row.title.startsWith(title))?.impact,
    compared: () => compared(runFigures(eventLog.all)),
  };
}

function play(text: string) {
  const { eventLog, record } = playedSource(parse(head + text) as ScenarioSource);
  return {
    ...accountOf(eventLog),
    eventLog,
    reported: () => retriedTiming(record, runHistory(record)).recovery,
  };
}

const noFailure: unknown = expect.stringMatching(/^0 of \d+$/);

function stormEndedByOperator(): void {
  const run = play(`
cluster: { nodes: 5, capacity: { rate: 8 } }
load: { rate: 20, for: 37s, keys: 100, ${driver} }
steps:
  - { at: 6s, do: [{ pause: node-4 }, { pause: node-5 }] }
  - { at: 14s, do: [{ resume: node-4 }, { resume: node-5 }] }
  - { at: 34s, do: { capacity: off } }`);
  expect(run.names).toEqual(["normal", "nodes 4, 5 paused", "normal", "no capacity limit"]);
  expect(run.texts("recovery")).toEqual(["", "", "not recovered when the limit was removed", "at once"]);
  const words = "had not recovered when the limit was removed, 20 s after the fault ended";
  expect(run.impact("node-4 paused")).toMatchObject({
    figure: "not recovered",
    sentence: expect.stringContaining(words),
  });
  expect(run.reported()).toContain(words);
  expect(run.compared()).toMatch(
    /recovery \| not recovered when the limit was removed\n( {2}.*\n)*Phase 4: no capacity limit/,
  );
}

function zoneThenNode(): void {
  const run = play(`
cluster: { nodes: 6, zones: [eu-a, eu-b, eu-c], zoneLatency: 2ms }
load: { rate: 20, for: 26s, keys: 500, ${driver} }
steps:
  - { at: 3s, do: { kill-zone: eu-c } }
  - { at: 9s, do: { kill: node-1 } }
  - { at: 17s, do: { restart: node-1 } }
  - { at: 23s, do: { restart-zone: eu-c } }`);
  expect(run.names).toEqual(["normal", "eu-c down", "eu-c and node-1 down", "eu-c down", "normal"]);
  expect(run.texts("failed").toSpliced(2, 1)).toEqual([noFailure, noFailure, noFailure, noFailure]);
  expect(run.impact("Zone eu-c killed")).toMatchObject({ figure: "0 % failed", isBad: false });
  expect(run.impact("node-1 killed")).toMatchObject({
    figure: expect.stringMatching(/^[45]\d % failed$/),
    isBad: true,
  });
  expect(run.compared()).toContain("Phase 2: eu-c down (for 6 s)\n  failed | 0 %");
}

function collapsedBefore(): void {
  const run = play(`
cluster: { nodes: 5, capacity: { rate: 5 } }
load: { rate: 20, for: 30s, keys: 100, ${driver} }
steps:
  - { at: 10s, do: { kill: node-2 } }
  - { at: 25s, do: { restart: node-2 } }`);
  expect(run.texts("recovery")).toEqual(["", "already failing", "not recovered"]);
  expect(run.cells("failed").map(({ isBad }) => isBad)).toEqual([true, true, true]);
  expect(run.impact("node-2 killed")).toMatchObject({
    figure: "already failing",
    sentence: expect.stringMatching(/^The cluster was already failing before this fault: /),
  });
  expect(run.reported()).toContain("already failing before the fault");
  expect(run.compared()).toMatch(
    /already failing\n( {2}.*\n)*Phase 3: normal .*\n {2}failed \| (> )?(9\d|100) %/,
  );
}

function caughtInFlight(): void {
  const run = play(`
cluster: { nodes: 3, capacity: { rate: 5 } }
load: { rate: 13, for: 25s, keys: 100, client: { timeout: 5s, retries: 3 } }
steps:
  - { at: 2s, do: [{ pause: node-2 }, { pause: node-3 }] }
  - { at: 12s, do: [{ resume: node-2 }, { resume: node-3 }] }`);
  const late = run.texts("failed only after the next change")[0]!;
  expect(Number(late)).toBeGreaterThan(4);
  expect(run.cells("failed")[0]).toEqual({ text: expect.stringMatching(`^${late} of `), isBad: false });
  expect(run.texts("recovery")).toEqual(["", "", "not recovered"]);
  expect(run.compared()).toMatch(/failed \| 100 %[^]*recovery \| not recovered\n( {2}.*\n)*Whole run/);
}

function laterCapacity(): void {
  const run = play(`
cluster: { nodes: 3 }
load: { for: 30s, rate: 20, client: { timeout: 1s } }
steps:
  - { at: 2s, do: { pause: node-3 } }
  - { at: 4s, do: { resume: node-3 } }
  - { at: 25s, do: { capacity: { rate: 2, queue: 0 } } }`);
  expect(run.texts("recovery")).toEqual(["", "", "at once", ""]);
  expect(run.impact("node-3 paused")!.sentence).toMatch(/; recovery was immediate\.$/);
  expect(run.reported()).toBe("Recovery was immediate.");
  expect(run.impact("Capacity 2")).toMatchObject({ figure: expect.stringMatching(/^[67]\d % failed$/) });
  expect(run.compared()).toContain("Phase 4: capacity 2/s, no queue");
}

function farLeader(): void {
  const run = play(`
cluster: { nodes: [A, B, C, D, E], zones: { near: [A, B, C], far: [D, E] }, zoneLatency: 40ms, replication: { consistency: strong } }
load: { rate: 15, for: 12s, keys: 20, client: { timeout: 1s, retries: 3 } }
steps:
  - { do: { transfer: { to: A } } }
  - { at: 8s, do: { transfer: { to: E } } }`);
  expect(run.names.at(-1)).toBe("E leads");
  // A write from the far zone crosses twice. With a far leader, one from the near zone crosses four times.
  const crossings = (zone: string) =>
    run
      .texts(`ok writes, median at zone ${zone}`)
      .slice(-2)
      .map((text) => Math.round(Number.parseFloat(text) / 40));
  expect([crossings("near"), crossings("far")]).toEqual([
    [0, 4],
    [2, 2],
  ]);
  expect(run.compared()).toMatch(/Phase \d: E leads[^]*ok writes, median at zone far \| 8\d ms/);
}

function followerReturns(): void {
  const text = `${head}
cluster: { nodes: 3, replication: { consistency: strong } }
load: { rate: 15, for: 16s, keys: 20, ${driver} }
steps:
  - { do: { transfer: { to: node-1 } } }
  - { at: 4s, do: { isolate: node-3 } }
  - { at: 14s, do: { heal: cuts } }`;
  const columns = columnsOf(finish(planScenario(parseScenario(text, "follower"))), ["raft.preVote=false"]);
  const table = compared(...columns.map(({ scenario }) => finish(seedFigures(scenario, 1))));
  expect(table).toMatch(/: node-3 cut off .*\n( {2}.*\n)* {2}elections \| 0 \| \d\d\n/);
}

it.each(
  sweepOver([
    ["a later capacity is not blamed on a fault", laterCapacity],
    ["a storm that the operator ends has not recovered", stormEndedByOperator],
    ["a zone's outage has its own figure beside a second fault", zoneThenNode],
    ["a cluster that was already failing is called so", collapsedBefore],
    ["requests that a fault catches in flight spoil no baseline", caughtInFlight],
    ["a move of the leader begins a phase, with latencies by zone", farLeader],
    ["the elections of a follower that is cut off are counted", followerReturns],
  ]),
)("%s", (_, check) => check());

it.each([
  ["", "[{ at: 25s, do: { capacity: { rate: 2 } } }]", [" from 25 s"]],
  [
    ", capacity: { rate: 2 }",
    "[{ at: 4s, do: { note: a } }, { after: 2s, do: { capacity: off } }]",
    [" until 6 s"],
  ],
  [", capacity: { rate: 9 }", "[{ do: { capacity: { rate: 2 } } }]", [""]],
])("the heading of an experiment says when a capacity applied: case %#", (capacity, steps, times) => {
  const text = `${head}\ncluster: { nodes: 3${capacity} }\nload: { for: 30s, rate: 2 }\nsteps: ${steps}`;
  const { conditions } = finish(planScenario(parseScenario(text, "capacity"))).plan;
  expect(conditions.filter((each) => each.startsWith("capacity"))).toEqual(
    times.map((time) => `capacity 2 requests/s per node, queue of 2,000${time}`),
  );
});

// The heal meets the slow flap while its link is blocked, and the fast one while it is open.
it.each(["700ms", "130ms"])("a link that flaps every %s is one fault", (turn) => {
  const run = play(`
cluster: { nodes: 3 }
network: { latency: { min: 1ms, max: 3ms } }
load: { rate: 10, for: 6s }
steps:
  - { at: 1s, do: { flap: { from: node-1, to: node-2, up: ${turn}, down: ${turn} } } }
  - { at: 4330ms, do: { heal: cuts } }`);
  expect(run.phases.map(({ name, begunBy }) => `${name}: ${begunBy.join()}`).slice(1)).toEqual([
    "node-1 ↔ node-2 flapping: fault",
    "normal: fault-end",
  ]);
  expect(run.impacts).toHaveLength(1);
});

it("a spike of the load gets a row and keeps its phases in a replay, and slow motion before the first request gets no warning", async () => {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await lab.pass(1_000);
  await lab.call("pace.set", { pace: "real" });
  await lab.call("capacity.set", { capacity: { rate: 5 } });
  const client = { timeout: 1_000, retries: 3, backoff: 50 };
  for (const [opsPerSecond, ms] of [
    [6, 3_000],
    [7, 3_000],
    [24, 7_000],
    [7, 10_000],
  ] as const) {
    await lab.call("load.set", { running: true, opsPerSecond, client });
    await lab.pass(ms);
  }
  const eventLog = EventLog.of(lab.recorded());
  const run = accountOf(eventLog);
  expect(run.names).toEqual(["normal", "load 7/s", "load 24/s", "load 7/s"]);
  expect(run.texts("recovery")).toEqual(["", "", "", "not recovered"]);
  expect(run.impact("Load changed to 7")).toBeUndefined();
  const { figure, span } = run.impact("Load changed to 24 requests a second")!;
  expect(figure).toBe("not recovered");
  const remarks = conditionRemarks(conditionsIn(eventLog, { from: span.from, to: Infinity }));
  expect([...run.notes, ...remarks].join()).not.toContain("At real speed");

  const { scenario } = finish(planSession({ name: "Spike", source: null, pages: [lab.recorded()] }));
  const replayed = compared(runFigures(lab.recorded()), finish(seedFigures(scenario, 1)));
  expect(replayed.match(/^Phase [^(]*/gm)).toEqual(
    run.names.map((name, place) => `Phase ${place + 1}: ${name} `),
  );
  expect(replayed).toMatch(/Phase 4[^]*recovery \| not recovered.* \| not recovered/);

  await lab.call("capacity.set", { capacity: null });
  await lab.call("pace.set", { pace: "slow" });
  await lab.pass(8_000);
  expect(accountOf(EventLog.of(lab.recorded())).notes.join()).toContain("At real speed");
});

it("a fault that only the fault table describes has a phase, until its end", () => {
  const { eventLog, phases } = play("\ncluster: { nodes: 3 }\nload: { for: 4s, rate: 10 }");
  const [{ all }, { from }] = [eventLog, phases[0]!];
  const acts = [
    { name: "lose-answers", at: from + 1_500, detail: { id: 7 } },
    { name: "end-answer-loss", at: from + 2_500, detail: { ids: [7] } },
  ].map((act, seq) => ({ ...all[0]!, ...act, seq: 1e6 + seq }));
  const events = [...all, ...acts].sort((a, b) => a.at - b.at).map((each, id) => ({ ...each, id: id + 1 }));
  expect(accountOf(EventLog.of(events)).names).toEqual(["normal", "responses lost", "normal"]);
});
