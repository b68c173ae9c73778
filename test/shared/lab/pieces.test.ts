import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { type Paged, pieceAround } from "../../../shared/lab/pieces.ts";
import { Keyframes } from "../../../shared/trace/state/keyframes.ts";
import { Traffic } from "../../bench/long-session.ts";

it("serves a moment with its state when the keyframe before it is further away than a piece is long", () => {
  const all = new Traffic(0, 1_000).next(60_000).map((event, index) => ({ ...event, id: index + 1 }));
  const session: Paged = { last: all.length, page: (after, limit) => all.slice(after, after + limit) };
  const sparse = new Keyframes({ interval: 25_000 });
  for (let from = 0; from < all.length; from += 1_000) sparse.take(session.page(from, 1_000));
  for (const at of [23_000, 50_000]) {
    expect(at - (sparse.around(at).start?.keyframe.after.at ?? 0)).toBeGreaterThan(20_000);
    const { events, start } = pieceAround(session, sparse, at);
    const whole = new Keyframes();
    whole.take(all.filter((event: RecordedEvent) => event.at <= at));
    expect(start).toEqual(whole.newest().start);
    expect(events).toEqual(session.page(start!.keyframe.from - 1, events.length));
    expect(events.length).toBeLessThan(5_000);
    expect(events.at(-1)!.at).toBeGreaterThan(at);
  }
});
