import { expect, it } from "vitest";
import { Keyframes } from "../../../../shared/trace/state/keyframes.ts";
import { memorySpill } from "../../../../shared/trace/state/spill.ts";
import { Traffic } from "../../../bench/long-session.ts";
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

const sum = (sizes: number[]): number => sizes.reduce((a, b) => a + b);

/** Requests at the highest load. Returns the length of each kept keyframe as a window gets it. */
function sizesOf(keyframes: Keyframes): number[] {
  const all = new Traffic(0, 4_000).next(60_000).map((event, index) => ({ ...event, id: index + 1 }));
  for (let from = 0; from < all.length; from += 1_000) keyframes.take(all.slice(from, from + 1_000));
  return [...keyframes.all()].map(({ keyframe }) => JSON.stringify(keyframe).length);
}

it("limits the total size of the keyframes, and their number", () => {
  const all = sizesOf(new Keyframes());
  expect(all.length, "one for each 5,000 events, although 8,000 are settled at once").toBeGreaterThan(8);
  const charsMax = sum(all) / 3;
  expect(sum(sizesOf(new Keyframes({ spill: memorySpill(charsMax) })))).toBeLessThan(charsMax);
  expect(sizesOf(new Keyframes({ keptMax: 4 })).length).toBeOneOf([2, 3, 4]);
});

it("has a present that fits into a window, however many events are not certain yet", () => {
  const keyframes = new Keyframes({ delayMs: 60_000 });
  const all = new Traffic(0, 4_000).next(50_000).map((event, index) => ({ ...event, id: index + 1 }));
  keyframes.take(all);
  const { start, events } = keyframes.newest();
  expect(events.length).toBeLessThan(41_000);
  expect([events[0]!.id, events.at(-1)!.id]).toEqual([start.keyframe.from, all.length]);
});
