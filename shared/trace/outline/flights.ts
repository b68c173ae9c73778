/** The messages in flight that may carry a copy of a write. */
import type { TimeMs } from "../../ids.ts";
import { texts } from "../detail.ts";
import { labLane, type RecordedEvent } from "../event.ts";
import { fieldOf } from "../typed.ts";
import type { Journal, Table } from "./journal.ts";

/** A message that has not arrived after this time counts as lost, unless it waits for a paused node. */
const flightMsMax = 6_000;

export class Flights {
  readonly #isCarrier: (end: RecordedEvent) => boolean;
  readonly #sends: Table<string, RecordedEvent>;
  /** For each node that was paused: when it went on. */
  readonly #resumed: Table<string, TimeMs>;

  constructor(journal: Journal, isCarrier: (end: RecordedEvent) => boolean) {
    this.#isCarrier = isCarrier;
    this.#sends = journal.table();
    this.#resumed = journal.table();
  }

  /** Returns true when the event ends a flight. */
  take(event: RecordedEvent): boolean {
    const { node, type, message } = event;
    if (node === labLane) return this.#takeAct(event);
    if (message === undefined || !this.#isCarrier(event)) return false;
    if (type !== "send") return this.#sends.delete(message) !== undefined;
    this.#sends.set(message, event);
    return false;
  }

  #takeAct(act: RecordedEvent): boolean {
    const [{ name, at }, node = ""] = [act, fieldOf(act, "node")];
    if (name === "pause" || name === "resume") this.#resumed.set(node, name === "pause" ? Infinity : at);
    if (name !== "exited" && name !== "wipe") return false;
    this.#resumed.delete(node);
    this.#sends.deleteIf(({ peer }) => peer === node);
    return true;
  }

  pass(now: TimeMs): void {
    this.#sends.deleteIf(({ at, peer }) => now - Math.max(at, this.#resumed.get(peer) ?? 0) > flightMsMax);
  }

  /** Whether one that was sent between these times may have the key. */
  mayCarry(key: string, from: TimeMs, to: TimeMs): boolean {
    const hasKey = (send: RecordedEvent) =>
      send.key === undefined ? texts(send.detail?.["keys"] ?? [key]).includes(key) : send.key === key;
    return this.#sends.all.values().some((send) => send.at >= from && send.at <= to && hasKey(send));
  }
}
