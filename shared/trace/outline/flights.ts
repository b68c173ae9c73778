/** The messages in flight that may carry a copy of a write. */
import type { TimeMs } from "../../ids.ts";
import { texts } from "../../events/detail.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import { count, type Table } from "./journal.ts";
import type { Parts } from "./kind.ts";
import type { FaultStream } from "./fault-stream.ts";
import type { HandMode } from "./hand-mode.ts";
import { isExit } from "../faults/processes.ts";

/** A message that has not arrived after this time counts as lost, unless it waits for a paused node or the hand. */
const flightMsMax = 6_000;

export class Flights {
  readonly #isCarrier: (end: RecordedEvent) => boolean;
  readonly #hand: HandMode;
  /** By message: how many duplicates of it wait besides. */
  readonly #duplicates: Table<string, number>;
  readonly #sends: Table<string, RecordedEvent>;
  readonly #stream: FaultStream;

  constructor({ journal, hand, stream }: Parts, isCarrier: (end: RecordedEvent) => boolean) {
    this.#isCarrier = isCarrier;
    this.#hand = hand;
    this.#duplicates = journal.table();
    this.#sends = journal.table();
    this.#stream = stream;
  }

  /** Returns true when the event ends a flight. */
  take(event: RecordedEvent): boolean {
    const { node, type, message } = event;
    if (node === labLane) return this.#takeAct(event);
    if (message === undefined || !this.#isCarrier(event)) return false;
    if (type === "receive") return this.#endCopy(message);
    if (type !== "send") return this.#sends.delete(message) !== undefined;
    this.#sends.set(message, event);
    return false;
  }

  #endCopy(message: string): boolean {
    if (!this.#duplicates.get(message)) return this.#sends.delete(message) !== undefined;
    count(this.#duplicates, message, -1);
    return false;
  }

  #takeAct(act: RecordedEvent): boolean {
    const { choice, messageId = "" } = detailOf(act, "hand-choice");
    if (choice === "drop") return this.#endCopy(messageId);
    if (choice === "duplicate") count(this.#duplicates, messageId);
    if (!isExit(act) && act.name !== "wipe") return false;
    // By hand, a message may wait for the next life of its receiver.
    if (!this.#hand.isOn) this.#sends.deleteIf(({ peer }) => peer === fieldOf(act, "node"));
    return true;
  }

  pass(now: TimeMs): void {
    const isOld = (at: TimeMs) => this.#hand.ageMs(at, now) > flightMsMax;
    this.#sends.deleteIf(({ at, peer }) => {
      if (!isOld(at)) return false;
      const pause = this.#stream.model.intervals.findLast(
        (each) => each.kind === "paused" && each.node === peer,
      );
      return pause === undefined || (pause.to !== null && isOld(pause.to));
    });
    this.#duplicates.deleteIf((_, message) => !this.#sends.all.has(message));
  }

  /** Whether one that was sent between these times may have the key. */
  mayCarry(key: string, from: TimeMs, to: TimeMs): boolean {
    const hasKey = (send: RecordedEvent) =>
      send.key === undefined ? texts(send.detail?.["keys"] ?? [key]).includes(key) : send.key === key;
    return this.#sends.all.values().some((send) => send.at >= from && send.at <= to && hasKey(send));
  }
}
