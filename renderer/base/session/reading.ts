import type { LabConnection } from "../../../shared/contract/contract.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { type EventLog, type Keyframe, lowerBound, type Opening } from "../../../shared/trace/event-log.ts";
import type { PieceStart } from "../../../shared/trace/state/keyframes.ts";
import { readerOf } from "../../../shared/kinds/readers.ts";
import { modelAt } from "../../../shared/trace/state/model.ts";
import { holdingsOf } from "../../../shared/trace/search/subjects.ts";
import type { FeedSink, FeedSource, SessionFeed } from "./feed.ts";
import { beforeNextFrame } from "../next-frame.ts";
import { emptyHistory, type LabStore } from "../store.ts";

/** A page must be decoded and indexed without a noticeable pause. */
const pageSize = 1_000;
/** Number of events that a piece of work between two frames takes in. */
const stepSize = 1_000;
const indexPauseMs = 100;
/** Shares of the room: a long event log is shortened from the first to the second, and a failure is retried after the third. */
const shortening = { from: 0.9, to: 0.4, retry: 0.02 };
/** Shortening outruns new events by this factor, so that it ends before the rest of the room is used up. */
const shorteningSpeed = 7;

type Events = ReturnType<typeof emptyHistory>;

interface Piece {
  readonly events: readonly RecordedEvent[];
  readonly keyframe: Keyframe | null;
}

/** Receives reports on the progress of reading a session. */
export interface ReadingListener {
  /** There are new events to process before the next frame. */
  onNews(): void;
  /** The lab has sent new events, which may wait for more. */
  onPushed(events: readonly RecordedEvent[]): void;
  /** All events so far are invalid. */
  onBegin(): void;
  onFailed(error: unknown): void;
}

const sourceOf = (connection: LabConnection, session: string): FeedSource => {
  const piece = async (place: { readonly before?: number; readonly at?: TimeMs }) => {
    const { start, ...page } = await connection.call("events.piece", { session, ...place });
    return { ...page, start: start as PieceStart | null };
  };
  return {
    page: (after) => connection.call("events.page", { session, after, limit: pageSize }),
    piece: (before) => piece(before === undefined ? {} : { before }),
    around: (at) => piece({ at }),
  };
};

/** A session that is being read: its events so far, and the progress. */
export class Reading<SomeFeed extends SessionFeed = SessionFeed> {
  readonly session: string;
  /** The parts that the store shows. */
  events = emptyHistory();
  loading: LabStore["loading"] = { loaded: 0, last: 0 };
  readonly feed: SomeFeed;
  readonly #source: FeedSource;
  #queue: Piece[] = [];
  #loading = this.loading;
  /** The event log that the queue is for, after a skip. It replaces `events` when it has its first events. */
  #next: Events | null = null;
  #isWhole = false;
  #isShortening = false;
  /** After a failure, the size at which shortening is tried again. */
  #retryAt = 0;
  #resting: (() => void)[] = [];

  constructor(
    connection: LabConnection,
    session: string,
    makeFeed: (source: FeedSource, sink: FeedSink) => SomeFeed,
    listener: ReadingListener,
    eventsMax: number,
  ) {
    this.session = session;
    this.#source = sourceOf(connection, session);
    const sink = {
      begin: (opening: Opening | null) => {
        this.#queue = [];
        this.#next = null;
        this.events = emptyHistory(opening);
        this.loading = this.#loading = { loaded: 0, last: 0 };
        this.#isWhole = false;
        listener.onBegin();
      },
      skip: (opening: Opening | null) => {
        this.#queue = [];
        this.#next = emptyHistory(opening);
      },
      hasRoomFor: (more: number) => {
        const { size } = (this.#next ?? this.events).eventLog;
        return this.#queue.reduce((sum, { events }) => sum + events.length, size + more) <= eventsMax;
      },
      append: (events: readonly RecordedEvent[], keyframe: Keyframe | null) => {
        this.#queue.push({ events, keyframe });
        if (this.#isWhole && this.#next === null) listener.onPushed(events);
        else listener.onNews();
      },
      progress: (loading: LabStore["loading"]) => {
        this.#loading = loading;
        this.#isWhole = loading === null;
        listener.onNews();
      },
      failed: (error: unknown) => {
        this.#loading = null;
        listener.onNews();
        listener.onFailed(error);
      },
      rested: () => this.#rested(),
    };
    this.feed = makeFeed(this.#source, sink);
  }

  /** True when all received events have been processed. */
  get isSettled(): boolean {
    return this.#isWhole && !this.feed.isBehind && this.#queue.length === 0;
  }

  get eventLog(): EventLog {
    return this.events.eventLog;
  }

  /** Resolves after the next call of `takeIn`. */
  #rested(): Promise<void> {
    return new Promise((resolve) => void this.#resting.push(resolve));
  }

  /**
   * Processes the received events. Reports about the progress are processed together with the events that came before
   * them.
   */
  takeIn(): void {
    const pieces = this.#queue;
    this.#queue = [];
    if (this.#next !== null) this.#replace(this.#next);
    this.#next = null;
    const isFirst = this.eventLog.size === 0;
    for (const { events, keyframe } of pieces) this.eventLog.append(events, keyframe);
    // Index now, so that the first click on an event does not stall.
    if (pieces.length > 0 && !isFirst) indexed(this.events);
    else if (pieces.length > 0) void indexLater(this.events);
    this.events = { ...this.events, eventLogVersion: this.eventLog.version };
    this.loading = this.#loading;
    for (const resolve of this.#resting.splice(0)) resolve();
  }

  /** Calculates now what would otherwise be calculated when the person opens the view. */
  prepare(): void {
    prepared(this.events);
  }

  /** `room`: the number of events that it may hold beside what else the page has. */
  isTooLong(room: number): boolean {
    const { size } = this.eventLog;
    return this.#isWhole && !this.#isShortening && size > Math.max(shortening.from * room, this.#retryAt);
  }

  /**
   * Replaces the events by the newer half of them. The indexes of the new half are built step by step between frames,
   * while the old ones are shown. If that fails or takes too long, the memory fills up, and the feed skips.
   */
  async shorten(room: number): Promise<void> {
    this.#isShortening = true;
    const { eventLog } = this;
    this.#retryAt = eventLog.size + shortening.retry * room;
    const oldest = eventLog.all[eventLog.size - Math.ceil(shortening.to * room)]!;
    try {
      const { start } = await this.#source.around(oldest.at).catch(() => ({ start: null }));
      if (start?.opening == null || eventLog !== this.eventLog) return;
      const next = emptyHistory(start.opening);
      let done = lowerBound(eventLog.all, ({ id }) => id < start.keyframe.from);
      // The lab keeps fewer states of a cluster with many keys, so the nearest may be too old to gain anything.
      if (done < eventLog.size / 4) return;
      let { size } = eventLog;
      for (let keyframe: Keyframe | null = start.keyframe; done < eventLog.size; keyframe = null) {
        const events = eventLog.all.slice(done, done + stepSize + shorteningSpeed * (eventLog.size - size));
        size = eventLog.size;
        next.eventLog.append(events, keyframe);
        prepared(next);
        done += events.length;
        if (done < eventLog.size) await this.#rested();
        if (eventLog !== this.eventLog) return;
      }
      this.#replace(next);
    } finally {
      this.#isShortening = false;
    }
  }

  #replace(next: Events): void {
    this.events = { ...next, clocksFrom: this.events.clocksFrom, eventLogVersion: next.eventLog.version };
    this.#retryAt = 0;
  }
}

const indexings = ({ causality, dataCausality, eventLog }: Events) => [
  () => dataCausality.catchUp(),
  () => causality.catchUp(),
  () => holdingsOf(eventLog),
  () => readerOf(eventLog).updateIndexes(eventLog),
];

function indexed(events: Events): void {
  for (const index of indexings(events)) index();
}

/** The first events are painted before they are indexed. A view that needs an index earlier has it made at once. */
async function indexLater(events: Events): Promise<void> {
  await new Promise<void>(beforeNextFrame);
  for (const index of indexings(events)) {
    await new Promise((resolve) => setTimeout(resolve, indexPauseMs));
    index();
  }
}

function prepared(events: Events): void {
  indexed(events);
  modelAt(events.eventLog, null);
}
