import { inFlightEventsMax } from "../../../shared/contract/flow.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { Keyframe, Opening } from "../../../shared/trace/event-log.ts";
import type { PieceStart } from "../../../shared/trace/state/keyframes.ts";

/** Receives the events of a feed. */
export interface FeedSink {
  /** Forgets all events so far. The session begins again, from its beginning or with the present. */
  begin(opening: Opening | null): void;
  /** Like `begin`, but the session goes on with the present after a gap, and what the user has chosen stays. */
  skip(opening: Opening | null): void;
  /** Whether so many more events fit into the page's memory. */
  hasRoomFor(events: number): boolean;
  /**
   * Takes new events. Each event comes once. Present events come in the order of their ids, and pieces of the past come
   * before all others.
   */
  append(events: readonly RecordedEvent[], keyframe: Keyframe | null): void;
  /** Reports how many of the session's events have been read; null when all have. */
  progress(progress: { readonly loaded: number; readonly last: number } | null): void;
  failed(error: unknown): void;
  /** Resolves when there is time for more events. */
  rested(): Promise<void>;
}

/** The number of events that the page holds. An event takes about 550 bytes with its indexes, on 16 nodes. */
export interface PageMemory {
  /** Of one session. Before a session that is being recorded gets there, its older half leaves the memory. */
  readonly max: number;
  /** Of another part, the events before and after the moment that somebody looks at. */
  readonly reach: number;
}

/** Reads a session, or a part of it. */
export interface SessionFeed {
  /** True until the present has been read. */
  readonly isBehind: boolean;
  /** Reads what is missing. */
  read(): Promise<void>;
  stop(): void;
  disconnected(): void;
}

interface Page {
  readonly events: readonly RecordedEvent[];
  /** Highest id in the session now. */
  readonly last: number;
}

/** The functions of the lab that a feed reads from. */
export interface FeedSource {
  /** Returns events after an id. */
  page(after: number): Promise<Page>;
  /** Returns events before an id, or the newest ones, with the state before them. */
  piece(before?: number): Promise<Page & { readonly start: PieceStart | null }>;
  /** Returns the events around a moment, with the state before them. */
  around(at: TimeMs): Promise<Page & { readonly start: PieceStart | null }>;
}

/**
 * Reads one session. A recording is read from its beginning. The live session is read from its end: first the present,
 * then its past in pieces, while the lab sends new events. Of a long past, only the newest part is read.
 *
 * Ids show what is new and what is missing, so no event comes twice. Events are missing after a lost connection, and
 * when the lab has dropped them because the window was behind. A short gap is read. After a long one, or when the memory
 * is full, the feed skips to the present, and reads no past again.
 */
export class Feed implements SessionFeed {
  readonly #source: FeedSource;
  readonly #sink: FeedSink;
  readonly #isLive: boolean;
  /** Ids of the first and the last delivered event; null before the first delivery. */
  #has: { first: number; last: number } | null = null;
  #isBehind = true;
  /** The last batch that the lab has sent while the present was being read. Earlier ones can be read. */
  #newest: readonly RecordedEvent[] = [];
  /** Number of the present reading. Starting another one ends it. */
  #run = 0;
  #isRunning = false;
  #pastMax: number;

  /** `pastMax`: the past is read until there are about this many events. */
  constructor(source: FeedSource, sink: FeedSink, isLive: boolean, pastMax = Number.POSITIVE_INFINITY) {
    this.#source = source;
    this.#sink = sink;
    this.#isLive = isLive;
    this.#pastMax = pastMax;
  }

  get isBehind(): boolean {
    return this.#isBehind;
  }

  async read(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    const run = this.#run;
    try {
      await this.#readPresent(run);
      if (run === this.#run) await this.#readPast(run);
      if (run === this.#run) this.#sink.progress(null);
    } catch (error) {
      if (run === this.#run) this.#sink.failed(error);
    } finally {
      if (run === this.#run) this.#isRunning = false;
    }
  }

  stop(): void {
    this.#run += 1;
    this.#isRunning = false;
  }

  /** Takes new events that the lab has sent. */
  pushed(events: readonly RecordedEvent[]): void {
    if (!this.#isBehind && this.#follows(events)) return this.#deliver(events);
    this.#newest = events;
    if (this.#isBehind) return;
    this.disconnected();
    void this.read();
  }

  /** A reading that is under way ends, so that the next one begins with the events that were missed. */
  disconnected(): void {
    this.stop();
    this.#isBehind = true;
  }

  get #last(): number {
    return this.#has?.last ?? 0;
  }

  /** Whether these events can be delivered next. */
  #follows(events: readonly RecordedEvent[]): boolean {
    const fresh = (events.at(-1)?.id ?? 0) - this.#last;
    return fresh <= 0 || (events[0]!.id <= this.#last + 1 && this.#sink.hasRoomFor(fresh));
  }

  #mustSkip(newestId: number): boolean {
    const missing = newestId - this.#last;
    return this.#isLive && missing > 0 && (missing > inFlightEventsMax || !this.#sink.hasRoomFor(missing));
  }

  #deliver(events: readonly RecordedEvent[]): void {
    const last = this.#last;
    const fresh =
      events[0] !== undefined && events[0].id > last ? events : events.filter(({ id }) => id > last);
    if (fresh.length === 0) return;
    if (this.#has === null) this.#has = { first: fresh[0]!.id, last: fresh.at(-1)!.id };
    else this.#has.last = fresh.at(-1)!.id;
    this.#sink.append(fresh, null);
  }

  async #readPresent(run: number): Promise<void> {
    do {
      const isFromEnd = this.#has === null ? this.#isLive : this.#mustSkip(this.#newest.at(-1)?.id ?? 0);
      await (isFromEnd ? this.#begin(run) : this.#readOn(run));
      if (run !== this.#run) return;
    } while (!this.#follows(this.#newest));
    this.#deliver(this.#newest);
    this.#newest = [];
    this.#isBehind = false;
  }

  /** Reads the events after the last delivered one, or from the beginning. */
  async #readOn(run: number): Promise<void> {
    if (this.#has === null) this.#sink.begin(null);
    for (;;) {
      const { events, last } = await this.#source.page(this.#last);
      if (run !== this.#run) return;
      if (this.#mustSkip(last)) return this.#begin(run);
      this.#deliver(events);
      if (events.length === 0 || events.at(-1)!.id >= last) return;
      if (!this.#isLive) this.#sink.progress({ loaded: events.at(-1)!.id, last });
    }
  }

  async #begin(run: number): Promise<void> {
    const { events, last, start } = await this.#source.piece();
    if (run !== this.#run) return;
    if (this.#has === null) this.#sink.begin(start?.opening ?? null);
    else {
      this.#pastMax = 0;
      this.#sink.skip(start?.opening ?? null);
    }
    this.#sink.append(events, start?.keyframe ?? null);
    this.#has = { first: events[0]?.id ?? last + 1, last };
  }

  /** Reads the past. While one piece is processed, the next one is already requested. */
  async #readPast(run: number): Promise<void> {
    const has = this.#has;
    if (has === null || this.#pastMax === 0) return;
    const until = () => Math.max(1, has.last + 1 - this.#pastMax);
    while (has.first > until()) {
      this.#sink.progress({ loaded: has.last - has.first + 1, last: has.last - until() + 1 });
      const asked = this.#source.piece(has.first);
      // An error of this request is handled when its piece is needed.
      asked.catch(() => undefined);
      await this.#sink.rested();
      const { events, start } = await asked;
      if (run !== this.#run || events[0] === undefined || !this.#sink.hasRoomFor(events.length)) return;
      has.first = events[0].id;
      this.#sink.append(events, start?.keyframe ?? null);
    }
  }
}
