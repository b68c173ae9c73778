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

interface Piece {
  readonly events: readonly RecordedEvent[];
  readonly keyframe: Keyframe | null;
}

/** Receives reports on the progress of reading a session. */
export interface ReadingListener {
  /** There are new events to process before the next frame. */
  onNews(): void;
  /** There are new events, and all of them are messages of failure detection. */
  onProbes(): void;
  /** All events so far are invalid. */
  onBegin(): void;
  onFailed(error: unknown): void;
}

const isProbe = ({ op, type }: RecordedEvent) =>
  op === "membership" && (type === "send" || type === "receive");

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
  #isWhole = false;
  #isShortening = false;
  /** When there are twice as many events, the older half leaves the memory. */
  readonly #kept: number;
  #max: number;
  #resting: (() => void)[] = [];

  constructor(
    connection: LabConnection,
    session: string,
    makeFeed: (source: FeedSource, sink: FeedSink) => SomeFeed,
    listener: ReadingListener,
    kept: number,
  ) {
    this.#kept = kept;
    this.#max = 2 * kept;
    this.session = session;
    this.#source = sourceOf(connection, session);
    const sink = {
      begin: (opening: Opening | null) => {
        this.#queue = [];
        this.events = emptyHistory(opening);
        this.loading = this.#loading = { loaded: 0, last: 0 };
        this.#isWhole = false;
        listener.onBegin();
      },
      append: (events: readonly RecordedEvent[], keyframe: Keyframe | null) => {
        this.#queue.push({ events, keyframe });
        if (this.#isWhole && events.every(isProbe)) listener.onProbes();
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

  get isTooLong(): boolean {
    return this.#isWhole && !this.#isShortening && this.eventLog.size > this.#max;
  }

  /**
   * Replaces the events by the newer half of them. The indexes of the new half are built step by step between frames,
   * while the old ones are shown. Returns false when that is not possible now.
   */
  async shorten(): Promise<boolean> {
    this.#isShortening = true;
    try {
      const { eventLog } = this;
      // If it fails, it is tried again after some more events.
      this.#max = eventLog.size + this.#kept / 5;
      const { start } = await this.#source.around(eventLog.all[eventLog.size - this.#kept]!.at);
      if (start?.opening == null || eventLog !== this.eventLog) return false;
      const next = emptyHistory(start.opening);
      let done = lowerBound(eventLog.all, ({ id }) => id < start.keyframe.from);
      // The lab keeps fewer states of a cluster with many keys, so the new part may be longer than wanted.
      this.#max = Math.max(2 * this.#kept, 1.5 * (eventLog.size - done));
      let { size } = eventLog;
      for (let keyframe: Keyframe | null = start.keyframe; done < eventLog.size; keyframe = null) {
        // New events may arrive faster than one step for each frame.
        const events = eventLog.all.slice(done, done + stepSize + 3 * (eventLog.size - size));
        size = eventLog.size;
        next.eventLog.append(events, keyframe);
        prepared(next);
        done += events.length;
        if (done < eventLog.size) await this.#rested();
        if (eventLog !== this.eventLog) return false;
      }
      this.events = { ...next, clocksFrom: this.events.clocksFrom, eventLogVersion: next.eventLog.version };
      return true;
    } catch {
      return false;
    } finally {
      this.#isShortening = false;
    }
  }
}

const indexings = ({ causality, dataCausality, eventLog }: ReturnType<typeof emptyHistory>) => [
  () => dataCausality.catchUp(),
  () => causality.catchUp(),
  () => holdingsOf(eventLog),
  () => readerOf(eventLog).updateIndexes(eventLog),
];

function indexed(events: ReturnType<typeof emptyHistory>): void {
  for (const index of indexings(events)) index();
}

/** The first events are painted before they are indexed. A view that needs an index earlier has it made at once. */
async function indexLater(events: ReturnType<typeof emptyHistory>): Promise<void> {
  await new Promise<void>(beforeNextFrame);
  for (const index of indexings(events)) {
    await new Promise((resolve) => setTimeout(resolve, indexPauseMs));
    index();
  }
}

function prepared(events: ReturnType<typeof emptyHistory>): void {
  indexed(events);
  modelAt(events.eventLog, null);
}
