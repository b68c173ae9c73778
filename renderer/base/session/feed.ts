import type { TimeMs } from "../../../shared/ids.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { Keyframe, Opening } from "../../../shared/trace/event-log.ts";
import type { PieceStart } from "../../../shared/trace/state/keyframes.ts";

/** Receives the events of a feed. */
export interface FeedSink {
  /** Forgets all events so far. The session begins again, from its beginning or with the present. */
  begin(opening: Opening | null): void;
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
  /** Of the live session, the newest events. When there are twice as many, the older half leaves the memory. */
  readonly kept: number;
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
  /** Takes new events that the lab has sent. */
  pushed(events: readonly RecordedEvent[]): void;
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

/** If more events than this are missing, the feed shows the present first instead of reading them. */
const gapMax = 20_000;

/**
 * Reads one session. A recording is read from its beginning. The live session is read from its end: first the present,
 * then its past in pieces, while the lab sends new events. Of a long past, only the newest part is read.
 *
 * Events that the lab sends before the present has been read have to wait. Ids that were already delivered are dropped,
 * so no event comes twice. After a lost connection, reading continues after the last id, so no event is missed.
 */
export class Feed implements SessionFeed {
  readonly #source: FeedSource;
  readonly #sink: FeedSink;
  readonly #isLive: boolean;
  /** Ids of the first and the last delivered event; null before the first delivery. */
  #has: { first: number; last: number } | null = null;
  #isBehind = true;
  #waiting: RecordedEvent[] = [];
  /** Number of the present reading. Starting another one ends it. */
  #run = 0;
  #isRunning = false;
  readonly #pastMax: number;

  /** `pastMax`: about this many events of the past are read. */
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
      if (run !== this.#run) return;
      // Reading the missing pages will also return these events.
      this.#waiting = [];
      this.#sink.failed(error);
    } finally {
      if (run === this.#run) this.#isRunning = false;
    }
  }

  /** Skips the events that have not arrived yet, and continues with the present. */
  async skipToNow(): Promise<void> {
    this.stop();
    this.#isBehind = true;
    this.#has = null;
    await this.read();
  }

  stop(): void {
    this.#run += 1;
    this.#isRunning = false;
  }

  pushed(events: readonly RecordedEvent[]): void {
    if (this.#isBehind) this.#waiting.push(...events);
    else this.#deliver(events);
  }

  /** A reading that is under way ends, so that the next one begins with the events that were missed. */
  disconnected(): void {
    this.stop();
    this.#isBehind = true;
  }

  #deliver(events: readonly RecordedEvent[]): void {
    const last = this.#has?.last ?? 0;
    const fresh =
      events[0] !== undefined && events[0].id > last ? events : events.filter(({ id }) => id > last);
    if (fresh.length === 0) return;
    if (this.#has === null) this.#has = { first: fresh[0]!.id, last: fresh.at(-1)!.id };
    else this.#has.last = fresh.at(-1)!.id;
    this.#sink.append(fresh, null);
  }

  async #readPresent(run: number): Promise<void> {
    if (this.#has !== null || !this.#isLive) await this.#readOn(run);
    else await this.#begin(run);
    if (run !== this.#run) return;
    this.#deliver(this.#waiting);
    this.#waiting = [];
    this.#isBehind = false;
  }

  /** Reads the events after the last delivered one, or from the beginning. */
  async #readOn(run: number): Promise<void> {
    if (this.#has === null) this.#sink.begin(null);
    for (;;) {
      const after = this.#has?.last ?? 0;
      const { events, last } = await this.#source.page(after);
      if (run !== this.#run) return;
      if (this.#isLive && last - after > gapMax) return this.#begin(run);
      this.#deliver(events);
      if (events.length === 0 || events.at(-1)!.id >= last) return;
      this.#sink.progress({ loaded: events.at(-1)!.id, last });
    }
  }

  async #begin(run: number): Promise<void> {
    const { events, last, start } = await this.#source.piece();
    if (run !== this.#run) return;
    this.#sink.begin(start?.opening ?? null);
    this.#sink.append(events, start?.keyframe ?? null);
    this.#has = { first: events[0]?.id ?? last + 1, last };
  }

  /** Reads the past. While one piece is processed, the next one is already requested. */
  async #readPast(run: number): Promise<void> {
    const has = this.#has;
    if (has === null) return;
    const until = Math.max(1, has.last - this.#pastMax);
    if (has.first <= until) return;
    const reportProgress = () =>
      this.#sink.progress({ loaded: has.last - has.first + 1, last: has.last - until + 1 });
    reportProgress();
    for (let asked = this.#source.piece(has.first); ; asked = this.#source.piece(has.first)) {
      // An error of this request is handled when its piece is needed.
      asked.catch(() => undefined);
      await this.#sink.rested();
      const { events, start } = await asked;
      if (run !== this.#run || events[0] === undefined) return;
      has.first = events[0].id;
      this.#sink.append(events, start?.keyframe ?? null);
      if (has.first <= until) return;
      reportProgress();
    }
  }
}
