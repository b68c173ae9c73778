import { expect, it } from "vitest";
import { asKey, asRequestId } from "../../../../shared/ids.ts";
import { sideBySide } from "../../../../shared/report/side-by-side/table.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { standingFaults } from "../../../../shared/trace/faults/in-force.ts";
import { faultLabel } from "../../../../shared/trace/faults/labels.ts";
import { tableOfRow } from "../../../../shared/trace/impact/table.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { runFigures } from "../../../../shared/trace/outline/run-figures.ts";
import { sweepSeeds } from "../../../sweep.ts";
import { TraceBuilder } from "../events.ts";
import { checkOverlappingFaults } from "./overlapping.ts";

it.each(sweepSeeds(3))(
  "all views and exports agree with the nodes' own states: seed %i",
  checkOverlappingFaults,
);

/** A recording of the nodes A, B and C, whose times are given in seconds. */
function session(outcomes: "own" | "all" = "all") {
  const trace = new TraceBuilder();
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

it("shows a kill until the node has started, and keeps the figures of the JSON field", () => {
  const { trace, at, rows, lines, refused } = session();
  at(1).lab("kill", { node: "A" });
  at(1.25).lab("restart", { node: "A" });
  refused(2, "A");
  expect(lines()).toEqual(["A killed", "A restarted"]);
  at(4).lab("node-started", { node: "A", life: 2 });
  expect(lines()).toEqual(["A killed for 3 s", "A restarted"]);
  expect(tableOfRow(rows()[0]!)!.headline).toBe("1 of 1 request failed during this fault.");
  expect(runFigures(trace.events)).toMatchObject({
    faults: [{ during: { requests: 0 } }],
    intervals: [{ durationMs: 3_000, during: { byState: { starting: { A: { failed: 1 } } } } }],
  });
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
  const { at, rows, compared, served, refused } = session();
  at(1).lab("kill", { node: "A" });
  served(2, "B");
  at(3).lab("kill", { node: "B" });
  refused(4, "A");
  refused(5, "B");
  served(6, "C");
  const parts = tableOfRow(rows()[0]!)!.rows.filter(({ isPart }) => isPart);
  expect(
    [...parts, ...compared().sections[0]!.rows].map(({ label, cells }) => `${label}: ${cells.at(-1)!.text}`),
  ).toEqual([
    "at A, B (down): 2 of 2",
    "at B, C (running): 0 of 2",
    "failed at A, B (down): 2 of 2",
    "failed at the others (running): 0 of 2",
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
  const { headline, notes } = tableOfRow(rows()[0]!)!;
  const caveat = "Requests from outside the lab to A may be missing.";
  expect(headline).toBe(`No recorded request failed during this fault. ${caveat}`);
  expect(notes.join()).not.toContain("after the fault ended");
  expect(compared().headline).toContain(caveat);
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
