/** Whether messages are delivered by hand. Meanwhile nothing grows old: it may wait for as long as its user likes. */
import type { TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { fieldOf, isLab } from "../../events/typed.ts";
import type { Cell, Journal } from "./journal.ts";

export class HandMode {
  readonly #endedAt: Cell<TimeMs>;

  constructor(journal: Journal) {
    this.#endedAt = journal.cell(-Infinity);
  }

  get isOn(): boolean {
    return this.#endedAt.value === Infinity;
  }

  take(event: RecordedEvent): void {
    if (isLab(event, "hand-mode")) this.#endedAt.value = fieldOf(event, "on") === true ? Infinity : event.at;
  }

  /** For how long something that began at `at` has been left to itself. */
  ageMs(at: TimeMs, now: TimeMs): number {
    return now - Math.max(at, this.#endedAt.value);
  }
}
