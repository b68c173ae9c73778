/** What the replicas held during a session. It asks the kind's reader, as the views do, and reads no event itself. */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { faultEvent } from "../../faults/table.ts";
import type { Key, NodeId } from "../../ids.ts";
import { readerOf } from "../../kinds/readers.ts";
import { EventLog, timeOrder } from "../../trace/event-log.ts";
import type { KeyVersions, Stored } from "../../trace/keys/versions.ts";

export const movesKeys = ({ node, name }: RecordedEvent): boolean =>
  node === labLane && faultEvent(name)?.movesKeys === true;

const dotsOf = (stored: Stored | undefined): string[] => stored?.versions.map(({ dot }) => dot) ?? [];

export class Replicas {
  readonly #eventLog: EventLog;
  readonly #lastMove: RecordedEvent | undefined;
  readonly #keys = new Map<string, KeyVersions>();

  /** `events` are in the order of time. */
  constructor(events: readonly RecordedEvent[]) {
    this.#eventLog = EventLog.of(events);
    this.#lastMove = events.findLast(movesKeys);
  }

  dotsAt(key: string, node: NodeId, moment: RecordedEvent): string[] {
    const history = this.#versionsOf(key).stored.get(node);
    return dotsOf(history?.findLast(({ event }) => timeOrder(event, moment) <= 0));
  }

  /**
   * The versions at the end, of the nodes that have ever had the key. How far a change of the ring or of a disk has got
   * by then depends on timing. So after such a change, a node counts only once it has stored the key again.
   */
  atEnd(key: string): Map<NodeId, readonly string[]> {
    const { stored, unknownAt = [] } = this.#versionsOf(key);
    const move = this.#lastMove;
    const held = new Map<NodeId, readonly string[]>();
    for (const [node, history] of stored) {
      const last = history.findLast(({ event }) => event.key === key);
      if (
        last !== undefined &&
        !unknownAt.includes(node) &&
        (move === undefined || timeOrder(move, last.event) < 0)
      )
        held.set(node, dotsOf(history.at(-1)));
    }
    return held;
  }

  #versionsOf(key: string): KeyVersions {
    if (!this.#keys.has(key))
      this.#keys.set(key, readerOf(this.#eventLog).versionsAt(this.#eventLog, key as Key, null));
    return this.#keys.get(key)!;
  }
}
