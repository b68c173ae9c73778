/** Events as real nodes record them: they measure their commits, and nothing about a link at rest. */
import { describe, expect, it } from "vitest";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { leadOf } from "../../../../shared/explain/waits/client.ts";
import { hopOfMessage } from "../../../../shared/explain/waits/messages.ts";
import { requestTimeOf } from "../../../../shared/explain/waits/request-time.ts";
import type { Span } from "../../../../shared/explain/waits/spans.ts";
import { recorded, TraceBuilder } from "../../trace/events.ts";
import { playedSource } from "../causes/played.ts";

const describeSpans = (spans: readonly Span[]): string[] =>
  spans.map(({ kind, from, to, fault }) => [kind, to - from, fault?.name].join(" ").trim());

/** B has a disk that is slow by 200 ms. A sends it a message at 2,010 ms. B's steps flush for `flushMs`. */
function arrivalAfter(steps: readonly number[], flushMs: number, arrivesAt: number) {
  const trace = new TraceBuilder();
  for (const node of ["A", "B"]) trace.lab("node-added", { node, address: "127.0.0.1:1", timed: true });
  trace.lab("disk", { node: "B", slow: 200 });
  for (const at of steps) {
    trace.now = at;
    trace.send("B", "A", `at ${at}`, { detail: { waited: { left: flushMs, disk: flushMs } } });
  }
  trace.now = 2_010;
  trace.send("A", "B", "m");
  trace.now = arrivesAt;
  trace.receive("B", "m");
  const { eventLog } = recorded(trace.events.toSorted((a, b) => a.at - b.at));
  const send = eventLog.lane(trace.events.at(-2)!.node)[0]!;
  const wait = { node: "B", from: send.at, to: arrivesAt, admitted: eventLog.all.at(-1)! };
  return {
    ofMessage: describeSpans(hopOfMessage(eventLog, send, arrivesAt).spans),
    ofClient: describeSpans(leadOf(eventLog, wait)[0]!.spans),
  };
}

describe("an input that a node with a slow disk reads late", () => {
  it("has waited for every flush that blocked the node, although its own event has none", () => {
    const expected = ["disk 390 disk", "other 30", "disk 400 disk", "other 25"];
    expect(arrivalAfter([2_000, 2_430], 400, 2_855)).toEqual({ ofMessage: expected, ofClient: expected });
  });

  it("has not waited for flushes during which the node went on", () => {
    const steps = Array.from({ length: 8 }, (_, index) => 2_000 + 100 * index);
    const expected = ["other 790"];
    expect(arrivalAfter(steps, 200, 2_800)).toEqual({ ofMessage: expected, ofClient: expected });
  });
});

describe("a forwarded request that fails at once", () => {
  const nodes = ["A", "B", "C", "D", "E"];
  const source = {
    name: "forwarded",
    rarePaths: false,
    cluster: { nodes, n: 3, r: 3, replication: { sloppy: false } },
    steps: [
      { do: { kill: "E" } },
      {
        after: "10s",
        do: ["k", "l", "m", "n"].flatMap((key) => nodes.slice(0, 4).map((node) => ({ get: { node, key } }))),
      },
    ],
  };

  function labelsOf(timed: boolean): { labels: string[]; node: string; owner: string } {
    const asReal = (event: RecordedEvent) =>
      event.name === "node-added"
        ? { ...event, detail: { ...event.detail, address: "127.0.0.1:1", timed } }
        : event;
    const { eventLog, inquiry } = playedSource(source, 1, (events) => events.map(asReal));
    const refusal = eventLog.all.find(
      ({ name, type, detail }) => name === "FORWARD_REPLY" && type === "send" && detail?.["error"],
    )!;
    const { parts } = requestTimeOf(inquiry, refusal)!.attempts[0]!;
    return { labels: parts.map(({ label }) => label), node: refusal.peer!, owner: refusal.node };
  }

  it("shows its forward and the reply", () => {
    const { labels, node, owner } = labelsOf(true);
    expect(labels).toEqual(expect.arrayContaining([`link ${node} to ${owner}`, `link ${owner} to ${node}`]));
  });

  it("shows no link if the nodes did not record when their messages left", () => {
    expect(labelsOf(false).labels).toEqual(["other"]);
  });
});
