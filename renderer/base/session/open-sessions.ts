/**
 * The sessions that are being read, and which of them the store shows. The live one is also read while a recording is
 * open, so that going back is fast.
 */
import type { LabConnection, LabState } from "../../../shared/contract/contract.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { beforeNextFrame } from "../next-frame.ts";
import { emptyHistory, labStore, type LabStore, lacksCluster, showsMembership } from "../store.ts";
import { showToast } from "../toasts.ts";
import { Feed, type FeedSink, type FeedSource, type PageMemory, type SessionFeed } from "./feed.ts";
import { checkBehind } from "./late-check.ts";
import { Reading } from "./reading.ts";
import { type Readings, SessionPager } from "./session-pager.ts";

const retryMs = 1_000;
/** Probes never stop. If they are not shown, they wait this long for other events, so that an idle window rests. */
const probesWaitMs = 500;

export class OpenSessions implements Readings {
  live: Reading<Feed> | null = null;
  shown: Reading | null = null;
  readonly pager: SessionPager;
  readonly #connection: LabConnection;
  readonly #kept: number;
  readonly #settledWaiters: (() => void)[] = [];
  #isFlushDue = false;
  /** The timer of the probes that wait. */
  #lateFlush: ReturnType<typeof setTimeout> | undefined;
  /** The timer that repeats a failed request for events. */
  #retry: ReturnType<typeof setTimeout> | undefined;
  #isFailing = false;

  constructor(connection: LabConnection, { kept, reach }: PageMemory) {
    this.#connection = connection;
    this.#kept = kept;
    this.pager = new SessionPager(this, reach);
  }

  settled(): Promise<void> {
    if (this.#lateFlush !== undefined) this.#scheduleFlush();
    return this.#isSettled ? Promise.resolve() : new Promise((resolve) => this.#settledWaiters.push(resolve));
  }

  stopTimers(): void {
    clearTimeout(this.#retry);
    clearTimeout(this.#lateFlush);
  }

  takeState(lab: LabState): void {
    labStore.setState({ lab });
    if (lacksCluster({ lab })) return this.#scheduleFlush();
    if (this.live?.session === lab.session.id) return;
    this.live?.feed.stop();
    this.pager.forget();
    this.live = this.#beginWhole(lab.session.id, true);
    if (labStore.getState().mode.kind === "live") this.#show(this.live);
    void this.live.feed.read();
  }

  /** Shows the session that the store's mode names. */
  async showMode(): Promise<void> {
    const { mode, isPage } = labStore.getState();
    this.pager.forget();
    if (mode.kind === "live") return this.live === null ? this.#showNothing() : this.#show(this.live);
    const { id, events, recording } = mode.session;
    if (mode.session.isUnchecked === true) void checkBehind(mode.session);
    const reading = this.#beginWhole(id, recording);
    this.#show(reading);
    if (recording || isPage || events <= 2 * this.#kept) return reading.feed.read();
    const newest = { session: id, after: events - 1, limit: 1 };
    const page = await this.#connection.call("events.page", newest).catch(() => null);
    if (labStore.getState().mode !== mode) return;
    const end = page?.events[0]?.at;
    // If it cannot be read, the usual reading says why.
    if (end === undefined) return reading.feed.read();
    const part = this.pager.open(mode.session, end);
    this.#show(part);
    await part.feed.read();
  }

  showPart(reading: Reading, changes: Partial<LabStore> = {}): void {
    const { clocksFrom } = labStore.getState();
    if (this.shown !== this.live) this.shown?.feed.stop();
    this.shown = reading;
    labStore.setState({ ...reading.events, clocksFrom, loading: reading.loading, ...changes });
  }

  begin<Some extends SessionFeed>(session: string, makeFeed: (source: FeedSource, sink: FeedSink) => Some) {
    const listener = {
      onNews: (): void => {
        this.#scheduleFlush();
        // The cursor stands still until its part is shown, so that work does not wait for a frame.
        queueMicrotask(() => {
          if (this.pager.waitsFor(reading)) this.#flush();
        });
      },
      onProbes: () => {
        if (showsMembership(labStore.getState())) this.#scheduleFlush();
        else this.#lateFlush ??= setTimeout(() => this.#scheduleFlush(), probesWaitMs);
      },
      onBegin: (): void => {
        if (this.shown === reading) this.#show(reading);
      },
      onFailed: (error: unknown): void => this.#reportFailure(reading, error),
    };
    const reading: Reading<Some> = new Reading(this.#connection, session, makeFeed, listener, this.#kept);
    return reading;
  }

  /** The live session is read from its end, and any other one from its beginning. */
  #beginWhole(session: string, isLive: boolean): Reading<Feed> {
    return this.begin(session, (source, sink) => new Feed(source, sink, isLive, this.#kept));
  }

  get #isSettled(): boolean {
    const state = labStore.getState();
    return state.connected === "open" && (this.shown?.isSettled ?? lacksCluster(state)) && !this.#isFlushDue;
  }

  #scheduleFlush(): void {
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    beforeNextFrame(() => this.#flush());
  }

  #flush(): void {
    this.#isFlushDue = false;
    clearTimeout(this.#lateFlush);
    this.#lateFlush = undefined;
    this.live?.takeIn();
    if (this.shown !== this.live) {
      this.live?.prepare();
      this.shown?.takeIn();
    }
    this.pager.takeIn();
    const { shown } = this;
    if (shown !== null)
      labStore.setState({ eventLogVersion: shown.eventLog.version, loading: shown.loading });
    if (this.#isSettled) for (const resolve of this.#settledWaiters.splice(0)) resolve();
  }

  /** Shows a session with nothing selected: a recording from its beginning, the live session from the present. */
  #show(reading: Reading): void {
    const { shown } = this;
    if (shown !== null && shown !== reading) {
      shown.events = { ...shown.events, clocksFrom: labStore.getState().clocksFrom };
      if (shown !== this.live) shown.feed.stop();
    }
    this.shown = reading;
    labStore.setState({
      ...reading.events,
      session: reading.session,
      cursor: null,
      unfolding: false,
      following: true,
      subject: null,
      followsLoad: false,
      keyChoice: "recent",
      selection: null,
      seenBy: null,
      anchor: null,
      marked: new Set(),
      frame: null,
      loading: reading.loading,
    });
    this.#scheduleFlush();
  }

  #showNothing(): void {
    this.shown?.feed.stop();
    this.shown = null;
    labStore.setState({
      ...emptyHistory(),
      session: null,
      loading: null,
      cursor: null,
      selection: null,
      seenBy: null,
    });
    this.#scheduleFlush();
  }

  #reportFailure(reading: Reading, error: unknown): void {
    if (labStore.getState().connected !== "open") return;
    // Reading the live session is tried again without a person's action, so one message is enough.
    if (reading === this.live) this.#retry ??= setTimeout(() => this.#readAgain(), retryMs);
    if (this.#isFailing) return;
    this.#isFailing = reading === this.live;
    const readOn = () => {
      if (reading === this.live || reading === this.shown) void reading.feed.read();
    };
    const action = { label: "Try again", run: this.pager.failed(reading) ?? readOn };
    showToast({ level: "error", text: messageOf(error), action });
  }

  #readAgain(): void {
    this.#retry = undefined;
    void this.live?.feed.read().then(() => (this.#isFailing = this.#retry !== undefined));
  }
}
