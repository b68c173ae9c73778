/**
 * Counts messages for each ordered pair of nodes, from the events and up to any moment. It is the same for live and
 * recorded sessions.
 */
import { memoise } from "../../shared/memoise.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { Following, type EventLog, insertSorted, joined, lowerBound } from "../../shared/trace/event-log.ts";
import { detailOf } from "../../shared/events/typed.ts";
import { pairName } from "../base/nodes.ts";

interface Times {
  sent: number[];
  blocked: number[];
  lost: number[];
}

interface Tally {
  readonly sent: number;
  /** Messages that a partition or a blocked link dropped. */
  readonly blocked: number;
  /** Messages that were lost by chance, or because the receiver did not run. */
  readonly lost: number;
}

const nothing: Tally = { sent: 0, blocked: 0, lost: 0 };

const kinds = ["sent", "blocked", "lost"] as const;
const inTime = (a: number, b: number) => a - b;

class LinkTally {
  readonly #following: Following;
  #pairs = new Map<string, Times>();

  constructor(eventLog: EventLog) {
    this.#following = new Following(eventLog, {
      again: () => this.#pairs.clear(),
      earlier: (events) => this.#countEarlier(events),
      later: (event) => this.#count(event),
    });
  }

  /** The counts of a link up to the time `at`. */
  on(from: string, to: string, at: number): Tally {
    this.#following.catchUp();
    const times = this.#pairs.get(pairName(from, to));
    if (times === undefined) return nothing;
    const upTo = (list: readonly number[]) => lowerBound(list, (time) => time <= at);
    return { sent: upTo(times.sent), blocked: upTo(times.blocked), lost: upTo(times.lost) };
  }

  #countEarlier(events: readonly RecordedEvent[]): void {
    const later = this.#pairs;
    this.#pairs = new Map();
    for (const event of events) this.#count(event);
    for (const [name, times] of later) {
      const earlier = this.#pairs.get(name);
      if (earlier !== undefined)
        for (const kind of kinds) times[kind] = joined(earlier[kind], times[kind], inTime);
      this.#pairs.set(name, times);
    }
  }

  #count(event: RecordedEvent): void {
    if ((event.type !== "send" && event.type !== "lost") || event.peer === undefined) return;
    const name = pairName(event.node, event.peer);
    let times = this.#pairs.get(name);
    if (times === undefined) this.#pairs.set(name, (times = { sent: [], blocked: [], lost: [] }));
    if (event.type === "send") insertSorted(times.sent, event.at, inTime);
    else
      insertSorted(
        detailOf(event, "lost").reason === "blocked" ? times.blocked : times.lost,
        event.at,
        inTime,
      );
  }
}

export const tallyOf = memoise((eventLog: EventLog) => new LinkTally(eventLog));
