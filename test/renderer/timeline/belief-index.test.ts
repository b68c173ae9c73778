import { expect, it } from "vitest";
import { BeliefIndex } from "../../../renderer/timeline/belief-index.ts";
import { asNodeId } from "../../../shared/ids.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { TraceBuilder } from "../../shared/trace/events.ts";

const [a, b] = [asNodeId("A"), asNodeId("B")];
const believes = (status: string) => ({
  op: "membership" as const,
  detail: { about: "B", status, previous: null, incarnation: 1, address: "localhost:1" },
});

it("a belief ends with the process that had it, also where its last words are told after its end", () => {
  const trace = new TraceBuilder();
  trace.local("A", "member", believes("alive"));
  const last = trace.local("A", "member", believes("dead"));
  const kill = trace.lab("kill", { node: "A", pid: 1 });
  const eventLog = new EventLog();
  const index = new BeliefIndex(eventLog);
  const told = [trace.events[0]!, kill, last].map((event, place) => ({ ...event, id: place + 1 }));
  for (const event of told) {
    eventLog.append([event]);
    index.of(b, a);
  }
  expect(index.of(b, a).map(({ status }) => status)).toEqual(["alive", "dead", null]);
  trace.restart("A", "keep");
  const again = trace.local("A", "member", believes("alive"));
  eventLog.append([{ ...again, id: 9 }]);
  expect(index.of(b, a).map(({ status }) => status)).toEqual(["alive", "dead", null, "alive"]);
});
