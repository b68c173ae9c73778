import { describe, expect, it } from "vitest";
import { asKey, asNodeId } from "../../../../shared/ids.ts";
import { choose } from "../../../../shared/pictures/story/choose.ts";
import { storyOf } from "../../../../shared/pictures/story/story.ts";
import { faultLabel } from "../../../../shared/trace/faults/labels.ts";
import { standingFaults } from "../../../../shared/trace/faults/in-force.ts";
import { modelAt } from "../../../../shared/trace/state/model.ts";
import { SimulatedLab } from "../../simulation/lab.ts";
import { recorded } from "../events.ts";

const [a, b, c] = [asNodeId("A"), asNodeId("B"), asNodeId("C")];

/** A has a key, and is stopped while the others are dead. */
function failedLeave(): SimulatedLab {
  const lab = SimulatedLab.ready([a, b, c]);
  lab.put(a, "k", "v");
  lab.act({ name: "kill", value: b });
  lab.act({ name: "kill", value: c });
  lab.act({ name: "stop", value: a });
  return lab;
}

describe("a leave that fails", () => {
  it("is not a plain stop in the model, among the faults or in the story", () => {
    const { eventLog } = recorded(failedLeave().events);
    const { status, failure } = modelAt(eventLog, null).nodes.get(a)!;
    expect(status).toBe("leave failed");
    expect(failure).toMatch(
      /has not left the cluster: .* B, C did not confirm its leave. Keep its data folder/,
    );
    expect(standingFaults(eventLog, null).map(faultLabel)).toContain("A leave failed");
    const { faults } = storyOf(eventLog, choose(eventLog, { keys: [asKey("k")] }));
    expect(faults.map(({ text }) => text)).toEqual([
      "killed",
      "killed",
      "leave failed: data not transferred",
    ]);
  });

  it("is over when the node starts again", () => {
    const lab = failedLeave();
    lab.act({ name: "restart", value: { node: a, clock: "keep" } });
    lab.run(100);
    const { eventLog } = recorded(lab.events);
    expect(modelAt(eventLog, null).nodes.get(a)).toMatchObject({ status: "running", failure: null });
  });
});
