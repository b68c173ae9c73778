/** The figures come from the events alone. Here they are compared with what the clients themselves have noted. */
import { expect, it } from "vitest";
import { drawFrom } from "../../../../shared/draw.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { findingsOf } from "../../../../shared/explain/causes/questions.ts";
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import { runHistory } from "../../../../shared/kinds/dialects.ts";
import { Ring } from "../../../../shared/kinds/store/ring/ring.ts";
import { explainRun } from "../../../../shared/report/explained.ts";
import { runPage, runReport } from "../../../../shared/report/run.ts";
import type { DataRequest } from "../../../../shared/scenario/run.types.ts";
import { scenarioSchema } from "../../../../shared/scenario/schema.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { type ClientOutcome, type Figures, figuresOf } from "../../../../shared/trace/impact/figures.ts";
import { phaseTable } from "../../../../shared/trace/impact/phase-table.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { factsOf, outlineOf, phasesIn } from "../../../../shared/trace/outline/outline.ts";
import { finish } from "../../../../shared/work.ts";
import { sweepSeeds } from "../../../sweep.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { pagesOf } from "../../../../shared/pictures/handouts/episodes/pages.ts";
import { layoutFlaws, wordsOf } from "../../improvised/episodes/check.ts";
import { measure } from "../../improvised/labels/measure.ts";
import { OutlineFold } from "../../../../shared/trace/outline/fold.ts";
import { excerptEventsMax, excerptOf } from "../../../../shared/trace/excerpt.ts";

const nodes = ["node-1", "node-2", "node-3", "node-4", "node-5"];
const groups = [nodes.slice(0, 3), nodes.slice(3)];
/** A node's events show neither the way from its client and back, nor the last flush of a healthy disk. */
const wayMs = 1;
const near = (ms: number): unknown =>
  expect.toSatisfy((found: number) => Math.abs(found - ms) < wayMs, `near ${ms}`);

function play(seed: number, cluster: object, load: object | undefined, steps: readonly object[]) {
  const network = { latency: { min: "2ms", max: "10ms" } };
  const scenario = scenarioSchema.parse({
    name: "Faults",
    cluster: { nodes: 5, ...cluster },
    network,
    load,
    steps,
  });
  const { record, verdict } = simulate({ scenario, seed, version: "test", buggify: false, hasher: null });
  expect(verdict.broken).toBeNull();
  const noted = record.calls.map(({ call, invokedAt, returnedAt, outcome }) => ({
    ...(call.request as DataRequest),
    node: call.node,
    from: record.span!.from + invokedAt,
    to: record.span!.from + returnedAt!,
    isOk: outcome === "ok",
    isUnknown: outcome === "unknown",
  }));
  return { record, verdict, noted, eventLog: EventLog.of(record.events) };
}

type Noted = ReturnType<typeof play>["noted"];

function countsOf(noted: readonly { node: string; isOk: boolean; isUnknown: boolean }[]) {
  const count = (some: typeof noted) => ({
    requests: some.length,
    failed: some.filter(({ isOk }) => !isOk).length,
    unknown: some.filter(({ isUnknown }) => isUnknown).length,
  });
  const byNode = [...Map.groupBy(noted, ({ node }) => node)].map(
    ([node, own]) => [node, count(own)] as const,
  );
  return { ...count(noted), byNode: Object.fromEntries(byNode) };
}

function expectFigures(figures: Figures, all: Noted, from: number, to: number): void {
  const noted = all.filter((each) => from <= each.from && each.from < to);
  expect(figures).toMatchObject({ ...countsOf(noted), witness: "client" });
  const ok = noted.filter(({ isOk }) => isOk);
  for (const kind of ["reads", "writes"] as const) {
    const times = ok
      .filter(({ op }) => (op === "get") === (kind === "reads"))
      .map((each) => each.to - each.from);
    const covering = (share: number) =>
      Math.min(...times.filter((ms) => times.filter((each) => each <= ms).length >= share * times.length));
    expect(figures[kind]).toEqual(
      times.length === 0 ? null : { medianMs: near(covering(0.5)), p99Ms: near(covering(0.99)) },
    );
  }
  if (noted.length === 0) return;
  const end = Math.min(to, Math.max(...noted.map((each) => each.to)));
  const successes = ok.map((each) => each.to);
  const gaps = [noted[0]!.from, ...successes].map(
    (at) => Math.min(end, ...successes.filter((each) => each > at)) - at,
  );
  expect(figures.longestGapMs).toEqual(near(Math.max(...gaps)));
}

const foundBy = (eventLog: EventLog) => finish(findingsOf(new Inquiry(eventLog, new Causality(eventLog))));
const impactsIn = (events: readonly RecordedEvent[]) =>
  outlineOf(EventLog.of(events)).rows.flatMap(({ impact }) => impact ?? []);
const tableOf = (events: readonly RecordedEvent[]) => phaseTable(phasesIn(EventLog.of(events)));

it.each(sweepSeeds(12, 1))("equals the clients' own record of a run: seed %i", (seed) => {
  const draw = drawFrom(seed);
  const [killed, paused, slow] = draw.shuffled(nodes);
  const steps = [
    [{ kill: killed }, { restart: killed }],
    [{ pause: paused }, { resume: paused }],
    [{ disk: { node: slow, slow: "80ms" } }, { disk: { node: slow, slow: "0ms" } }],
    [{ partition: { groups } }, { heal: "cuts" }],
  ]
    .flatMap(([begin, end]) => {
      const at = draw.between(500, 4_000);
      return [
        { at, do: begin },
        { at: at + draw.between(1_000, 11_000), do: end },
      ];
    })
    .sort((a, b) => a.at - b.at)
    .map((step) => ({ ...step, at: `${step.at}ms` }));
  const quorums = { r: draw.between(1, 2), w: draw.between(1, 3) };
  const { eventLog, noted } = play(
    seed,
    [quorums, quorums, { replication: { consistency: "strong" } }, { kind: "register" }][seed % 4]!,
    { for: "16s", rate: 15, clients: 60, keys: 6 },
    steps,
  );
  const facts = factsOf(eventLog);
  const borders = Array.from({ length: 8 }, () => noted[0]!.from + draw.between(0, 16_000)).filter((at) =>
    noted.every(({ from }) => Math.abs(from - at) > wayMs),
  );
  for (const from of [0, ...borders])
    for (const to of [...borders, Infinity]) expectFigures(figuresOf(facts, { from, to }), noted, from, to);
  const { requests, failed } = countsOf(noted);
  expect(outlineOf(eventLog).counts).toMatchObject({ requests, failed });
  expect(foundBy(eventLog).filter(({ kind }) => kind === "failed request")).toHaveLength(failed);
});

const cut = [
  { at: "2s", do: { partition: { groups } } },
  { at: "12s", do: { heal: "cuts" } },
];

it.each([1, 2])("fails inside a cut what the owners predict, with R and W %i", (quorum) => {
  const { eventLog, record, verdict, noted } = play(
    1,
    { r: quorum, w: quorum },
    { for: "14s", rate: 20, clients: 60, keys: 20 },
    cut,
  );
  const timeOf = (wanted: string) => eventLog.lab.find(({ name }) => name === wanted)!.at;
  const [from, healedAt] = [timeOf("partition"), timeOf("heal")];
  const to = noted.find((each) => each.to >= healedAt)!.from;
  const ring = Ring.of(record.nodes, detailOf(eventLog.lab[0], "cluster").virtualNodes);
  const hasQuorum = ({ node, key }: Noted[number]) =>
    ring.owners(key, 3).filter((owner) => groups.some((side) => side.includes(node) && side.includes(owner)))
      .length >= quorum;
  const inside = noted.filter((each) => from <= each.from && each.from < to);
  // Until a node suspects the other side, it may forward a request across the cut. That fails in spite of a quorum.
  const suspicions = eventLog.all.filter(
    (each) => each.at < to && detailOf(each, "member").previous === "alive",
  );
  const noticedAt = suspicions.at(-1)!.at;
  for (const each of inside.filter((one) => one.isOk !== hasQuorum(one)))
    expect([each.isOk, each.from < noticedAt, ring.owners(each.key, 3).includes(each.node)]).toEqual([
      false,
      true,
      false,
    ]);
  const predicted = countsOf(
    inside.filter((each) => each.from >= noticedAt).map((each) => ({ ...each, isOk: hasQuorum(each) })),
  );
  expect(predicted.failed).toBeGreaterThan(0);
  expect(figuresOf(factsOf(eventLog), { from: noticedAt, to })).toMatchObject(predicted);

  const impacts = impactsIn(record.events);
  expect(impacts).toHaveLength(1);
  const [before, during, after] = phasesIn(eventLog).map(({ figures }) => figures!);
  expectFigures(before!, noted, 0, from);
  expectFigures(during!, noted, from, healedAt);
  expectFigures(after!, noted, healedAt, Infinity);
  const stale = [before!, during!, after!].reduce((sum, { anomalies }) => sum + anomalies["stale read"], 0);
  expect(foundBy(eventLog).filter(({ kind }) => kind === "stale read")).toHaveLength(stale);
  const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
  const ids = episodes.all.filter(({ example }) => example.impact).map(({ id }) => id);
  const page = pagesOf({ title: "Test", episodes, ids }, measure)[0]!.draw();
  expect(wordsOf(page)).toContain(
    `${during!.failed} of ${during!.requests} requests failed in the phase “nodes 4, 5 cut off”`,
  );
  expect([...layoutFlaws(page)]).toEqual([]);
  const run = { record, history: runHistory(record), ...explainRun(record, verdict), isVirtual: true };
  expect(runPage(runReport("", verdict, run, { again: { command: "" } }), run).phases).toEqual(
    tableOf(record.events),
  );
});

it("counts a lab's requests to a paused node with their wait, and names faults that overlap", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 5, preset: "lab" });
  const ask = (node: string) =>
    lab.send("data.put", { node, key: node, value: "v", w: 1 }).then(
      () => ({ node, isOk: true, isUnknown: false }),
      (error: { definite: boolean }) => ({ node, isOk: false, isUnknown: !error.definite }),
    );
  await lab.call("node.kill", { node: "node-1" });
  await lab.call("node.pause", { node: "node-2" });
  await lab.pass(10);
  const abandoned = ask("node-2");
  await lab.pass(9_000);
  const asked = nodes.slice(1).flatMap((node) => [node, node, node].map(ask));
  await lab.pass(3_000);
  await lab.call("node.resume", { node: "node-2" });
  await lab.pass(6_000);
  const phases = phasesIn(EventLog.of(lab.recorded()));
  expect(phases.map(({ name }) => name)).toEqual(["node-1 down; node-2 paused", "node-1 down"]);
  expect(phases[0]!.figures).toMatchObject(countsOf(await Promise.all([abandoned, ...asked])));
  expect(phases[0]!.figures!.writes!.p99Ms).toBeGreaterThan(3_000);
  const [killed, paused] = impactsIn(lab.recorded());
  expect(killed!.sentence).toMatch(
    /^\d of 13 requests failed in the phase “node-1 down; node-2 paused”; this count is for 2 faults together\.$/,
  );
  expect(killed!.figure).toMatch(/ failed \(2 faults\)$/);
  expect(paused!.figure).toBe(killed!.figure);
  const old = lab
    .recorded()
    .map((event) =>
      event.name === "node-added" ? { ...event, detail: { node: event.detail!["node"]! } } : event,
    );
  expect(tableOf(old).notes.join()).toContain("nodes' view");
});

it.each(sweepSeeds(4))("equals the load's own counts in a lab: seed %i", async (seed) => {
  const [lab, draw] = [new DrivenLab("real", seed), drawFrom(seed)];
  await lab.call("cluster.new", { nodes: 5, preset: "lab" });
  await lab.call("load.set", { running: true, opsPerSecond: 15, to: "all" });
  for (const [command, node] of [
    ["node.pause", "node-1"],
    ["node.kill", "node-2"],
    ["node.resume", "node-1"],
  ] as const) {
    await lab.pass(draw.between(2_000, 7_000));
    await lab.call(command, { node });
  }
  await lab.call("load.set", { running: false });
  await lab.pass(9_000);
  const [{ ok, failed }, eventLog] = [lab.state().load, EventLog.of(lab.recorded())];
  expect(figuresOf(factsOf(eventLog), { from: 0, to: Infinity })).toMatchObject({
    requests: ok + failed,
    failed,
  });
  expect(foundBy(eventLog).filter(({ kind }) => kind === "failed request")).toHaveLength(failed);
});

it("lets why list more failures than the outline has rows for", () => {
  const steps = [{ do: { kill: "node-1" } }];
  const { eventLog, noted } = play(
    1,
    { nodes: 1, n: 1, r: 1, w: 1 },
    { for: "3s", rate: 400, keys: 2 },
    steps,
  );
  const { failed } = countsOf(noted);
  expect(failed).toBeGreaterThan(1_050);
  expect(foundBy(eventLog).filter(({ kind }) => kind === "failed request")).toHaveLength(failed);
});

const calls = (node: string) => [
  { transaction: { node, success: [{ delete: "a" }] } },
  ...["strong", "eventual"].flatMap((consistency) => [
    { reduce: { node, name: "counter.add", args: { name: "a", by: 1 }, consistency } },
    { query: { node, name: "counter.value", args: { name: "a" }, consistency } },
  ]),
];

it("counts transactions and calls of modules, also at a node that is paused or down", () => {
  const steps = [
    ...calls("node-1"),
    { kill: "node-2" },
    ...calls("node-2"),
    { pause: "node-3" },
    ...calls("node-3"),
    ...calls("node-1"),
    { resume: "node-3" },
    ...calls("node-3"),
  ].map((action) => ({ after: "100ms", do: action }));
  const { eventLog, noted, record } = play(
    1,
    { nodes: 3, replication: { consistency: "strong" } },
    undefined,
    steps,
  );
  const ops = record.calls.map(({ call }) => (call.request.kind === "query" ? "get" : "put"));
  const figures = figuresOf(factsOf(eventLog), { from: 0, to: Infinity });
  expectFigures(
    figures,
    noted.map((each, index) => ({ ...each, op: ops[index]! })),
    0,
    Infinity,
  );
  expect(figures.byNode["node-2"]).toEqual({ requests: 5, failed: 5, unknown: 0 });
  expect(foundBy(eventLog).filter(({ kind }) => kind === "failed request")).toHaveLength(figures.failed);
});

it("counts stale reads, conflicts and lost writes in the span in which they came about", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  const put = (node: string, key: string) => lab.call("data.put", { node, key, value: node, w: 1 });
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  for (const key of ["a", "b"]) for (const node of ["node-1", "node-2"]) await put(node, key);
  await put("node-2", "c");
  await lab.pass(1_000);
  await lab.call("data.get", { node: "node-1", key: "c", r: 1 });
  await lab.call("undo", {});
  await lab.pass(20_000);
  await lab.call("partition.make", { kind: "isolate", node: "node-3" });
  for (const key of ["x", "y", "z"]) await put("node-3", key);
  await lab.call("node.kill", { node: "node-3" });
  await lab.call("node.wipe", { node: "node-3" });
  await lab.pass(3_000);
  const rows = tableOf(lab.recorded()).rows.map(({ label, cells }) => [
    label,
    cells.map(({ text }) => text).join(" | "),
  ]);
  expect(Object.fromEntries(rows)).toMatchObject({
    failed: "0 of 6 | – | 0 of 3",
    "stale reads": "1 | 0 | 0",
    conflicts: "0 | 2 | 0",
    "lost writes": "0 | 0 | 3",
  });
});

it("counts what follows a fault that is over at once", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await Promise.all(["node-1", "node-3"].map((node) => lab.call("node.restart", { node })));
  await lab.pass(3_000);
  await lab.call("data.put", { node: "node-1", key: "k", value: "v" });
  await lab.call("node.kill", { node: "node-2" });
  await lab.pass(1_000);
  await lab.call("node.wipe", { node: "node-2" });
  await expect(lab.call("data.get", { node: "node-1", key: "k", r: 3 })).rejects.toThrow(/./);
  const shared =
    "1 of 1 request failed in the phase “node-2 down (after: Disk of node-2 wiped)”; this count is for 2 faults together.";
  expect(impactsIn(lab.recorded()).map(({ sentence, figure }) => [sentence, figure])).toEqual([
    ["No request failed in the phase “normal (after: node-1 killed)”.", null],
    ["No request failed in the phase “normal (after: node-1 killed)”.", null],
    [shared, "1 of 1 request failed (2 faults)"],
    [shared, "1 request failed (2 faults)"],
  ]);
});

it("gives whole figures or says that it has none, when it forgets old requests", () => {
  const steps = [2, 4, 6, 75, 77, 79].map((second, index) => ({
    at: `${second}s`,
    do: { [index % 2 === 0 ? "kill" : "restart"]: "node-1" },
  }));
  const { events } = play(1, { nodes: 1, n: 1, r: 1, w: 1 }, { for: "82s", rate: 5, keys: 2 }, steps).record;
  const [whole, limited] = [Infinity, 250].map((factsMax) => {
    const fold = new OutlineFold(events[0]!, undefined, factsMax);
    fold.take(events);
    const sentences = fold.read().outline.rows.flatMap(({ impact }) => impact?.sentence ?? []);
    expect(fold.facts.all.length).toBeLessThanOrEqual(factsMax);
    return { sentences, figures: fold.phases().map(({ figures }) => figures) };
  });
  expect(limited!.figures).toEqual(whole!.figures.with(3, null));
  expect(limited!.sentences).toEqual(whole!.sentences.with(1, expect.stringContaining("no measurements")));
});

it("gives no figures of an excerpt, and names a gap", () => {
  const steps = [{ at: "1s", do: { kill: "node-1" } }];
  const { events } = play(1, { nodes: 1, n: 1, r: 1, w: 1 }, { for: "2s", rate: 10, keys: 2 }, steps).record;
  const last = events.findLast(({ name }) => name === "request-failed")!;
  const withEvent = (name: string, detail: Record<string, string>) => [
    ...events,
    { ...last, id: events.length + 1, seq: events.length, name, detail },
  ];
  const excerpt = excerptOf(withEvent("note", { text: "x".repeat(200 * excerptEventsMax) }), []);
  const caveat: unknown = expect.stringContaining("only a part");
  expect(tableOf(excerpt)).toMatchObject({ rows: [], notes: [caveat] });
  expect(impactsIn(excerpt)).toMatchObject([{ figure: null, sentence: caveat }]);
  expect(tableOf(withEvent("gap", { node: "node-1" })).notes.join()).toContain("has a gap");
});

it("does not name a last failure that the next fault may have met", () => {
  const failure = { kind: "read", node: "A", isOk: false, witness: "client", events: [] } as const;
  const facts = [100, 990].map((at) => ({ ...failure, at, endedAt: at + 30 }));
  const lastOf = (to: number) => figuresOf(facts, { from: 0, to }).lastFailedAt;
  expect([500, 1_000, 2_000].map(lastOf)).toEqual([100, null, 990]);
});

/** Counted by the millisecond. A wait ends with a success, and with a moment that `isCounted` refuses. */
function longestWait(
  outcomes: readonly ClientOutcome[],
  to: number,
  isCounted: (at: number) => boolean,
): number {
  let [longest, waited] = [0, 0];
  const end = Math.min(to, Math.max(...outcomes.map(({ endedAt }) => endedAt)));
  for (let at = Math.min(...outcomes.map((each) => each.at)); at < end; at++) {
    if (outcomes.some(({ isOk, endedAt }) => isOk && endedAt === at)) waited = 0;
    waited = isCounted(at) ? waited + 1 : 0;
    longest = Math.max(longest, waited);
  }
  return longest;
}

it("finds the longest gap and the longest stall of requests in any order", () => {
  for (let seed = 1; seed <= 300; seed++) {
    const draw = drawFrom(seed);
    // Even beginnings and odd ends, so that no two are at one time.
    const outcomes = Array.from({ length: draw.between(1, 8) }, (): ClientOutcome => {
      const [at, isOk] = [2 * draw.below(50), draw.chance(0.5)];
      const endedAt = at + 1 + 2 * draw.below(15);
      return { kind: "read", node: "A", at, endedAt, isOk, witness: "client", events: [] };
    });
    const isBusy = (now: number): boolean => {
      const last = outcomes
        .filter(({ at }) => at <= now)
        .toSorted((a, b) => a.endedAt - b.endedAt || a.at - b.at);
      const next = outcomes.filter(({ at }) => at > now).toSorted((a, b) => a.at - b.at);
      return last.at(-1)!.endedAt > now || (!last.at(-1)!.isOk && next[0]?.isOk === false);
    };
    expect(figuresOf(outcomes, { from: 0, to: 100 }), `seed ${seed}`).toMatchObject({
      longestGapMs: longestWait(outcomes, 100, () => true),
      longestStallMs: longestWait(outcomes, 100, isBusy),
    });
  }
});
