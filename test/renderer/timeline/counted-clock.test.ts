import { expect, it } from "vitest";
import { countedClock } from "../../../renderer/timeline/counted-clock.ts";
import { Tracks } from "../../../renderer/timeline/lanes/tracks.ts";
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
import { carriesDataIn } from "../../../shared/trace/order/data-messages.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { TraceBuilder } from "../../shared/trace/events.ts";

/** Gossip from A to B, then a write from B to C; each node did something before. */
function story() {
  const trace = new TraceBuilder();
  const put = { op: "put" } as const;
  const gossip = { op: "membership" } as const;
  trace.local("A", "stored", put);
  trace.send("A", "B", "gossip", gossip);
  const first = trace.local("B", "stored", put);
  trace.receive("B", "gossip", gossip);
  trace.send("B", "C", "write", put);
  trace.local("C", "stored", put);
  const last = trace.receive("C", "write", put);
  const eventLog = new EventLog();
  eventLog.append(trace.events);
  return { eventLog, first, last };
}

it("counts steps that are drawn, over the messages that count, from a moment on", () => {
  const { eventLog, first, last } = story();
  const all = new Causality(eventLog);
  const tracks = new Tracks(eventLog, all);
  tracks.sync({ membership: false }, 1);
  const clock = (cones: Causality, clocksFrom: number): VectorClock | null =>
    countedClock(last, { eventLog, cones, tracks, clocksFrom });
  expect(clock(all, eventLog.first)).toEqual({ A: 1, B: 2, C: 2 });
  expect(clock(new Causality(eventLog, carriesDataIn(eventLog)), eventLog.first)).toEqual({ B: 2, C: 2 });
  expect(clock(all, first.at + 0.001)).toEqual({ B: 1, C: 2 });
});

it("without gossip as a cause, what only gossip ties together is concurrent", () => {
  const { eventLog, last } = story();
  const a = eventLog.all[0]!.id;
  expect(new Causality(eventLog).relation(a, last.id)).toBe("before");
  expect(new Causality(eventLog, carriesDataIn(eventLog)).relation(a, last.id)).toBe("concurrent");
});
