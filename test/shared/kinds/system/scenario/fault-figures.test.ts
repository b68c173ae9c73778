import { expect, it } from "vitest";
import {
  describeFaultEffect,
  faultEffectsOf,
} from "../../../../../shared/kinds/system/scenario/fault-figures.ts";
import { faultsIn } from "../../../../../shared/trace/fault-cases.ts";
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
    "lost 3 answers (2 × INCR, 1 × EVAL that may have only read)",
  );
});

it("takes a lost refusal as no evidence", () => {
  const run = new SystemRun();
  run.lab("lose-answers", { id: 1, after: "EVALSHA" });
  run.local("B", "answer-lost", { loss: 1, request: "EVALSHA", effect: "refused" });
  expect(faultsIn({ events: run.events, calls: [] })).toMatchObject([{ impact: "idle" }]);
});
