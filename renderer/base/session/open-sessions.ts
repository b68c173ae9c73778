/**
 * The sessions that are being read, and which of them the store shows. The live one is also read while a recording is
 * open, so that going back is fast.
 */
import type { LabConnection, LabEvents, LabState } from "../../../shared/contract/contract.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { beforeNextFrame } from "../next-frame.ts";
import { emptyHistory, labStore, type LabStore, lacksCluster } from "../store.ts";
import { showToast } from "../toasts.ts";
import { Feed, type FeedSink, type FeedSource, type PageMemory, type SessionFeed } from "./feed.ts";
import { waitMsOf } from "./batching.ts";
import { checkBehind } from "./late-check.ts";
import { Reading } from "./reading.ts";
import { type Readings, SessionPager } from "./session-pager.ts";

const retryMs = 1_000;
/** The share of the memory that a session keeps while another one, or an older part, fills the rest. */
const hiddenShare = 0.2;

export class OpenSessions implements Readings {
  live: Reading<Feed> | null = null;
  shown: Reading | null = null;
  readonly pager: SessionPager;
  readonly #connection: LabConnection;
  readonly #eventsMax: number;
  /** The run of a scenario that is open while it is recorded. */
  #watched: Reading<Feed> | null = null;
  readonly #settledWaiters: (() => void)[] = [];
  #isFlushDue = false;
  /** For the events that wait. */
  #lateFlush: { readonly timer: ReturnType<typeof setTimeout>; readonly at: number } | undefined;
  #flushed: PromiseWithResolvers<void> | undefined;
  #flushedAt = Number.NEGATIVE_INFINITY;
  /** The timer that repeats a failed request for events. */
  #retry: ReturnType<typeof setTimeout> | undefined;
  #isFailing = false;

  constructor(connection: LabConnection, { max, reach }: PageMemory) {
    this.#connection = connection;
    this.#eventsMax = max;
    this.pager = new SessionPager(this, reach);
  }

  get present(): Reading<Feed> | null {
    return labStore.getState().mode.kind === "live" ? this.live : this.#watched;
  }

  /** Every reading, once. */
  get all(): Reading[] {
    return [...new Set([this.live, this.#watched, this.shown])].filter((each) => each !== null);
  }

  /** The readings to which the lab adds events. */
  get #growing(): Reading<Feed>[] {
    return [this.live, this.#watched].filter((each) => each !== null);
  }

  /** Takes a batch that the lab has sent. Resolves when it has been processed. */
  async take({ session, events }: LabEvents["events"]): Promise<void> {
    for (const reading of this.#growing) if (reading.session === session) reading.feed.pushed(events);
    if (this.#isFlushDue || this.#lateFlush !== undefined)
      await (this.#flushed ??= Promise.withResolvers()).promise;
  }

  settled(): Promise<void> {
    if (this.#lateFlush !== undefined) this.#scheduleFlush();
    return this.#isSettled ? Promise.resolve() : new Promise((resolve) => this.#settledWaiters.push(resolve));
  }

  stopTimers(): void {
    clearTimeout(this.#retry);
    clearTimeout(this.#lateFlush?.timer);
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
    this.#watched?.feed.stop();
    this.#watched = null;
    if (mode.kind === "live") return this.live === null ? this.#showNothing() : this.#show(this.live);
    const { id, events, recording } = mode.session;
    if (mode.session.isUnchecked === true) void checkBehind(mode.session);
    const reading = this.#beginWhole(id, recording);
    if (recording) this.#watched = reading;
    this.#show(reading);
    if (recording || isPage || events <= this.#eventsMax) return reading.feed.read();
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
    if (this.shown !== this.present) this.shown?.feed.stop();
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
      onPushed: (events: readonly RecordedEvent[]): void => this.#flushLater(events),
      onBegin: (): void => {
        if (this.shown === reading) this.#show(reading);
      },
      onFailed: (error: unknown): void => this.#reportFailure(reading, error),
    };
    const reading: Reading<Some> = new Reading(
      this.#connection,
      session,
      makeFeed,
      listener,
      this.#eventsMax,
    );
    return reading;
  }

  /** The live session is read from its end, and any other one from its beginning. */
  #beginWhole(session: string, isLive: boolean): Reading<Feed> {
    const pastMax = this.#eventsMax / 2;
    return this.begin(session, (source, sink) => new Feed(source, sink, isLive, pastMax));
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

  #flushLater(events: readonly RecordedEvent[]): void {
    const now = performance.now();
    const at = now + waitMsOf(events, labStore.getState(), now - this.#flushedAt);
    if (at <= now) return this.#scheduleFlush();
    if (this.#isFlushDue || at >= (this.#lateFlush?.at ?? Number.POSITIVE_INFINITY) - 1) return;
    clearTimeout(this.#lateFlush?.timer);
    this.#lateFlush = { at, timer: setTimeout(() => this.#scheduleFlush(), at - now) };
  }

  #flush(): void {
    this.#isFlushDue = false;
    clearTimeout(this.#lateFlush?.timer);
    this.#flushed?.resolve();
    this.#lateFlush = this.#flushed = undefined;
    this.#flushedAt = performance.now();
    for (const reading of this.all) reading.takeIn();
    this.pager.takeIn();
    for (const reading of this.#growing) this.#keepUp(reading);
    const { shown } = this;
    if (shown !== null)
      labStore.setState({ eventLogVersion: shown.eventLog.version, loading: shown.loading });
    if (this.#isSettled) for (const resolve of this.#settledWaiters.splice(0)) resolve();
  }

  /** Keeps a session that grows within the memory, and ready to be shown. */
  #keepUp(reading: Reading): void {
    const max = this.#eventsMax;
    const isShown = reading === this.shown;
    if (!isShown) reading.prepare();
    const room = isShown ? max : Math.max(hiddenShare * max, max - (this.shown?.eventLog.size ?? 0));
    if (reading.isTooLong(room)) void reading.shorten(room).then(() => this.pager.showReplacement());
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
      if (this.all.includes(reading)) void reading.feed.read();
    };
    const action = { label: "Try again", run: this.pager.failed(reading) ?? readOn };
    showToast({ level: "error", text: messageOf(error), action });
  }

  #readAgain(): void {
    this.#retry = undefined;
    void this.live?.feed.read().then(() => (this.#isFailing = this.#retry !== undefined));
  }
}
