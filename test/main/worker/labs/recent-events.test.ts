import { expect, it } from "vitest";
import { RecentEvents } from "../../../../main/worker/labs/recent-events.ts";
import type { TraceEvent } from "../../../../shared/events/event.ts";

const events = (first: number, last: number, bytes = 10) =>
  Array.from(
    { length: last - first + 1 },
    (_, at) => ({ seq: first + at, name: "x".repeat(bytes) }) as TraceEvent,
  );

function seqsAfter(recent: RecentEvents, seq: number): number[] {
  const batch = recent.after(seq);
  if (batch === null) return [];
  const read = JSON.parse(batch.bytes.toString()) as { events: TraceEvent[] };
  return [...read.events.map((event) => event.seq), ...seqsAfter(recent, batch.last)];
}

it("goes on from any seq, also within a batch, and ignores what came before it began", () => {
  const recent = new RecentEvents(2, 10_000);
  for (const [first, last] of [
    [1, 1],
    [2, 5],
    [6, 8],
  ] as const)
    recent.add(events(first, last));
  expect(recent.reaches(1)).toBe(false);
  for (let seq = 2; seq <= 8; seq++)
    expect(seqsAfter(recent, seq)).toEqual([3, 4, 5, 6, 7, 8].slice(seq - 2));
});

it("keeps the newest events within its bytes", () => {
  const recent = new RecentEvents(0, 5_000);
  for (let seq = 1; seq <= 100; seq++) {
    recent.add(events(seq, seq, 750));
    expect(recent.bytes).toBeLessThanOrEqual(5_000);
  }
  expect([recent.reaches(94), recent.reaches(95)]).toEqual([false, true]);
  expect(seqsAfter(recent, 95)).toEqual([96, 97, 98, 99, 100]);
});

it("splits a large turn, and drops an event that is larger than everything", () => {
  const recent = new RecentEvents(0, 2_000_000);
  recent.add(events(1, 10, 100_000));
  expect(recent.after(0)!.last).toBe(2);
  recent.add([...events(11, 11, 3_000_000), ...events(12, 12)]);
  expect([recent.reaches(10), recent.reaches(11)]).toEqual([false, true]);
  expect(seqsAfter(recent, 11)).toEqual([12]);
});
