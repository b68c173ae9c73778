import type { LabConnection } from "../../../shared/contract/contract.ts";
import type { LabState } from "../../../shared/contract/state.ts";
import { Feed, type FeedSink, type FeedSource, type PageMemory, type SessionFeed } from "./feed.ts";
import type { Files } from "../host/files.ts";
import { labClock } from "../lab-clock.ts";
import { checkBehind } from "./late-check.ts";
import { createMeter } from "../meter.ts";
import { beforeNextFrame } from "../next-frame.ts";
import { Reading } from "./reading.ts";
import { emptyHistory, labStore, type LabStore, lacksCluster, sentenceOf } from "../store.ts";
import { Stretches } from "./session-pager.ts";
import { showToast } from "../toasts.ts";

const measureEveryMs = 1_000;
const retryMs = 1_000;
/** 13 to 26 minutes at the usual load. */
const usualMemory: PageMemory = { kept: 125_000, reach: 40_000 };

/**
 * Keeps the store up to date: the lab's state, the events of the open session, and the state of the connection. The
 * live session is also read while a recording is open, so that going back is fast.
 */
export interface SessionLoop {
  /** Resolves when everything that was received is in the store. */
  settled(): Promise<void>;
  end(): void;
}

export function startSessionLoop(
  connection: LabConnection,
  files: Files | null,
  memory: PageMemory = usualMemory,
): SessionLoop {
  const meter = createMeter();
  let live: Reading<Feed> | null = null;
  let shown: Reading | null = null;
  let flushAsked = false;
  let settledWaiters: (() => void)[] = [];
  /** The timer that repeats a failed request for events. */
  let retry: ReturnType<typeof setTimeout> | null = null;
  let isFailing = false;
  const stretches = new Stretches({ live: () => live, shown: () => shown, begin, exchange }, memory.reach);

  const isSettled = () =>
    labStore.getState().connected === "open" &&
    (shown?.isSettled ?? lacksCluster(labStore.getState())) &&
    !flushAsked;

  function announceSettled(): void {
    if (!isSettled()) return;
    for (const resolve of settledWaiters.splice(0)) resolve();
  }

  function flush(): void {
    flushAsked = false;
    live?.takeIn();
    if (shown !== live) {
      live?.prepare();
      shown?.takeIn();
    }
    stretches.takeIn();
    if (shown !== null) labStore.setState({ historyVersion: shown.history.version, loading: shown.loading });
    announceSettled();
  }

  function askFlush(): void {
    if (flushAsked) return;
    flushAsked = true;
    beforeNextFrame(flush);
  }

  /** Shows a session with nothing selected: a recording from its beginning, the live session from the present. */
  function show(reading: Reading): void {
    if (shown !== null && shown !== reading) {
      shown.events = { ...shown.events, clocksFrom: labStore.getState().clocksFrom };
      if (shown !== live) shown.feed.stop();
    }
    shown = reading;
    labStore.setState({
      ...reading.events,
      session: reading.session,
      cursor: null,
      unfolding: false,
      following: true,
      selection: null,
      anchor: null,
      marked: new Set(),
      frame: null,
      loading: reading.loading,
    });
    askFlush();
  }

  function showNothing(): void {
    shown?.feed.stop();
    shown = null;
    labStore.setState({ ...emptyHistory(), session: null, loading: null, cursor: null, selection: null });
    askFlush();
  }

  function exchange(reading: Reading, changes: Partial<LabStore> = {}): void {
    const { clocksFrom } = labStore.getState();
    if (shown !== live) shown?.feed.stop();
    shown = reading;
    labStore.setState({ ...reading.events, clocksFrom, loading: reading.loading, ...changes });
  }

  /** The live session is read from its end, and any other one from its beginning. */
  const beginSession = (session: string, isLive: boolean) =>
    begin(session, (source, sink) => new Feed(source, sink, isLive, memory.kept));

  function begin<SomeFeed extends SessionFeed>(
    session: string,
    makeFeed: (source: FeedSource, sink: FeedSink) => SomeFeed,
  ): Reading<SomeFeed> {
    const reading: Reading<SomeFeed> = new Reading(
      connection,
      session,
      makeFeed,
      {
        onNews: askFlush,
        onBegin() {
          if (shown === reading) show(reading);
        },
        onFailed: (error) => sayFailure(reading, error),
      },
      memory.kept,
    );
    return reading;
  }

  function sayFailure(reading: Reading, error: unknown): void {
    if (labStore.getState().connected !== "open") return;
    // Reading the live session is tried again without a person's action, so one message is enough.
    if (reading === live) retry ??= setTimeout(again, retryMs);
    if (isFailing) return;
    isFailing = reading === live;
    const readOn = () => {
      if (reading === live || reading === shown) void reading.feed.read();
    };
    const action = { label: "Try again", run: stretches.failed(reading) ?? readOn };
    showToast({ level: "error", text: sentenceOf(error), action });
  }

  function again(): void {
    retry = null;
    void live?.feed.read().then(() => (isFailing = retry !== null));
  }

  async function showMode(): Promise<void> {
    const { mode } = labStore.getState();
    stretches.forget();
    if (mode.kind === "live") return live === null ? showNothing() : show(live);
    const { id, events, recording } = mode.session;
    if (mode.session.isUnchecked === true) void checkBehind(mode.session);
    const reading = beginSession(id, recording);
    show(reading);
    if (recording || labStore.getState().isPage || events <= 2 * memory.kept) return reading.feed.read();
    const newest = { session: id, after: events - 1, limit: 1 };
    const page = await connection.call("events.page", newest).catch(() => null);
    if (labStore.getState().mode !== mode) return;
    const end = page?.events[0]?.at;
    // If it cannot be read, the usual reading says why.
    if (end === undefined) return reading.feed.read();
    const part = stretches.open(mode.session, end);
    show(part);
    await part.feed.read();
  }

  function takeState(lab: LabState): void {
    labStore.setState({ lab });
    if (lacksCluster({ lab })) return askFlush();
    if (live?.session === lab.session.id) return;
    live?.feed.stop();
    stretches.forget();
    live = beginSession(lab.session.id, true);
    if (labStore.getState().mode.kind === "live") show(live);
    void live.feed.read();
  }

  async function join(): Promise<void> {
    if (labStore.getState().isPage) {
      labStore.setState({ connected: "open" });
      return showMode();
    }
    try {
      const lab = await connection.call("lab.state", {});
      labStore.setState({ connected: "open" });
      takeState(lab);
      await Promise.all([live?.feed.read(), shown === live ? null : shown?.feed.read()]);
    } catch (error) {
      const { connected } = labStore.getState();
      if (connected === "connecting" || connected === "open")
        showToast({ level: "error", text: sentenceOf(error) });
    }
  }

  const measuring = setInterval(
    () => labStore.setState({ rates: meter.read(labClock.now()) }),
    measureEveryMs,
  );
  const stops = [
    () => clearInterval(measuring),
    () => clearTimeout(retry ?? undefined),
    connection.on("state", takeState),
    connection.on("events", ({ session, events }) => {
      if (session === live?.session) {
        meter.count(events, labClock.now());
        live.feed.pushed(events);
      } else if (session === shown?.session) shown.feed.pushed(events);
    }),
    connection.on("notice", (notice) => showToast(notice)),
    connection.onConnected((connected) => {
      if (connected) void join();
      else {
        labStore.setState({ connected: "lost" });
        live?.feed.disconnected();
        shown?.feed.disconnected();
      }
    }),
    labStore.subscribe((state, before) => {
      if (state.mode !== before.mode) void showMode();
      else if (state.cursor === null && before.cursor !== null) stretches.leave();
    }),
  ];
  labStore.setState({
    connection,
    files,
    skipToNow: () => void live?.feed.skipToNow(),
    lookAt(from, to) {
      stretches.lookAt(from, to);
      return stretches.isPartComing;
    },
  });
  void join();

  return {
    settled: () => (isSettled() ? Promise.resolve() : new Promise((resolve) => settledWaiters.push(resolve))),
    end() {
      for (const stop of stops) stop();
    },
  };
}
