import type { TimeMs } from "../../../shared/ids.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { FeedSink, FeedSource, SessionFeed } from "./feed.ts";
import { gestureRested } from "../gesture-rest.ts";

/** Somebody who scrubs has moved on within this time, and reading more would only delay the next moment. */
const lingerMs = 150;

/**
 * Reads the events around one moment of a session: first those of the moment itself, then, in turn, those after and
 * before them.
 */
export class PartFeed implements SessionFeed {
  readonly isBehind = false;
  readonly #source: FeedSource;
  readonly #sink: FeedSink;
  readonly #at: TimeMs;
  readonly #reach: number;
  /** Ids of the first and the last event, and of the first one after the moment, once it is here. */
  #has: { first: number; last: number; middle: number | null } | null = null;
  /** Number of the present reading. Starting another one ends it. */
  #run = 0;

  /** `reach`: about this many events are read in each direction. */
  constructor(source: FeedSource, sink: FeedSink, at: TimeMs, reach: number) {
    this.#source = source;
    this.#sink = sink;
    this.#at = at;
    this.#reach = reach;
  }

  async read(): Promise<void> {
    const run = (this.#run += 1);
    const isOver = () => run !== this.#run;
    try {
      if (this.#has === null) await this.#begin(isOver);
      if (this.#has?.middle != null) await new Promise((resolve) => setTimeout(resolve, lingerMs));
      while (!isOver()) {
        const hasMoreAfter = !isOver() && (await this.#readAfter(isOver));
        if (hasMoreAfter) await this.#rest();
        const hasMoreBefore = !isOver() && (await this.#readBefore(isOver));
        if (hasMoreBefore) await this.#rest();
        if (!hasMoreAfter && !hasMoreBefore) break;
      }
      if (!isOver()) this.#sink.progress(null);
    } catch (error) {
      if (!isOver()) this.#sink.failed(error);
    }
  }

  stop(): void {
    this.#run += 1;
  }

  disconnected(): void {
    this.stop();
  }

  async #rest(): Promise<void> {
    await this.#sink.rested();
    await gestureRested();
  }

  async #begin(isOver: () => boolean): Promise<void> {
    const { events, start } = await this.#source.around(this.#at);
    if (isOver() || events[0] === undefined) return;
    this.#sink.begin(start?.opening ?? null);
    this.#sink.append(events, start?.keyframe ?? null);
    this.#has = { first: events[0].id, last: events.at(-1)!.id, middle: this.#middleOf(events) };
    this.#reportProgress();
  }

  /** Returns false when enough has been read. */
  async #readAfter(isOver: () => boolean): Promise<boolean> {
    const has = this.#has;
    if (has === null || has.last - (has.middle ?? has.last) >= this.#reach) return false;
    const { events } = await this.#source.page(has.last);
    const last = events.at(-1);
    if (isOver() || last === undefined) return false;
    has.last = last.id;
    has.middle ??= this.#middleOf(events);
    this.#sink.append(events, null);
    this.#reportProgress();
    return true;
  }

  async #readBefore(isOver: () => boolean): Promise<boolean> {
    const has = this.#has;
    if (has === null || has.first === 1 || (has.middle ?? has.last) - has.first >= this.#reach) return false;
    const { events, start } = await this.#source.piece(has.first);
    if (isOver() || events[0] === undefined) return false;
    has.first = events[0].id;
    this.#sink.append(events, start?.keyframe ?? null);
    this.#reportProgress();
    return true;
  }

  #middleOf(events: readonly RecordedEvent[]): number | null {
    return events.find(({ at }) => at >= this.#at)?.id ?? null;
  }

  #reportProgress(): void {
    const { first, last } = this.#has!;
    this.#sink.progress({ loaded: last - first + 1, last: 2 * this.#reach });
  }
}
