/** The events of a simulated lab are withheld from some moment on. The present must be as if they had arrived. */
import { expect, it, onTestFinished } from "vitest";
import { faultsIn, modelIn, unrecordedHalts } from "../../../renderer/base/present.ts";
import { labStore, type LabStore } from "../../../renderer/base/store.ts";
import type { CommandName } from "../../../shared/contract/contract.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { standingFaults } from "../../../shared/trace/faults/in-force.ts";
import { faultLabel } from "../../../shared/trace/faults/labels.ts";
import { modelAt, type SessionModel } from "../../../shared/trace/state/model.ts";
import { eventually } from "../../main/lab/running-lab.ts";
import { RunningSimulatedLab } from "../../main/lab/simulated-lab.ts";

const steps: readonly (readonly [CommandName, object])[] = [
  ["node.kill", { node: "node-2" }],
  ["node.pause", { node: "node-3" }],
  ["partition.make", { kind: "isolate", node: "node-1" }],
  ["links.set", { links: [{ from: "node-4", to: "node-3" }], settings: { loss: 0.5 } }],
  ["load.set", { running: true, opsPerSecond: 3 }],
  ["disk.fault", { node: "node-1", fault: { kind: "slow", ms: 20 } }],
  ["node.clock", { node: "node-4", offset: 5_000 }],
  ["node.resume", { node: "node-3" }],
  ["disk.fault", { node: "node-3", fault: { kind: "slow", ms: 30 } }],
  ["node.kill", { node: "node-3" }],
  ["node.restart", { node: "node-3" }],
  ["partition.make", { kind: "isolate", node: "node-4" }],
  ["node.restart", { node: "node-2" }],
  ["load.set", { running: false }],
  ["faults.end", {}],
  ["node.add", {}],
  ["node.remove", { node: "node-1" }],
];

const situation = ({ nodes, partition, load }: SessionModel) => ({
  nodes: [...nodes.values()].flatMap(({ node, status }) => (status === "removed" ? [] : `${node} ${status}`)),
  cut: partition?.cut,
  load: load?.running === true && load.opsPerSecond,
});

it("has the processes, faults and load of the lab's state, however many events are missing", async () => {
  const running = await RunningSimulatedLab.of(4);
  onTestFinished(() => running.close());
  const logs = [EventLog.of(await running.recorded())];
  for (const [command, params] of steps) {
    await running.call(command, params);
    const lab = await running.call("lab.state", {});
    const stateWith = (eventLog: EventLog): LabStore => ({
      ...labStore.getInitialState(),
      lab,
      eventLog,
      session: lab.session.id,
    });
    // Once the events have arrived, nothing is added to them.
    let whole = logs[0]!;
    await eventually(async () => {
      whole = EventLog.of(await running.recorded());
      expect(modelIn(stateWith(whole), null) === modelAt(whole, null), command).toBe(true);
      expect(faultsIn(stateWith(whole), null), command).toBe(standingFaults(whole, null));
    });
    for (const eventLog of logs) {
      const state = stateWith(eventLog);
      expect(situation(modelIn(state, null)), command).toEqual(situation(modelAt(whole, null)));
      expect(faultsIn(state, null).map(faultLabel), command).toEqual(
        standingFaults(whole, null).map(faultLabel),
      );
      expect(faultsIn(state, null)).toBe(faultsIn(state, null));
      // The past is that of the events.
      expect(modelIn(state, eventLog.last)).toBe(modelAt(eventLog, eventLog.last));
    }
    if (logs.length === 1) {
      expect(unrecordedHalts(stateWith(logs[0]!))).toEqual(new Map([["node-2", "killed"]]));
      expect([...modelIn(stateWith(logs[0]!), null).beliefs.keys()]).not.toContain("node-2");
    }
    logs.push(whole);
  }
});
