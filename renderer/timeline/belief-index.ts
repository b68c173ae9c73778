/** What each node has believed about each other node over time, for the stripes under the lanes. */
import type { NodeId, TimeMs } from "../../shared/ids.ts";
import { none } from "../../shared/lists.ts";
import { labLane, type RecordedEvent } from "../../shared/events/event.ts";
import { Following, type EventLog } from "../../shared/trace/event-log.ts";
import type { MemberStatus } from "../../shared/events/names.ts";
import { isDown, turnOf } from "../../shared/trace/faults/processes.ts";
import { detailOf } from "../../shared/events/typed.ts";

export interface BeliefChange {
  readonly at: TimeMs;
  /** Null when the observer's process ended, because its beliefs ended with it, and where a gap begins. */
  readonly status: MemberStatus | null;
}

export class BeliefIndex {
  readonly #eventLog: EventLog;
  readonly #following: Following;
  /** Changes by "about observer". */
  #changes = new Map<string, BeliefChange[]>();
  /** For each observer, the times at which its processes ended, in the order in which the events arrived. */
  #ends = new Map<NodeId, TimeMs[]>();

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
    return this.#changes.get(`${about} ${observer}`) ?? none;
  }

  #begin(): void {
    this.#changes.clear();
    this.#ends.clear();
    for (const event of this.#eventLog.lasting) this.#take(event);
  }

  #takeOnce(event: RecordedEvent): void {
    if (!this.#eventLog.isLasting(event)) this.#take(event);
  }

  #take(event: RecordedEvent): void {
    const turn = turnOf(event, () => undefined);
    if (turn !== null && isDown(turn.status)) return this.#ended(turn.node, event.at);
    if (event.node === labLane && event.name === "gap") {
      const { node, from = event.at } = detailOf(event, "gap");
      return this.#ended(node as NodeId, from);
    }
    if (event.op !== "membership" || event.name !== "member") return;
    const { about, status } = detailOf(event, "member");
    if (about === undefined || status === undefined) return;
    const name = `${about} ${event.node}`;
    const changes = this.#changes.get(name) ?? [];
    this.#changes.set(name, changes);
    const next = changes[insert(changes, { at: event.at, status }) + 1]?.at ?? Infinity;
    // The last events of a process may arrive after the event of its end.
    const ends = (this.#ends.get(event.node) ?? []).filter((at) => at >= event.at && at < next);
    if (ends.length > 0) insert(changes, { at: Math.min(...ends), status: null });
  }

  #ended(observer: NodeId, at: TimeMs): void {
    this.#ends.set(observer, [...(this.#ends.get(observer) ?? []), at]);
    for (const [name, changes] of this.#changes)
      if (name.endsWith(` ${observer}`)) insert(changes, { at, status: null });
  }
}

/** Inserts a change in the order of time and returns its index. */
function insert(changes: BeliefChange[], change: BeliefChange): number {
  const index = changes.findLastIndex(({ at }) => at <= change.at) + 1;
  changes.splice(index, 0, change);
  return index;
}
