import { expect, it } from "vitest";
import { quorumLabel } from "../../../../shared/pictures/story/quorum.ts";
import { recorded, TraceBuilder } from "../../trace/events.ts";

it.each([
  ["put", {}, "2 of 2 acknowledged"],
  ["put", { n: 2 }, "2 acknowledged; the request set N = 2"],
  ["get", {}, "2 of 2 responded"],
  ["get", { n: 2 }, "2 responded; the request set N = 2"],
] as const)("a %s with the options %j has %s", (op, options, words) => {
  const trace = new TraceBuilder();
  trace.local("A", "request", { op, detail: { replicas: ["A", "B"], options } });
  trace.local("A", "reply", { op, detail: { ok: true, answered: ["A", "B"] } });
  const [request, reply] = recorded(trace.events).eventLog.all;
  expect(quorumLabel(request!, reply!)).toBe(words);
});
