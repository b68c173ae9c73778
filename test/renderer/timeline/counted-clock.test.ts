import { expect, it } from "vitest";
import { countedClock } from "../../../renderer/timeline/counted-clock.ts";
import { Tracks } from "../../../renderer/timeline/lanes/tracks.ts";
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import { Causality } from "../../../shared/trace/causality.ts";
import { carriesDataIn } from "../../../shared/trace/data-messages.ts";
import { History } from "../../../shared/trace/history.ts";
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
  const history = new History();
  history.append(trace.events);
  return { history, first, last };
}

it("counts steps that are drawn, over the messages that count, from a moment on", () => {
  const { history, first, last } = story();
  const all = new Causality(history);
  const tracks = new Tracks(history, all);
  tracks.sync({ membership: false }, 1);
  const clock = (cones: Causality, clocksFrom: number): VectorClock | null =>
    countedClock(last, { history, cones, tracks, clocksFrom });
  expect(clock(all, history.first)).toEqual({ A: 1, B: 2, C: 2 });
  expect(clock(new Causality(history, carriesDataIn(history)), history.first)).toEqual({ B: 2, C: 2 });
  expect(clock(all, first.at + 0.001)).toEqual({ B: 1, C: 2 });
});

it("without gossip as a cause, what only gossip ties together is concurrent", () => {
  const { history, last } = story();
  const a = history.all[0]!.id;
  expect(new Causality(history).relation(a, last.id)).toBe("before");
  expect(new Causality(history, carriesDataIn(history)).relation(a, last.id)).toBe("concurrent");
});
