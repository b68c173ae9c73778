/** What the page keeps of its simulated clusters. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { SiteCluster } from "../../../../renderer/site/cluster/cluster.ts";
import { SiteLab } from "../../../../renderer/site/lab.ts";
import type { PieceStart } from "../../../../shared/trace/state/keyframes.ts";

const memory = { eventsMax: 8_000, eventsLeft: 6_000 };

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "Date"] });
  vi.stubGlobal("document", Object.assign(new EventTarget(), { hidden: false }));
  // Each look at the clock takes a moment, so that a beat in a hurry ends.
  let looks = 0;
  vi.spyOn(performance, "now").mockImplementation(() => Date.now() + (looks += 1) / 10);
});
afterEach(() => void vi.useRealTimers().restoreAllMocks().unstubAllGlobals());

function opened() {
  const lab = new SiteLab("1.0.0");
  lab.add(new SiteCluster(lab, () => true, memory));
  const notices: string[] = [];
  lab.on("notice", ({ text }) => notices.push(text));
  /** Starts a cluster, and runs a load on it until it has this many events. */
  async function record(events: number): Promise<string> {
    const starting = lab.call("cluster.new", { nodes: 3, preset: "lab" });
    const loading = lab.call("load.set", { running: true, opsPerSecond: 50 });
    do await vi.advanceTimersByTimeAsync(100);
    while (lab.recordings.live.last < events);
    await Promise.all([starting, loading]);
    return lab.recordings.live.id;
  }
  return { lab, notices, record };
}

it("forgets the oldest events of a long session, and a window can begin at the oldest that is left", async () => {
  const { lab, notices, record } = opened();
  const session = await record(20_000);
  const { live } = lab.recordings;
  expect(live.held).toBeLessThanOrEqual(memory.eventsMax);
  expect(notices).toEqual([expect.stringMatching(/keeps only the newest 6.000 events/)]);

  const { id, at } = live.event(live.last - memory.eventsLeft + 1)!;
  const { events, start } = await lab.call("events.piece", { session, at: at + 2_500 });
  expect(events[0]!.id).toBe((start as PieceStart).keyframe.from);
  expect((await lab.call("events.page", { session, after: id - 1, limit: 1 })).events).toMatchObject([
    { id },
  ]);
  const ofKey = await lab.call("events.ofKey", { session, key: "cart:ada", before: live.last });
  expect(new Set(ofKey.events.flatMap(({ key }) => key ?? []))).toEqual(new Set(["cart:ada"]));

  expect((await lab.call("events.piece", { session, at: 0 })).events).toEqual([]);
  await expect(lab.call("events.page", { session, after: 0, limit: 1 })).rejects.toThrow("is gone");
  await expect(lab.call("session.save", { name: "Long" })).rejects.toThrow("is gone");
});

it("keeps the recordings of the newest clusters, and those that somebody has kept", async () => {
  const { lab, record } = opened();
  await record(3_000);
  const kept = await lab.call("session.save", { name: "Mine" });
  const later = [await record(3_000), await record(3_000), await record(0)];
  const { sessions } = await lab.call("session.list", {});
  expect(sessions.map(({ id }) => id).toReversed()).toEqual([kept.id, ...later]);
});

it("rests while its tab is hidden", async () => {
  const { lab, record } = opened();
  await record(1_000);
  const show = async (isShown: boolean) => {
    Object.assign(document, { hidden: !isShown }).dispatchEvent(new Event("visibilitychange"));
    await vi.advanceTimersByTimeAsync(2_000);
    return lab.recordings.live.last;
  };
  const before = await show(false);
  expect(await show(false)).toBe(before);
  expect(await show(true)).toBeGreaterThan(before);
});
