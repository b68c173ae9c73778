import { expect, it } from "vitest";
import { outageOf } from "../../../../shared/explain/causes/undelivered.ts";
import { ClaimChecker } from "../../../../shared/explain/claims/checker.ts";
import { asKey, asRequestId } from "../../../../shared/ids.ts";
import { endLabel } from "../../../../shared/pictures/story/down-faults.ts";
import { sideBySide } from "../../../../shared/report/side-by-side/table.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { bands } from "../../../../shared/trace/faults/bands.ts";
import { standingFaults } from "../../../../shared/trace/faults/in-force.ts";
import { faultLabel } from "../../../../shared/trace/faults/labels.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { runFigures } from "../../../../shared/trace/outline/run-figures.ts";
import { justBefore } from "../../../../shared/trace/search/subject.ts";
import { sweepSeeds } from "../../../sweep.ts";
import { TraceBuilder } from "../events.ts";
import { checkOverlappingFaults, exported } from "./overlapping.ts";

it.each(sweepSeeds(3))(
  "all views and exports agree with the nodes' own states: seed %i",
  checkOverlappingFaults,
);

/** A recording of the nodes A, B and C, whose times are given in seconds. */
function session(outcomes: "own" | "all" = "all", kind?: "program" | "system") {
  const trace = new TraceBuilder();
  if (kind !== undefined) trace.lab("cluster", { kind, features: [kind], nodes: ["A", "B", "C"] });
  for (const node of ["A", "B", "C"]) {
    trace.lab("node-added", { node, outcomes });
    trace.lab("node-started", { node, life: 1 });
  }
  const origin = trace.now;
  const at = (second: number): TraceBuilder => Object.assign(trace, { now: origin + 1_000 * second });
  const rows = () => outlineOf(EventLog.of(trace.events)).rows.filter(({ kind }) => kind === "fault");
  return {
    trace,
    at,
    rows,
    phases: () =>
      runFigures(trace.events).phases.map((phase) => ({
        ...phase,
        durationMs: (phase.to ?? Infinity) - phase.from,
      })),
    lines: () => rows().map(({ title, outcome }) => (outcome ? `${title} ${outcome}` : title)),
    compared: () =>
      sideBySide([{ title: "run", runs: [runFigures(trace.events)] }], {
        headline: "Runs",
        conditions: [],
        notes: [],
      }),
    served: (second: number, node: string, ok = true): void => {
      const about = { op: "get", key: asKey("k"), request: asRequestId(`r${second}`) } as const;
      at(second).local(node, "request", about);
      trace.local(node, "reply", { ...about, detail: { ok } });
    },
    refused: (second: number, node: string) =>
      at(second).lab("request-failed", { node, op: "get", key: "k", error: "unreachable", ms: 0 }),
  };
}

it("shows a kill until the node has started", () => {
  const { at, rows, lines, phases, refused } = session();
  at(1).lab("kill", { node: "A" });
  at(1.25).lab("restart", { node: "A" });
  refused(2, "A");
  expect(lines()).toEqual(["A killed", "A restarted"]);
  const ready = at(4).lab("node-started", { node: "A", life: 2 });
  expect(lines()).toEqual(["A killed for 3 s", "A restarted"]);
  expect(rows()[0]!.subject.span!.to).toBe(justBefore(ready.at));
  expect(rows()[0]!.impact!.sentence).toBe("1 of 1 request failed in the phase “A down”.");
  expect(phases()[0]).toMatchObject({
    name: "A down",
    durationMs: 3_000,
    figures: { byState: { starting: { A: { failed: 1 } } } },
  });
});

it.each(["program", "system"] as const)("shows the kill of a %s until it is ready, not spawned", (kind) => {
  const { trace, at, lines, phases, served } = session("all", kind);
  served(0.5, "B");
  const kill = at(1).lab("kill", { node: "A" });
  at(2).lab("restart", { node: "A" });
  const spawn = at(2.5).local("A", "start");
  served(3, "B");
  const ready = at(4).lab("node-started", { node: "A", life: 2 });
  served(5, "B");
  const eventLog = EventLog.of(trace.events);
  expect(lines()).toEqual(["A killed for 3 s", "A restarted"]);
  expect(bands(eventLog)[0]).toMatchObject({ from: kill.at, to: ready.at });
  expect(standingFaults(eventLog, ready.at - 1).map(faultLabel)).toEqual(["A killed"]);
  expect(phases()[1]).toMatchObject({ name: "A down", durationMs: 3_000, figures: { requests: 1 } });
  const meanwhile = trace.events.find(({ at: time }) => time > spawn.at)!;
  const { claims } = outageOf(eventLog, "A", meanwhile, meanwhile)!;
  expect(claims[0]).toMatchObject({ kind: "down", at: meanwhile.id });
  expect(new ClaimChecker(trace.events).refute(claims[0]!)).toBeNull();
  for (const format of ["mermaid", "plantuml"] as const)
    expect(exported(eventLog, format)).toMatch(/A killed[^]*A is ready/);
  // The history of a program needs its messages.
  if (kind === "program") return;
  const stop = /:f :stop,.*:time (\d+)/.exec(exported(eventLog, "edn"))!;
  expect(Number(stop[1]) / 1e6, "a history ends it at the spawn").toBeCloseTo(2_000, -1);
});

it("begins another downtime when a spawned server ends before it is ready", () => {
  const { at, lines } = session("all", "system");
  at(1).lab("kill", { node: "A" });
  at(2).lab("restart", { node: "A" });
  at(2).local("A", "start");
  at(3).lab("exited", { node: "A", code: 1, signal: null, expected: false });
  at(4).lab("restart", { node: "A" });
  at(4).local("A", "start");
  at(6).lab("node-started", { node: "A", life: 3 });
  expect(lines()).toEqual(["A killed for 2 s", "A restarted", "A crashed for 3 s", "A restarted"]);
});

it("ends a tear with the kill that it turns into a power cut", () => {
  const { at, rows, phases, served } = session();
  at(1).lab("step", { number: 1 });
  at(1).lab("disk", { node: "A", tear: true });
  served(2, "B");
  at(3).lab("kill", { node: "A" });
  at(3).lab("exited", { node: "A", code: null, signal: "SIGKILL" });
  at(4).lab("restart", { node: "A" });
  at(5).lab("node-started", { node: "A", life: 2 });
  served(6, "B");
  at(7).lab("disk", { node: "A", heal: true });
  served(8, "B");
  expect(rows()[0]!.outcome).toBe("until the node went down");
  expect(rows()[1]!.title).toBe("A lost its power");
  expect(phases().slice(0, 3)).toMatchObject([
    { name: expect.stringContaining(rows()[0]!.title), durationMs: 2_000, figures: { requests: 1 } },
    { faults: ["A down"], durationMs: 2_000 },
    { faults: [] },
  ]);
});

it("counts no idle time as a time without success", () => {
  const { trace, compared, served, refused } = session();
  served(1, "A");
  for (const second of [20, 20.5, 21.5, 40]) refused(second, "B");
  served(60, "A");
  expect(compared().sections[0]!.rows.find(({ label }) => label.startsWith("longest gap"))).toMatchObject({
    cells: [{ text: "1.5 s" }],
  });
  expect(runFigures(trace.events).whole.longestGapMs).toBeCloseTo(59_000, -1);
});

it("never lists a dead node among the running ones, also if the load avoids it", () => {
  const { at, compared, served } = session();
  served(0.5, "B");
  at(1).lab("kill", { node: "A" });
  served(2, "B");
  at(3).lab("kill", { node: "B" });
  served(4, "C", false);
  expect(
    compared().sections[2]!.rows.flatMap(({ label }) => (label.startsWith("failed") ? label : [])),
  ).toEqual(["failed, of 1 request", "failed at C, of 1 request"]);
});

it.each([
  ["together", 3.1, ["A, B down", "normal"]],
  ["one after the other", 3.6, ["A, B down", "B down", "normal"]],
])("nodes that are restarted %s, and start slowly", (_, second, names) => {
  const { at, phases, served } = session();
  for (const node of ["A", "B"]) at(1).lab("kill", { node });
  served(2, "C");
  at(3).lab("restart", { node: "A" });
  at(second).lab("restart", { node: "B" });
  at(4).lab("node-started", { node: "A" });
  // A node's own event may come before the lab's.
  at(5).local("B", "start");
  served(6, "C");
  expect(phases().map(({ name }) => name)).toEqual(names);
});

it("shows a kill beyond a start that fails", () => {
  const { at, lines } = session();
  at(1).lab("kill", { node: "A" });
  at(2).lab("restart", { node: "A" });
  at(3).lab("exited", { node: "A", code: 1, signal: null, expected: false });
  at(4).lab("restart", { node: "A" });
  at(5).local("A", "start");
  expect(lines()).toEqual(["A killed for 4 s", "A restarted", "A crashed for 2 s", "A restarted"]);
});

it("does not say that all faults ended when nodes did not start, and still draws their kills", () => {
  const { trace, at, lines } = session();
  const nodes = ["A", "B", "C"];
  for (const node of nodes) {
    at(1).lab("kill", { node });
    trace.lab("exited", { node, code: null, signal: "SIGKILL", expected: true });
  }
  at(2).lab("end-faults", { nodes });
  for (const node of nodes) trace.lab("restart", { node });
  at(3).lab("node-started", { node: "C", life: 2 });
  at(4).lab("exited", { node: "C", code: 1, signal: null, expected: false });
  expect(lines()[3]).toBe("All faults ended");
  at(5).lab("exited", { node: "B", code: 1, signal: null, expected: false });
  expect(lines()[3]).toBe("Not all faults ended: B did not start");
  // The lab kills a server that is not ready in time.
  at(6).lab("exited", { node: "A", code: null, signal: "SIGKILL", expected: true });
  expect(lines()[3]).toBe("Not all faults ended: A and B did not start");
  const eventLog = EventLog.of(trace.events);
  expect(bands(eventLog).flatMap((band) => (band.kind === "down" ? endLabel(eventLog, band) : []))).toEqual([
    "killed",
    "killed",
    "killed",
    "crashed",
  ]);
});

it("ends a fault with its interval, whichever act ends that", () => {
  const { at, rows } = session();
  at(1).lab("disk", { node: "A", slow: 50 });
  at(2).lab("partition", { id: 1, kind: "one-way", groups: [["B"], ["C"]], cut: ["B>C"] });
  at(3).lab("disk", { node: "A", heal: true, only: { slow: 50 } });
  at(5).lab("link", { from: "B", to: "C", settings: {} });
  at(9).lab("disk", { node: "A", heal: true });
  expect(rows().flatMap(({ outcome }) => outcome ?? [])).toEqual(["for 2 s", "for 3 s"]);
});

it("never counts a second dead node among the others", () => {
  const { at, compared, served, refused } = session();
  at(1).lab("kill", { node: "A" });
  served(2, "B");
  at(3).lab("kill", { node: "B" });
  refused(4, "A");
  refused(5, "B");
  served(6, "C");
  expect(
    compared()
      .sections.slice(0, 2)
      .flatMap(({ title, rows }) => [
        title,
        ...rows
          .filter(({ label }) => label.startsWith("failed"))
          .map(({ label, cells }) => `${label}: ${cells[0]!.text}`),
      ]),
  ).toEqual([
    "Phase 1: A down (for 2 s)",
    "failed, of 1 request: 0 %",
    "Phase 2: A, B down (until the end)",
    "failed, of 3 requests: 67 %",
    "failed at A, B (down), of 2 requests: 100 %",
    "failed at C, of 1 request: 0 %",
  ]);
});

it.each([
  ["kill", "restart"],
  ["pause", "resume"],
])("says in the headline that a %s hides requests from outside the lab", (begin, end) => {
  const { at, rows, compared, served } = session("own");
  at(1).lab(begin, { node: "A" });
  served(2, "B");
  at(3).lab(end, { node: "A" });
  if (end === "restart") at(3).lab("node-started", { node: "A", life: 2 });
  served(3.5, "A", false);
  const caveat = "from outside the lab to A may be missing";
  expect(rows()[0]!.impact!.sentence).toMatch(
    new RegExp(`^No recorded request failed in the phase “A \\w+” \\(requests ${caveat}\\)\\.$`),
  );
  expect(compared().headline).toContain(`Requests ${caveat}.`);
});

it.each([
  [{ code: null, signal: "SIGTERM" }, "A crashed"],
  [{ code: null, signal: "SIGSEGV" }, "A crashed"],
  [{ code: null, signal: "SIGKILL" }, "A killed"],
  [{ code: 0, signal: null }, "A stopped"],
  [{ code: 3, signal: null }, "A crashed"],
])("the outline and the chips name the exit %j alike", (exit, label) => {
  const { trace, at, lines } = session();
  at(1).lab("exited", { node: "A", expected: false, ...exit });
  expect(standingFaults(EventLog.of(trace.events), null).map(faultLabel)).toEqual([label]);
  expect(lines()).toEqual([expect.stringContaining(label)]);
});
