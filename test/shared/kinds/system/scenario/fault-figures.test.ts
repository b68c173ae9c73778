import { expect, it } from "vitest";
import {
  describeFaultEffect,
  faultEffectsOf,
} from "../../../../../shared/kinds/system/scenario/fault-figures.ts";
import { evidenceOf } from "../../../../../shared/checks/evidence/evidence.ts";
import { placedFaults } from "../../../../../shared/checks/recorded/faults.ts";
import type { Operation } from "../../../../../shared/checks/types.ts";
import type { RecordedEvent } from "../../../../../shared/events/event.ts";
import { faultsIn } from "../../../../../shared/trace/faults/cases.ts";
import { SystemRun } from "../../../pictures/story/system-run.ts";

const exit = (run: SystemRun, node: string, expected = true) =>
  run.lab("exited", { node, code: expected ? 0 : 1, signal: null, expected });
const effectsOf = (run: SystemRun) =>
  faultEffectsOf(faultsIn({ events: run.events, calls: [] }), run.events.at(-1)!.at + 100);

it("lets a fault last until the end of the run, with all that it has held", () => {
  const run = new SystemRun();
  run.isolate("A");
  run.idle(200);
  run.lab("pause", { node: "B" });
  expect(effectsOf(run)).toMatchObject([
    { fault: "partition A | B C", heldBytes: 8 * 50 },
    { fault: "pause B", ms: 100 },
  ]);
});

it("counts a node that a step has stopped and that stays down, but none that has ended by itself", () => {
  const run = new SystemRun();
  run.lab("stop", { node: "A" });
  exit(run, "A");
  exit(run, "B", false);
  run.lab("exited", { node: "C", code: null, signal: "SIGKILL", expected: false });
  expect(effectsOf(run).map(({ fault }) => fault)).toEqual(["A stopped"]);
});

it("says which answers were lost, and which of them may be those of reads", () => {
  const run = new SystemRun();
  run.lab("lose-answers", { id: 1 });
  for (const request of ["EVAL", "INCR", "INCR"])
    run.local("B", "answer-lost", { loss: 1, request, effect: request === "EVAL" ? "unknown" : "write" });
  expect(describeFaultEffect(effectsOf(run)[0]!)).toContain(
    "lost 3 responses (2 × INCR, 1 × EVAL that may or may not have written)",
  );
});

it("takes a lost refusal as no evidence", () => {
  const run = new SystemRun();
  run.lab("lose-answers", { id: 1, after: "EVALSHA" });
  run.local("B", "answer-lost", { loss: 1, request: "EVALSHA", effect: "refused" });
  expect(faultsIn({ events: run.events, calls: [] })).toMatchObject([{ impact: "idle" }]);
});

/** A calls B. Each call lasts 10 ms, and has sent a known write, or lost an answer with this effect. */
function played(loss: object, ...steps: [kind: string, what: "sent" | "unknown" | "none" | "write"][]) {
  const events: object[] = [
    { node: "lab", type: "lab", name: "lose-answers", at: 2, detail: { id: 1, ...loss } },
  ];
  const calls = steps.map(([kind, what], index) => {
    const at = 10 * index + 5;
    const lost = {
      node: "B",
      type: "local",
      name: "answer-lost",
      detail: { loss: 1, caller: "A", effect: what },
    };
    events.push({
      at,
      ...(what === "sent" ? { node: "A", peer: "B", type: "send", detail: { write: true } } : lost),
    });
    const times = { invoked: 2 * index, returned: 2 * index + 1, invokedAt: at - 4, returnedAt: at + 4 };
    return { ...times, call: { request: { kind: "call", request: { kind } } } };
  });
  const numbered = events.map((event, index) => ({ ...event, id: index + 1 }) as RecordedEvent);
  return { events: numbered, calls, span: { from: 0, to: 100 } };
}

it.each<[string, Parameters<typeof played>, string]>([
  ["missed the write of its operation", [{}, ["pay", "unknown"], ["pay", "sent"]], "idle"],
  ["took the next read with it", [{}, ["pay", "unknown"], ["pay", "none"], ["pay", "sent"]], "idle"],
  ["had no known write to hit", [{}, ["pay", "unknown"]], "moot"],
  ["met an operation without a known write", [{}, ["pay", "unknown"], ["book", "sent"]], "moot"],
  ["went on to a write", [{ times: 1 }, ["pay", "unknown"], ["pay", "write"]], "hit"],
  ["named it", [{ after: "pay" }, ["pay", "unknown"], ["pay", "sent"]], "hit"],
])("judges a loss that met a possible write, and %s", (_, run, impact) => {
  expect(faultsIn(played(...run))).toMatchObject([{ impact }]);
});

it("counts an operation as during the loss that has hit it, although it began before", () => {
  const record = played({ times: 1 }, ["pay", "write"], ["pay", "sent"]);
  const history = record.calls.map(
    ({ invoked }) =>
      ({ f: "pay", invoked, returned: Infinity, outcome: "unknown", input: null }) as Operation,
  );
  const { phases } = evidenceOf("register", history, { faults: placedFaults(record) });
  expect(phases.map(({ unknown }) => unknown)).toEqual([0, 1, 1]);
});
