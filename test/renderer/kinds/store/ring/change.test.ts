import { describe, expect, it, onTestFinished } from "vitest";
import { labStore } from "../../../../../renderer/base/store.ts";
import type { LabState } from "../../../../../shared/contract/contract.ts";
import { DrivenLab } from "../../../../shared/simulation/lab/driven-lab.ts";
import { changeAt, nextName } from "../../../../../renderer/kinds/store/ring/change.ts";
import { changesUntil } from "../../../../../shared/kinds/store/trace/ring/changes.ts";
import { type Detail, labLane } from "../../../../../shared/events/event.ts";
import { modelAt } from "../../../../../shared/trace/state/model.ts";
import { recorded, TraceBuilder } from "../../../../shared/trace/events.ts";

describe("the join or leave that the ring shows", () => {
  const trace = new TraceBuilder();
  const happen = (node: string, name: string, detail: Detail) => {
    trace.local(node, name, { op: node === labLane ? "lab" : "internal", detail });
    return trace.events.at(-1)!.at;
  };
  happen(labLane, "cluster", { nodes: ["node-1", "node-2"], n: 1, virtualNodes: 150 });
  happen(labLane, "node-added", { node: "node-1" });
  const founded = happen(labLane, "node-added", { node: "node-2" });
  const added = happen(labLane, "node-added", { node: "node-3" });
  happen("node-3", "start", {});
  const move = (kind: string, phase: string, isOnRing: boolean) =>
    happen("node-3", "move", { about: "node-3", kind, phase, isOnRing });
  const receiving = move("join", "receiving", false);
  const done = move("join", "done", true);
  const leaving = move("leave", "receiving", true);
  const removed = happen(labLane, "node-removed", { node: "node-3" });
  const { eventLog } = recorded(trace.events);
  const shown = (at: number, recentMs: number) => {
    const model = modelAt(eventLog, at);
    return changeAt(changesUntil(eventLog, model), model, recentMs) ?? null;
  };

  it("is the newest one before the cursor, and never the start of the cluster", () => {
    expect(shown(founded, 60_000)).toBeNull();
    expect(shown(added, 60_000)).toMatchObject({ kind: "join", node: "node-3" });
    expect(shown(leaving, 60_000)).toMatchObject({ kind: "leave", node: "node-3" });
    expect(shown(removed, 60_000)).toMatchObject({ kind: "leave", node: "node-3" });
  });

  it("stays beyond its time only while keys are on their way", () => {
    expect(shown(receiving, 0)).toMatchObject({ kind: "join", node: "node-3" });
    expect(shown(done, 0)).toBeNull();
  });

  it("is previewed with a number that no removed node had", () => {
    expect(nextName(modelAt(eventLog, null))).toBe("node-4");
  });

  it("is previewed with the lab's next name, which also skips the nodes of earlier recordings", async () => {
    const lab = new DrivenLab();
    await lab.call("cluster.new", { nodes: 3, preset: "lab" });
    await lab.call("node.remove", await lab.call("node.add", {}));
    onTestFinished(() => labStore.setState({ lab: null }));
    labStore.setState({ lab: lab.state() as LabState });
    const name = nextName(modelAt(eventLog, founded));
    expect([name, await lab.call("node.add", {})]).toEqual(["node-5", { node: "node-5" }]);
  });
});
