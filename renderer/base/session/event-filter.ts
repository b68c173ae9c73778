/**
 * Finds events by operation, node, key and text. It works in slices, so that a million events do not block the window.
 */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { type EventLog, lowerBound } from "../../../shared/trace/event-log.ts";
import { type FilterTerms, matcherOf } from "../../../shared/trace/search/matcher.ts";
import type { Causality } from "../../../shared/trace/order/causality.ts";

/**
 * The events of an event log that match, in their order. If the event log began with the present, the newest are found
 * first.
 */
export class EventFilter {
  matches: RecordedEvent[] = [];
  /** Number of found events that were inserted before others. */
  earlier = 0;
  /** The range that has been filtered, in positions as `Following` counts them. */
  #start: number;
  #end: number;
  #epoch: number;
  readonly #eventLog: EventLog;
  readonly #isMatch: (event: RecordedEvent) => boolean;

  constructor(terms: FilterTerms, eventLog: EventLog, order?: Causality) {
    this.#eventLog = eventLog;
    this.#isMatch = matcherOf(terms, { eventLog, ...(order && { order }) });
    this.#epoch = eventLog.epoch;
    this.#start = this.#end =
      eventLog.opening === null ? -eventLog.earlier : eventLog.size - eventLog.earlier;
  }

  /** Number of filtered events. */
  get scanned(): number {
    return this.#end - this.#start;
  }

  /** Filters up to `limit` more events. Returns true when some are left. */
  advance(limit: number): boolean {
    const { all, earlier, epoch } = this.#eventLog;
    if (epoch !== this.#epoch) {
      // An event arrived out of order and moved the events after it.
      this.#epoch = epoch;
      this.#start = this.#end = -earlier;
      [this.matches, this.earlier] = [[], 0];
    }
    const after = this.#end + earlier;
    const newer = all.slice(after, after + limit);
    this.#end += newer.length;
    const before = this.#start + earlier;
    const older = all.slice(Math.max(0, before - limit + newer.length), before);
    this.#start -= older.length;
    const found = older.filter(this.#isMatch);
    if (this.matches.length > 0) this.earlier += found.length;
    if (found.length > 0) this.matches = found.concat(this.matches);
    for (const event of newer) if (this.#isMatch(event)) this.matches.push(event);
    return this.scanned < all.length;
  }

  /** The event on a row of the filtered list. */
  at(row: number): RecordedEvent | undefined {
    return this.matches[row];
  }

  /** The first row whose event has this id or a later one. */
  rowOf(id: number): number {
    return lowerBound(this.matches, (event) => event.id < id);
  }
}
