import { expect, it } from "vitest";
import { roleSentence, situationOf } from "../../../../renderer/kinds/system/situation.ts";
import { SystemRun } from "../../../shared/pictures/story/system-run.ts";

function said({ eventLog }: SystemRun): (string | null)[] {
  const { headline, sentences } = situationOf(eventLog, eventLog.last);
  return [headline, ...sentences];
}

it("tells a failover from the cut to the heal", () => {
  const run = new SystemRun();
  run.idle(2_000);
  expect(said(run)).toEqual(["A is the leader", "A has been leader for 2 s."]);

  run.isolate("A");
  run.call("A", "put", "1", { ok: false, error: "timeout" });
  run.call("C", "put", "2", { ok: false, error: "timeout" });
  run.idle(3_000);
  run.role("B", "leader");
  expect(said(run)[0]).toBe("A and B both say they are leader");

  run.role("A", "no leader");
  run.call("B", "put", "3");
  run.idle(1_000);
  expect(said(run)).toEqual([
    "B is the new leader",
    "4 s ago, the leader A was cut off from B and C.",
    "B became leader 3 s later.",
    "The last write succeeded at B, and failed at A.",
  ]);
  expect(roleSentence(run.eventLog, "A", run.eventLog.last)).toBe("Its role has been “no leader” for 1 s.");

  run.heal();
  run.role("B", null);
  expect(said(run)).toEqual(["No running node is leader", "1 s ago, the network was healed."]);
});

it("does not call a node cut off when only one direction is", () => {
  const run = new SystemRun();
  run.block("A", "B");
  expect(said(run)[1]).toBe("1 s ago, the link from A to B was blocked.");
});

it("does not count a paused leader", () => {
  const run = new SystemRun();
  run.lab("pause", { node: "A" });
  run.idle(2_000);
  run.role("B", "leader");
  expect(said(run).slice(0, 2)).toEqual(["B is the new leader", "2 s ago, the leader A was paused."]);
});
