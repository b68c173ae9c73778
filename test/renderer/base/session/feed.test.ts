import { describe, expect, it } from "vitest";
import { Feed } from "../../../../renderer/base/session/feed.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { eventOf } from "../../fake-lab.ts";

const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, index) => eventOf(from + index));

/** Lets everything that is ready run. */
async function turn(): Promise<void> {
  for (let round = 0; round < 10; round++) await Promise.resolve();
}

/** A feed whose answers wait until the test lets them through. */
function setUp({
  isLive,
  pageSize = 3,
  max = Infinity,
}: {
  isLive: boolean;
  pageSize?: number;
  max?: number;
}) {
  let stored: RecordedEvent[] = [];
  const gates: PromiseWithResolvers<void>[] = [];
  const shown: number[] = [];
  const log: string[] = [];
  const opened = () => {
    const gate = Promise.withResolvers<void>();
    gates.push(gate);
    return gate.promise;
  };
  const last = () => stored.at(-1)?.id ?? 0;
  const feed = new Feed(
    {
      async page(after) {
        await opened();
        return { events: stored.filter(({ id }) => id > after).slice(0, pageSize), last: last() };
      },
      async piece(before = Infinity) {
        await opened();
        return { events: stored.filter(({ id }) => id < before).slice(-pageSize), last: last(), start: null };
      },
      around: () => Promise.reject(new Error("not for this feed")),
    },
    {
      begin() {
        shown.length = 0;
        log.push("begin");
      },
      skip() {
        shown.length = 0;
        log.push("skip");
      },
      hasRoomFor: (events) => shown.length + events <= max,
      append(events) {
        const ids = events.map(({ id }) => id);
        if (ids.at(-1)! < (shown[0] ?? 0)) shown.unshift(...ids);
        else shown.push(...ids);
      },
      progress: (progress) => log.push(progress === null ? "done" : `${progress.loaded}/${progress.last}`),
      failed: (error) => log.push(`failed: ${String(error)}`),
      rested: async () => undefined,
    },
    isLive,
  );
  return {
    feed,
    shown,
    log,
    store: (events: RecordedEvent[]) => (stored = events),
    answer: async () => {
      await turn();
      gates.shift()?.resolve();
      await turn();
    },
    refuse: async () => {
      await turn();
      gates.shift()?.reject(new Error("no answer"));
      await turn();
    },
  };
}

describe("the feed of a recorded session", () => {
  it("reads it from its beginning, page by page", async () => {
    const { feed, store, shown, log, answer } = setUp({ isLive: false });
    store(range(1, 7));
    void feed.read();
    for (let page = 0; page < 3; page++) await answer();
    expect(shown).toEqual([1, 2, 3, 4, 5, 6, 7]);
    expect(log).toEqual(["begin", "3/7", "6/7", "done"]);
    expect(feed.isBehind).toBe(false);
  });
});

describe("the feed of the live session", () => {
  it("begins with the present and reads the past behind it, while the present goes on", async () => {
    const { feed, store, shown, log, answer } = setUp({ isLive: true });
    store(range(1, 8));
    void feed.read();
    feed.pushed(range(8, 9));
    expect(shown).toEqual([]);
    await answer();
    expect(shown).toEqual([6, 7, 8, 9]);
    expect(feed.isBehind).toBe(false);
    feed.pushed(range(10, 10));
    await answer();
    expect(shown).toEqual([3, 4, 5, 6, 7, 8, 9, 10]);
    await answer();
    expect(shown).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    expect(log).toEqual(["begin", "4/9", "8/10", "done"]);
  });

  it("drops what is pushed twice", async () => {
    const { feed, store, shown, answer } = setUp({ isLive: true, pageSize: 10 });
    store(range(1, 4));
    void feed.read();
    await answer();
    feed.pushed(range(3, 6));
    feed.pushed(range(6, 8));
    expect(shown).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  });

  it("goes on at both ends after a lost connection, without a gap", async () => {
    const { feed, store, shown, answer } = setUp({ isLive: true });
    store(range(1, 5));
    void feed.read();
    await answer();
    feed.disconnected();
    store(range(1, 7));
    feed.pushed(range(8, 8));
    expect(shown).toEqual([3, 4, 5]);
    void feed.read();
    await answer();
    await answer();
    expect(shown).toEqual([3, 4, 5, 6, 7, 8]);
    await answer();
    expect(shown).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  });

  it("shows the present first, too, when it has missed much", async () => {
    const { feed, store, shown, log, answer } = setUp({ isLive: true });
    store(range(1, 3));
    void feed.read();
    await answer();
    feed.disconnected();
    store([...range(1, 3), ...range(40_000, 40_004)]);
    void feed.read();
    await answer();
    await answer();
    expect(shown).toEqual([40_002, 40_003, 40_004]);
    expect(log.slice(0, 3)).toEqual(["begin", "done", "skip"]);
  });

  it("reads a short gap in what the lab sends", async () => {
    const { feed, store, shown, log, answer } = setUp({ isLive: true, pageSize: 2 });
    store(range(1, 2));
    void feed.read();
    await answer();
    store(range(1, 6));
    feed.pushed(range(6, 6));
    expect(shown).toEqual([1, 2]);
    await answer();
    await answer();
    expect(shown).toEqual([1, 2, 3, 4, 5, 6]);
    expect(log).not.toContain("skip");
  });

  it("skips a long gap, and reads no past, not even after a lost connection", async () => {
    const { feed, store, shown, answer } = setUp({ isLive: true, pageSize: 2 });
    store(range(1, 2));
    void feed.read();
    await answer();
    store(range(1, 9_000));
    feed.pushed(range(8_990, 8_991));
    feed.pushed(range(9_000, 9_001));
    await answer();
    expect(shown).toEqual([8_999, 9_000, 9_001]);
    feed.disconnected();
    void feed.read();
    for (let round = 0; round < 3; round++) await answer();
    expect([shown, feed.isBehind]).toEqual([[8_999, 9_000, 9_001], false]);
  });

  it("takes nothing into a full memory while the lab does not answer, and then skips", async () => {
    const { feed, store, shown, answer, refuse } = setUp({ isLive: true, pageSize: 2, max: 4 });
    store(range(1, 2));
    void feed.read();
    await answer();
    store(range(1, 20));
    for (let id = 3; id <= 20; id++) feed.pushed(range(id, id));
    await refuse();
    expect(shown).toEqual([1, 2, 3, 4]);
    void feed.read();
    await answer();
    expect(shown).toEqual([19, 20]);
  });

  it("says what went wrong, and reads what is missing when it is asked again", async () => {
    const { feed, store, shown, log, answer, refuse } = setUp({ isLive: true });
    store(range(1, 5));
    void feed.read();
    await refuse();
    expect(log).toEqual(["failed: Error: no answer"]);
    void feed.read();
    await answer();
    await refuse();
    expect(shown).toEqual([3, 4, 5]);
    void feed.read();
    await answer();
    await answer();
    expect(shown).toEqual([1, 2, 3, 4, 5]);
  });
});
