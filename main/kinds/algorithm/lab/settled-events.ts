/**
 * Puts the events of a running cluster into the order of time. The lab gets those of different nodes in any order, and a
 * property that saw an effect before its cause would raise a false alarm.
 */
import type { TimeMs } from "../../../../shared/ids.ts";
import { labLane, type RecordedEvent } from "../../../../shared/events/event.ts";
import { timeOrder } from "../../../../shared/trace/event-log.ts";
import { exitOf, isExit } from "../../../../shared/trace/faults/processes.ts";

export class SettledEvents {
  readonly #waiting: RecordedEvent[] = [];
  /** The number of the newest message that each life is known to have sent, by the first part of its messages' ids. */
  readonly #sent = new Map<string, number>();
  /** When each node last ended. Nothing from before then is still to come. */
  readonly #endedAt = new Map<unknown, TimeMs>();

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  /** Of the lab's own events, it keeps only the ends of processes. */
  add(events: readonly RecordedEvent[]): void {
    for (const event of events) {
      const { node, type, at, message } = event;
      if (node === labLane && !isExit(event)) continue;
      if (node === labLane) this.#endedAt.set(exitOf(event)!.node, at);
      if (type === "send") this.#sent.set(...partsOf(message!));
      else this.#waiting.push(event);
    }
  }

  /**
   * Takes the events up to a time until which every running node has reported. A node may have been paused between a
   * send and its report, so they end before a receipt whose send is missing.
   */
  takeUntil(at: TimeMs): RecordedEvent[] {
    const end = this.#waiting.sort(timeOrder).findIndex((event) => event.at > at || this.#lacksSend(event));
    return this.#waiting.splice(0, end === -1 ? Infinity : end);
  }

  #lacksSend({ type, message, peer }: RecordedEvent): boolean {
    if (type !== "receive") return false;
    const [sender, number] = partsOf(message!);
    return (this.#sent.get(sender) ?? 0) < number && (this.#endedAt.get(peer) ?? 0) < partsOf(sender)[1];
  }
}

/** A message's id is "node.life.number", and a life is its start time. This splits off the last part. */
function partsOf(id: string): [string, number] {
  const dot = id.lastIndexOf(".");
  return [id.slice(0, dot), Number(id.slice(dot + 1))];
}
