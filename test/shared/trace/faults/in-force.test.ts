import { expect, it } from "vitest";
import { asNodeId } from "../../../../shared/ids.ts";
import { faultsAt } from "../../../../shared/trace/faults/in-force.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { SimulatedLab } from "../../simulation/lab.ts";
import { recorded, TraceBuilder } from "../events.ts";

it("names each fault from its beginning to its end", () => {
  const lab = SimulatedLab.ready(["A", "B", "C"], { seed: 1 });
  const [a, b, c] = [asNodeId("A"), asNodeId("B"), asNodeId("C")];
  const marks: number[] = [];
  const mark = () => {
    lab.run(300);
    marks.push(lab.events.length);
  };
  mark();
  lab.act({ name: "partition", value: { groups: [[a], [b, c]] } });
  lab.act({ name: "link", value: { from: b, to: c, loss: 0.25 } });
  lab.act({ name: "kill", value: c });
  lab.act({ name: "rule", value: { do: "drop", message: "REPLICATE", to: b } });
  lab.act({ name: "clock", value: { node: a, offset: -2_000, drift: 0 } });
  mark();
  lab.act({ name: "heal", value: "cuts" });
  lab.act({ name: "restart", value: { node: c, clock: "keep" } });
  lab.act({ name: "clock", value: { node: a, offset: 0, drift: 0 } });
  mark();
  lab.act({ name: "heal", value: "all" });
  mark();
  const { eventLog } = recorded(lab.events);
  const [link, rule] = ["link B to C: loss 25 %", "rule: drop every REPLICATE to B"];
  expect(marks.map((id) => faultsAt(eventLog, eventLog.event(id)!))).toEqual([
    [],
    ["partition A | B, C", link, "C killed", rule, "clock of A: 2 s behind"],
    [link, rule],
    [],
  ]);
});

it.each([
  ["ends with its process in the lab", false, []],
  ["outlasts its process in a scenario", true, ["disk of A: slow by 30 ms"]],
])("a slow disk %s", (_, isScenario, after) => {
  const trace = new TraceBuilder();
  const eventLog = new EventLog();
  const now = () => {
    eventLog.append(trace.events);
    return faultsAt(eventLog, trace.events.at(-1)!);
  };
  if (isScenario) trace.lab("step", { number: 1 });
  trace.lab("disk", { node: "A", slow: 30, full: true });
  expect(now()).toEqual(["disk of A: slow by 30 ms, full"]);
  trace.lab("disk", { node: "A", heal: true, only: { full: true } });
  trace.lab("kill", { node: "A" });
  trace.restart("A", "keep");
  expect(now()).toEqual(after);
});

it("counts a node as down only until the gap in which it came back, as the timeline does", () => {
  const trace = new TraceBuilder();
  const stop = trace.lab("disconnected", { node: "A", ended: true });
  trace.now += 100;
  trace.lab("connected", { node: "A" });
  trace.lab("gap", { node: "A", from: stop.at + 50, to: trace.now });
  const eventLog = EventLog.of(trace.events);
  expect([40, 60].map((ms) => faultsAt(eventLog, { at: stop.at + ms, id: 0 }))).toEqual([["A stopped"], []]);
});
