/** What each node has believed about each other node over time, for the stripes under the lanes. */
import type { NodeId, TimeMs } from "../../shared/ids.ts";
import { none } from "../../shared/lists.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { Following, type EventLog } from "../../shared/trace/event-log.ts";
import type { MemberStatus } from "../../shared/events/names.ts";
import { type Band, bands } from "../../shared/trace/faults/bands.ts";
import { detailOf } from "../../shared/events/typed.ts";

export interface BeliefChange {
  readonly at: TimeMs;
  /** Null when the observer's process ended, because its beliefs ended with it, and where a gap begins. */
  readonly status: MemberStatus | null;
}

export class BeliefIndex {
  readonly #eventLog: EventLog;
  readonly #following: Following;
  /** By "about observer": the reported beliefs, and the same with their ends for these bands. */
  readonly #pairs = new Map<
    string,
    { beliefs: BeliefChange[]; changes?: BeliefChange[]; bands?: readonly Band[] }
  >();

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
    this.#following = new Following(eventLog, {
      again: () => this.#begin(),
      earlier: (events) => events.forEach((event) => this.#takeOnce(event)),
      later: (event) => this.#takeOnce(event),
    });
    this.#begin();
  }

  /** Changes of one observer's belief about a node, oldest first. */
  of(about: NodeId, observer: NodeId): readonly BeliefChange[] {
    this.#following.catchUp();
    const [pair, all] = [this.#pairs.get(`${about} ${observer}`), bands(this.#eventLog)];
    if (pair === undefined) return none;
    if (pair.bands !== all) {
      const ends = all
        .filter((band) => (band.kind === "down" || band.kind === "gap") && band.node === observer)
        .flatMap((band) => (band.kind === "down" ? band.signs.map(({ at }) => at) : band.from));
      pair.changes = [...pair.beliefs, ...ends.map((at) => ({ at, status: null }))].sort(
        (a, b) => a.at - b.at,
      );
      pair.bands = all;
    }
    return pair.changes!;
  }

  #begin(): void {
    this.#pairs.clear();
    for (const event of this.#eventLog.lasting) this.#take(event);
  }

  #takeOnce(event: RecordedEvent): void {
    if (!this.#eventLog.isLasting(event)) this.#take(event);
  }

  #take(event: RecordedEvent): void {
    if (event.op !== "membership" || event.name !== "member") return;
    const { about, status } = detailOf(event, "member");
    if (about === undefined || status === undefined) return;
    const name = `${about} ${event.node}`;
    const beliefs = this.#pairs.get(name)?.beliefs ?? [];
    beliefs.push({ at: event.at, status });
    this.#pairs.set(name, { beliefs });
  }
}
