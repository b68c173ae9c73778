import { expect, it } from "vitest";
import { Keyframes } from "../../../../shared/trace/state/keyframes.ts";
import { TraceBuilder } from "../events.ts";

it.each([0, 5_000, 20_000])("keeps recent keyframes while a node's events arrive %i ms late", (lagMs) => {
  const [keyframes, trace] = [new Keyframes({ interval: 20 }), new TraceBuilder()];
  const endMs = 600_000;
  for (let now = 30_000; now < endMs; now += 100) {
    trace.now = now;
    const own = trace.lab("note", { text: "at once" });
    trace.now = now - lagMs;
    keyframes.take([own, trace.local("A", "event")]);
  }
  // A window can forget its older events only from a keyframe on.
  for (const at of [endMs / 2, endMs - 60_000])
    expect(keyframes.around(at).start?.keyframe.after.at).toBeGreaterThan(at - 120_000);
});
