/** The sums of the chart, compared with plain counts of what the clients themselves have noted. */
import { expect, it } from "vitest";
import { drawFrom } from "../../../../shared/draw.ts";
import { runHistory } from "../../../../shared/kinds/dialects.ts";
import { explainRun } from "../../../../shared/report/explained.ts";
import { barOf, requestsOfCourse } from "../../../../shared/report/requests.ts";
import { clockOf, runPage, runReport } from "../../../../shared/report/run.ts";
import { scenarioSchema } from "../../../../shared/scenario/schema.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import type { ClientOutcome } from "../../../../shared/trace/impact/figures.ts";
import { type ChartRequest, type RequestSums, sumRequests } from "../../../../shared/trace/impact/sums.ts";
import { Facts } from "../../../../shared/trace/outline/facts.ts";
import { Journal } from "../../../../shared/trace/outline/journal.ts";
import { chartOf } from "../../../../shared/trace/outline/outline.ts";
import { SessionIndex } from "../../../../shared/trace/state/session-index.ts";
import { sweepSeeds } from "../../../sweep.ts";

const nodes = ["node-1", "node-2", "node-3"];

function expectCounts(
  { tallies, origin, columnMs, requests, failed }: RequestSums,
  noted: readonly ChartRequest[],
): void {
  const count = (some: typeof noted): number[] => [some.length, some.filter(({ isOk }) => !isOk).length];
  const cells = Map.groupBy(noted, ({ node, at }) => `${node} ${Math.floor((at - origin) / columnMs)}`);
  expect([requests, failed]).toEqual(count(noted));
  expect(
    Object.fromEntries(tallies.map((each) => [`${each.node} ${each.column}`, [each.requests, each.failed]])),
  ).toEqual(Object.fromEntries([...cells].map(([name, some]) => [name, count(some)])));
}

it.each(sweepSeeds(6, 1))(
  "window, index and report chart the clients' own record of a run: seed %i",
  (seed) => {
    const draw = drawFrom(seed);
    const [killed, paused] = draw.shuffled(nodes);
    const acts = [
      { kill: killed },
      { wipe: killed },
      { pause: paused },
      { restart: killed },
      { resume: paused },
    ];
    const scenario = scenarioSchema.parse({
      name: "Faults",
      cluster: { nodes: 3 },
      load: { for: "7s", rate: 20, clients: 60, keys: 5 },
      steps: acts.map((act, index) => ({ at: `${1_000 * index + draw.between(500, 1_200)}ms`, do: act })),
    });
    const { record, verdict } = simulate({ scenario, seed, version: "test", buggify: false, hasher: null });
    const { first, readyMs } = clockOf(record);
    const notedFrom = (start: number): ChartRequest[] =>
      record.calls.map(({ call, invokedAt, returnedAt, outcome }) => ({
        node: call.node,
        at: start + invokedAt,
        endedAt: start + returnedAt!,
        isOk: outcome === "ok",
      }));
    const chart = chartOf(EventLog.of(record.events))!;
    expect(chart.sums.failed).toBeGreaterThan(0);
    expect(chart.sums.marks).toHaveLength(record.calls.length);
    expectCounts(chart.sums, notedFrom(first + readyMs));
    expect(chart.faults.map(({ name, from, to }) => [name, to! > from])).toEqual([
      [`${killed} killed`, true],
      [`Disk of ${killed} wiped`, false],
      [`${paused} paused`, true],
    ]);

    const index = new SessionIndex();
    for (let from = 0; from < record.events.length; from += 300) {
      index.take(record.events.slice(from, from + 300));
      index.chart();
    }
    expect(index.chart()).toEqual(chart);

    const run = { record, history: runHistory(record), ...explainRun(record, verdict), isVirtual: true };
    const { course, requests } = runPage(runReport("", verdict, run, { again: { command: "" } }), run);
    for (const { all } of [requests!, requestsOfCourse(course!)!]) {
      expectCounts(sumRequests(all, { origin: 0, lengthMs: chart.span.to - first }), notedFrom(readyMs));
      expect(all.map((each) => barOf(course!, each)).sort((a, b) => a - b)).toEqual([...course!.bars.keys()]);
    }
  },
);

it("counts the requests that a long session has forgotten, and keeps the marks of the rare ones", () => {
  const [draw, origin, lengthMs] = [drawFrom(1), 1_234, 150_000];
  const all = Array.from({ length: lengthMs / 10 }, (_, id): ClientOutcome => {
    const at = origin + id * 10;
    const endedAt = at + (id === 500 ? 900 : draw.between(5, 30));
    return {
      kind: "read",
      node: nodes[id % 3]!,
      at,
      endedAt,
      isOk: id !== 700,
      witness: id === 0 ? "node" : "client",
      events: [id],
    };
  });
  const facts = new Facts(new Journal(), 4_000, origin);
  for (const [id, each] of all.entries()) if (id !== 500) facts.put(String(id), each, true);
  // One ends after its time was forgotten, and one is reported again.
  facts.put("500", all[500]!, true);
  facts.put("600", all[600]!);
  expect(facts.get("700")).toBeUndefined();
  const { sums, witnesses } = facts.summed(origin + lengthMs);
  expectCounts(sums, all);
  expect(witnesses).toEqual(["client", "node"]);
  expect(sums.marks.length).toBeLessThan(5_000);
  expect([500, 700].map((id) => sums.marks.includes(all[id]!))).toEqual([true, true]);
  expect(sums).toEqual(sumRequests(all.toReversed(), { origin, lengthMs, finer: 16 }));
});
