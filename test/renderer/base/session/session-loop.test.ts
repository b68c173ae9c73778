import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { PageMemory } from "../../../../renderer/base/session/feed.ts";
import { type SessionLoop, startSessionLoop } from "../../../../renderer/base/session/session-loop.ts";
import { comesFromLab, currentOutline } from "../../../../renderer/base/session/use-outline.ts";
import type { Files } from "../../../../renderer/base/host/files.ts";
import { labStore } from "../../../../renderer/base/store.ts";
import { useToasts } from "../../../../renderer/base/toasts.ts";
import { useReplay } from "../../../../renderer/session/replay.ts";
import { addedSlideCommands } from "../../../../renderer/slides/added/commands.ts";
import { LabError } from "../../../../shared/contract/errors.ts";
import { labLane, type RecordedEvent } from "../../../../shared/events/event.ts";
import { asKey, asRequestId } from "../../../../shared/ids.ts";
import { createFakeLab, eventOf, sessionOf } from "../../fake-lab.ts";

const files: Files = {
  save: async () => null,
  exportSession: async () => null,
  importSession: async () => null,
};
const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, index) => eventOf(from + index));
const probe = (id: number) => eventOf(id, { op: "membership", type: "send", name: "PING" });
const first = labStore.getInitialState();
const idsShown = () => labStore.getState().eventLog.all.map((event) => event.id);
const spanShown = () => [idsShown()[0], idsShown().at(-1)];

const reads = ({ calls }: ReturnType<typeof createFakeLab>) =>
  calls.filter(({ name }) => name === "events.page" || name === "events.piece");

const loops: SessionLoop[] = [];

async function start(recorded = 3, memory?: PageMemory) {
  const fake = createFakeLab(3, memory !== undefined);
  fake.record("live", range(1, recorded));
  const loop = startSessionLoop(fake.connection, files, memory);
  loops.push(loop);
  await loop.settled();
  return { fake, loop };
}

const failing = (reason: LabError) => () => Promise.reject(reason);
const timedOut = failing(new LabError("timed_out", "The lab did not answer.", false));

async function startWith(answer: () => Promise<never>) {
  vi.useRealTimers().useFakeTimers();
  const fake = createFakeLab();
  fake.record("live", range(1, 3));
  fake.answers["lab.state"] = answer;
  const loop = startSessionLoop(fake.connection, files);
  loops.push(loop);
  await vi.advanceTimersByTimeAsync(5_000);
  return { fake, loop };
}
async function recover({ answers }: ReturnType<typeof createFakeLab>): Promise<void> {
  delete answers["lab.state"];
  await vi.advanceTimersByTimeAsync(2_000);
}

describe("the window's tie to the lab", () => {
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ["setInterval"] });
    vi.stubGlobal("document", { visibilityState: "visible" });
    vi.stubGlobal("requestAnimationFrame", (run: (now: number) => void) =>
      setTimeout(() => run(performance.now()), 0),
    );
    labStore.setState(first, true);
    useToasts.setState({ toasts: [] });
  });
  afterEach(() => {
    for (const loop of loops.splice(0)) loop.end();
    vi.unstubAllGlobals();
    vi.useRealTimers();
  });

  it("shows what was recorded before it opened, and then what comes", async () => {
    const { fake, loop } = await start();
    expect(idsShown()).toEqual([1, 2, 3]);
    expect(labStore.getState()).toMatchObject({ connected: "open", loading: null, mode: { kind: "live" } });
    const version = labStore.getState().eventLogVersion;
    fake.push("live", range(4, 5));
    await loop.settled();
    expect(idsShown()).toEqual([1, 2, 3, 4, 5]);
    expect(labStore.getState().eventLogVersion).toBeGreaterThan(version);
  });

  it("lets probes wait while they are not shown, but not for ever, and not behind other events", async () => {
    const { fake } = await start();
    vi.useRealTimers().useFakeTimers();
    const shownAfter = (ms: number, event?: RecordedEvent) => {
      if (event !== undefined) fake.push("live", [event]);
      vi.advanceTimersByTime(ms);
      return idsShown().at(-1);
    };
    expect([shownAfter(20, probe(4)), shownAfter(500)]).toEqual([3, 4]);
    expect([shownAfter(20, probe(5)), shownAfter(20, eventOf(6))]).toEqual([4, 6]);
    labStore.setState({ detail: "everything" });
    expect(shownAfter(20, probe(7))).toBe(7);
  });

  it("takes in what comes where a frame was asked for before the window was hidden", async () => {
    const { fake, loop } = await start();
    vi.stubGlobal("requestAnimationFrame", () => 0);
    fake.push("live", range(4, 4));
    vi.stubGlobal("document", { visibilityState: "hidden" });
    fake.push("live", range(5, 5));
    await loop.settled();
    expect(idsShown()).toEqual([1, 2, 3, 4, 5]);
  });

  it("asks again by itself for a page that was not answered, and says so once", async () => {
    const { fake, loop } = await start();
    const call = fake.connection.call.bind(fake.connection);
    let failures = 2;
    fake.connection.call = (name: never, params: never) => {
      if (name !== "events.page" || failures === 0) return call(name, params);
      failures -= 1;
      return Promise.reject(new LabError("timed_out", "The lab did not answer."));
    };
    fake.setConnected(false);
    fake.setConnected(true);
    fake.push("live", range(4, 9));
    await loop.settled();
    fake.push("live", range(10, 10));
    await loop.settled();
    expect(idsShown()).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    expect(useToasts.getState().toasts).toHaveLength(1);
  });

  describe("when the lab does not tell its state", () => {
    it("asks again, at the start and after a lost connection", async () => {
      const { fake } = await startWith(timedOut);
      expect(labStore.getState().connected).toBe("connecting");
      await recover(fake);
      expect([labStore.getState().connected, idsShown()]).toEqual(["open", [1, 2, 3]]);
      fake.setConnected(false);
      fake.record("live", range(4, 5));
      fake.answers["lab.state"] = timedOut;
      fake.setConnected(true);
      await vi.advanceTimersByTimeAsync(5_000);
      expect(labStore.getState().connected).toBe("lost");
      await recover(fake);
      expect([labStore.getState().connected, idsShown()]).toEqual(["open", [1, 2, 3, 4, 5]]);
      expect(useToasts.getState().toasts).toEqual([]);
    });

    it("shows the lab's own error once, and takes it away when the lab answers", async () => {
      const { fake } = await startWith(failing(new LabError("internal", "The lab failed.")));
      const { toasts } = useToasts.getState();
      expect(toasts).toMatchObject([{ text: "The lab failed." }]);
      await vi.advanceTimersByTimeAsync(5_000);
      expect(useToasts.getState().toasts).toBe(toasts);
      await recover(fake);
      expect([labStore.getState().connected, useToasts.getState().toasts]).toEqual(["open", []]);
    });

    it.each(["the connection is lost", "the loop has ended"])("stops asking when %s", async (what) => {
      const { fake, loop } = await startWith(timedOut);
      if (what === "the loop has ended") loop.end();
      else fake.setConnected(false);
      await vi.advanceTimersByTimeAsync(2_000);
      const { length } = fake.calls;
      await vi.advanceTimersByTimeAsync(5_000);
      expect(fake.calls).toHaveLength(length);
    });
  });

  it("goes on with new events when the connection came back while the past was being read", async () => {
    const fake = createFakeLab();
    fake.record("live", range(1, 3));
    const asked = Promise.withResolvers<void>();
    const past = Promise.withResolvers<void>();
    fake.answers["events.piece"] = async ({ before }: { before?: number }) => {
      if (before === undefined) return { events: range(3, 3), last: 3, start: null };
      asked.resolve();
      await past.promise;
      return { events: range(1, 2), last: 3, start: null };
    };
    loops.push(startSessionLoop(fake.connection, files));
    await asked.promise;
    fake.setConnected(false);
    fake.setConnected(true);
    await expect.poll(() => labStore.getState().connected).toBe("open");
    past.resolve();
    fake.push("live", range(4, 4));
    await expect.poll(idsShown).toEqual([1, 2, 3, 4]);
  });

  it("begins anew with a new cluster's session", async () => {
    const { fake, loop } = await start();
    labStore.getState().select({ kind: "event", id: 2 });
    fake.record("next", range(1, 1));
    fake.setState({ session: sessionOf("next") });
    await loop.settled();
    expect(idsShown()).toEqual([1]);
    expect(labStore.getState().selection).toBeNull();
  });

  it("catches up after a lost connection, without a gap and without a double", async () => {
    const { fake, loop } = await start();
    fake.setConnected(false);
    expect(labStore.getState().connected).toBe("lost");
    fake.record("live", range(4, 6));
    fake.setConnected(true);
    fake.push("live", range(7, 7));
    await loop.settled();
    expect(idsShown()).toEqual([1, 2, 3, 4, 5, 6, 7]);
    expect(useToasts.getState().toasts).toEqual([]);
  });

  describe("when the lab has dropped events", () => {
    const memory = { max: 100_000, reach: 20 };
    async function startShort() {
      const lab = await start(0, memory);
      const request = eventOf(30, {
        name: "request",
        op: "put",
        key: asKey("cart"),
        request: asRequestId("r"),
      });
      lab.fake.push("live", [...range(1, 29), request]);
      await lab.loop.settled();
      const skip = async () => {
        lab.fake.record("live", range(31, 9_000));
        lab.fake.calls.length = 0;
        lab.fake.push("live", range(9_001, 9_001));
        await expect.poll(() => labStore.getState().eventLog.last).toBe(10_001);
        await lab.loop.settled();
      };
      return { ...lab, skip };
    }

    it("shows the present, with the same key and numbering, and reads no past", async () => {
      const { fake, skip } = await startShort();
      labStore.setState({
        clocksFrom: 1_005,
        eventClock: "node",
        selection: { kind: "node", node: "node-1" },
      });
      const { selection } = labStore.getState();
      await skip();
      expect(spanShown()).toEqual([8_996, 9_001]);
      expect(labStore.getState()).toMatchObject({
        following: true,
        cursor: null,
        loading: null,
        clocksFrom: 1_005,
        eventClock: "node",
        selection,
        subject: { key: "cart" },
      });
      expect(reads(fake)).toEqual([{ name: "events.piece", params: { session: "live" } }]);
      expect(comesFromLab(labStore.getState())).toBe(true);
    });

    it("loads the gap on demand", async () => {
      const { skip } = await startShort();
      await skip();
      labStore.getState().setCursor(5_000);
      await expect.poll(idsShown).toContain(4_000);
      expect(labStore.getState().cursor).toBe(5_000);
    });

    it.each([
      ["moment", () => labStore.getState().setCursor(1_010), 1_010],
      ["selected event", () => undefined, 1_030],
    ])("keeps the %s, until the user follows the present again", async (_, choose, cursor) => {
      const { fake, skip } = await startShort();
      const selection = { kind: "event", id: 7 } as const;
      labStore.getState().select(selection);
      choose();
      await skip();
      expect(labStore.getState()).toMatchObject({ cursor, selection, following: false, loading: null });
      expect(spanShown()).toEqual([1, 30]);
      expect(reads(fake)).toHaveLength(1);
      labStore.getState().follow(true);
      expect(spanShown()).toEqual([8_996, 9_001]);
    });
  });

  it("shows a recording by the same path, untouched by what goes on, and returns to the present", async () => {
    const { fake, loop } = await start();
    fake.record("old", range(1, 2));
    labStore.getState().openRecorded(sessionOf("old", { recording: false }));
    await loop.settled();
    expect(idsShown()).toEqual([1, 2]);
    fake.push("live", range(4, 4));
    fake.setState({ undo: "something" });
    await loop.settled();
    expect(idsShown()).toEqual([1, 2]);
    expect(labStore.getState().lab?.undo).toBe("something");
    const { length } = fake.calls;
    labStore.getState().backToLive();
    expect(idsShown()).toEqual([1, 2, 3, 4]);
    await loop.settled();
    // It was followed all the time: nothing is read again.
    expect(fake.calls).toHaveLength(length);
  });

  it("is done with reading a session only when all its events can be seen", async () => {
    const { fake, loop } = await start();
    fake.record("old", range(1, 7));
    const seenWhenDone: number[] = [];
    const stop = labStore.subscribe(({ loading, eventLog }) => {
      if (loading === null && eventLog.size !== 3) seenWhenDone.push(eventLog.size);
    });
    labStore.getState().openRecorded(sessionOf("old", { recording: false }));
    await loop.settled();
    stop();
    expect(new Set(seenWhenDone)).toEqual(new Set([7]));
  });

  it("turns a refused command into a toast with its sentence, and the answer into undefined", async () => {
    const { fake } = await start();
    const sentence = "node-9 is not in this cluster. Choose one of node-1 to node-3.";
    fake.answers["node.kill"] = () => {
      throw new LabError("unknown_node", sentence);
    };
    expect(await labStore.getState().run("node.kill", { node: "node-9" })).toBeUndefined();
    expect(useToasts.getState().toasts).toMatchObject([{ level: "error", text: sentence }]);
    await labStore.getState().run("node.kill", { node: "node-9" });
    expect(useToasts.getState().toasts).toHaveLength(1);
  });

  it("offers to try again when a session cannot be read, and does", async () => {
    const { fake, loop } = await start();
    fake.answers["events.page"] = () => {
      throw new LabError("bad_session_file", "The file is cut off.");
    };
    labStore.getState().openRecorded(sessionOf("old", { recording: false }));
    await expect.poll(() => useToasts.getState().toasts).toHaveLength(1);
    fake.record("old", range(1, 2));
    delete fake.answers["events.page"];
    useToasts.getState().toasts[0]!.action!.run();
    await loop.settled();
    expect(idsShown()).toEqual([1, 2]);
  });

  it("reads nothing for a view that lies before the session", async () => {
    const { fake } = await start();
    const { length } = fake.calls;
    labStore.getState().lookAt(0, 0);
    expect(fake.calls).toHaveLength(length);
  });

  it("says what the lab wants known", async () => {
    const { fake } = await start();
    fake.notice({ level: "warning", text: "The disk is nearly full." });
    expect(useToasts.getState().toasts).toMatchObject([
      { level: "warning", text: "The disk is nearly full." },
    ]);
  });

  describe("with a session that is longer than the page's memory", () => {
    const memory = { max: 140, reach: 20 };
    /** 130 events in the page, then one more: the older half leaves. */
    async function startLong() {
      const lab = await start(0, memory);
      for (let id = 1; id <= 130; id += 13) {
        lab.fake.push("live", range(id, id + 12));
        await lab.loop.settled();
      }
      await expect.poll(() => idsShown().length).toBeLessThan(100);
      return lab;
    }

    it("keeps the newest events, and the view follows the present", async () => {
      const { fake, loop } = await startLong();
      const [first, last] = spanShown();
      expect(last).toBe(130);
      expect(first).toBeGreaterThan(30);
      expect(idsShown()).toEqual(range(first!, 130).map(({ id }) => id));
      expect(labStore.getState()).toMatchObject({ following: true, cursor: null, loading: null });
      fake.push("live", range(131, 133));
      await loop.settled();
      expect(spanShown()).toEqual([first, 133]);
    });

    it.each([
      ["the lab keeps no states", "live", () => Promise.resolve({ events: [], last: 0, start: null })],
      ["the lab does not answer", "live", () => new Promise<never>(() => {})],
      ["the run of a scenario is open", "run", undefined],
    ])("never holds more than its limit when %s", async (_, session, piece) => {
      const { fake, loop } = await start(0, memory);
      if (session === "run") labStore.getState().openRecorded(sessionOf("run"));
      await loop.settled();
      const call = fake.connection.call.bind(fake.connection);
      if (piece !== undefined)
        fake.connection.call = (name, params) => ("at" in params ? (piece() as never) : call(name, params));
      const sizes: number[] = [];
      const stop = labStore.subscribe(({ eventLog }) => sizes.push(eventLog.size));
      for (let id = 1; id <= 600; id += 6) {
        fake.push(session, range(id, id + 5));
        await loop.settled();
      }
      stop();
      expect(Math.max(...sizes)).toBeLessThanOrEqual(memory.max);
      expect(idsShown().at(-1)).toBe(600);
    });

    it("has the outline of the whole session, and says why its steps cannot all become slides", async () => {
      const { fake, loop } = await start(0, memory);
      for (let id = 1; id <= 156; id += 13) {
        const events = [
          eventOf(id, { node: labLane, op: "lab", name: "hand-all" }),
          ...range(id + 1, id + 12),
        ];
        fake.push("live", events);
        await loop.settled();
      }
      await expect.poll(() => labStore.getState().eventLog.isPart).toBe(true);
      await expect.poll(() => currentOutline().rows, { timeout: 10_000 }).toHaveLength(12);
      const addSteps = addedSlideCommands.find(({ id }) => id === "slides.steps")!;
      expect(addSteps.refusal!(labStore.getState())).toMatch(/too long.*Add as a slide/);
    });

    it("reads an older part when somebody looks at it, and returns to the present", async () => {
      const { fake, loop } = await startLong();
      const { setCursor, follow } = labStore.getState();
      setCursor(1_010);
      await expect.poll(() => labStore.getState().cursor).toBe(1_010);
      await loop.settled();
      expect(spanShown()[0]).toBe(1);
      expect(labStore.getState().eventLog.holds(1_010)).toBe(true);
      expect(labStore.getState().eventLog.last).toBe(1_130);
      fake.push("live", range(131, 131));
      await loop.settled();
      expect(idsShown()).not.toContain(131);
      expect(labStore.getState().eventLog.last).toBe(1_131);
      follow(true);
      expect(idsShown()).toContain(131);
      expect(labStore.getState()).toMatchObject({ cursor: null, following: true });
    });

    it("shows an older part that could not be read when it is tried again", async () => {
      const { fake, loop } = await startLong();
      fake.answers["events.piece"] = () => Promise.reject(new LabError("timed_out", "No answer."));
      labStore.getState().setCursor(1_010);
      await expect.poll(() => useToasts.getState().toasts).toHaveLength(1);
      await loop.settled();
      delete fake.answers["events.piece"];
      useToasts.getState().toasts[0]!.action!.run();
      await expect.poll(() => labStore.getState().cursor).toBe(1_010);
      await loop.settled();
      expect(spanShown()[0]).toBe(1);
    });

    it("ends at the moment that was chosen last, whatever the view does meanwhile", async () => {
      const { fake, loop } = await startLong();
      const { lookAt, setCursor } = labStore.getState();
      setCursor(1_010);
      setCursor(1_120);
      fake.push("live", range(131, 131));
      await loop.settled();
      expect(labStore.getState().cursor).toBe(1_120);
      setCursor(1_010);
      lookAt(1_100, 1_110);
      await expect.poll(() => labStore.getState().cursor).toBe(1_010);
    });

    it("shows no other moment on the way to one that is being read", async () => {
      await startLong();
      labStore.getState().setCursor(1_120);
      const shown = new Set<number | null>();
      const stop = labStore.subscribe(({ cursor }) => shown.add(cursor));
      labStore.getState().setCursor(1_010);
      await expect.poll(() => labStore.getState().cursor).toBe(1_010);
      stop();
      shown.delete(1_120);
      expect([...shown]).toEqual([1_010]);
    });

    it("plays from the beginning, although that must be read first", async () => {
      const { fake } = await startLong();
      const answer = Promise.withResolvers<void>();
      const call = fake.connection.call.bind(fake.connection);
      fake.connection.call = (name, params) => answer.promise.then(() => call(name, params));
      useReplay.setState({ speed: 0.001 });
      useReplay.getState().toggle();
      for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
      answer.resolve();
      await expect.poll(() => labStore.getState().cursor).toBeLessThan(1_005);
      useReplay.getState().toggle();
      await new Promise(requestAnimationFrame);
    });

    it("reads what a resting view shows, unless it is more than the page can hold", async () => {
      await startLong();
      const { follow, lookAt, eventLog } = labStore.getState();
      follow(false);
      lookAt(1_000, 1_125);
      await new Promise((resolve) => setTimeout(resolve, 20));
      expect(labStore.getState().eventLog).toBe(eventLog);
      lookAt(1_004, 1_012);
      await expect.poll(() => labStore.getState().eventLog.holds(1_008)).toBe(true);
      expect(labStore.getState().cursor).toBe(1_008);
    });

    it("opens a long recording at its beginning, and goes to its end and back to live", async () => {
      const { fake, loop } = await start(3, memory);
      const old = range(1, 300);
      fake.record("old", old);
      // The real pages are smaller than what is read in each direction.
      fake.answers["events.page"] = ({ after, limit }: { after: number; limit: number }) => ({
        events: old.slice(after, after + Math.min(limit, 15)),
        last: 300,
      });
      labStore.getState().openRecorded(sessionOf("old", { recording: false, events: 300 }));
      await expect.poll(() => labStore.getState().cursor).toBe(1_001);
      await loop.settled();
      expect(spanShown()[0]).toBe(1);
      expect(spanShown()[1]).toBeLessThan(200);
      expect(labStore.getState().eventLog.last).toBe(1_300);
      labStore.getState().setCursor(null);
      await expect.poll(() => labStore.getState().cursor).toBe(1_300);
      await loop.settled();
      expect(spanShown()[1]).toBe(300);
      expect(labStore.getState().eventLog.wholeTo).toBeNull();
      labStore.getState().backToLive();
      expect(idsShown()).toEqual([1, 2, 3]);
      expect(labStore.getState()).toMatchObject({ cursor: null, following: true });
    });

    it("keeps an older part in view while newer events push it out of the memory", async () => {
      const { fake, loop } = await start(0, memory);
      fake.push("live", range(1, 90));
      await loop.settled();
      labStore.getState().setCursor(1_005);
      for (let id = 91; id <= 140; id += 10) {
        fake.push("live", range(id, id + 9));
        await loop.settled();
      }
      await expect.poll(() => idsShown().at(-1)).toBeLessThan(140);
      expect(labStore.getState().cursor).toBe(1_005);
      expect(labStore.getState().eventLog.holds(1_005)).toBe(true);
    });
  });
});
