import { expect, it } from "vitest";
import { asNodeId } from "../../../../shared/ids.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../shared/trace/state/model.ts";
import { TraceBuilder } from "../events.ts";
import { readerFor } from "../../../../shared/kinds/readers.ts";

const a = asNodeId("A");

it("a lane has the roles of its node", () => {
  const trace = new TraceBuilder();
  for (const role of ["candidate", "leader", "follower"])
    trace.local("A", "raft-role", { op: "consensus", detail: { group: 0, role, term: 2 } });
  const [first, second, third] = trace.events.map(({ at }) => at);
  expect(readerFor(null).roles(EventLog.of(trace.events), a)).toEqual([
    { text: "candidate", isLeader: false, from: first, to: second },
    { text: "leader, term 2", isLeader: true, from: second, to: third },
  ]);
});

it("cuts come in the order of their epochs, and pass before the message that caused them", () => {
  const trace = new TraceBuilder();
  trace.local("A", "snapshot-cut", { detail: { epoch: 2, from: "B" } });
  trace.local("A", "snapshot-cut", { detail: { epoch: 1, from: null } });
  const cuts = readerFor(null).cuts(EventLog.of(trace.events));
  expect(cuts.map((cut) => [cut.text, cut.precedesMessage(cut.events.get(a)!)])).toEqual([
    ["snapshot 1", false],
    ["snapshot 2", true],
  ]);
});

it("nodes of any kind have beliefs, which end with their process", () => {
  const trace = new TraceBuilder();
  trace.lab("cluster", { kind: "gossip", features: ["membership"], nodes: ["A", "B"] });
  trace.local("A", "member", { op: "membership", detail: { about: "B", status: "suspect", incarnation: 1 } });
  const beliefs = () => modelAt(EventLog.of(trace.events), null).beliefs.get(a);
  expect(beliefs()?.get(asNodeId("B"))).toMatchObject({ status: "suspect", incarnation: 1 });
  trace.lab("kill", { node: "A", pid: 3 });
  expect(beliefs()).toBeUndefined();
});
