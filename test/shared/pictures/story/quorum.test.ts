import { expect, it } from "vitest";
import { quorumLabel } from "../../../../shared/pictures/story/quorum.ts";
import { recorded, TraceBuilder } from "../../trace/events.ts";

it.each([
  [{}, "2 of 2 copies"],
  [{ n: 2 }, "2 copies, asked with N 2"],
])("a write with the options %j has %s", (options, words) => {
  const trace = new TraceBuilder();
  trace.local("A", "request", { op: "put", detail: { replicas: ["A", "B"], options } });
  trace.local("A", "reply", { op: "put", detail: { ok: true, answered: ["A", "B"] } });
  const [request, reply] = recorded(trace.events).eventLog.all;
  expect(quorumLabel(request!, reply!)).toBe(words);
});
