/**
 * The streaming form of the fault model (../faults/intervals.ts): its state as of the event that the outline is taking.
 * It keeps only the few events that change the model, and folds them again when the journal has undone one.
 *
 * So it grows with the faults, unlike the rows. Whoever holds an outline keeps these events anyway: an event log, or the
 * keyframes of a long session.
 */
import type { RecordedEvent } from "../../events/event.ts";
import { changesModel, FaultModel } from "../faults/intervals.ts";
import type { Cell, Journal } from "./journal.ts";

export class FaultStream {
  readonly #changes: RecordedEvent[] = [];
  readonly #count: Cell<number>;
  #model = new FaultModel();

  constructor(journal: Journal) {
    this.#count = journal.cell(0);
  }

  get model(): FaultModel {
    if (this.#count.value < this.#changes.length) {
      this.#changes.length = this.#count.value;
      this.#model = new FaultModel();
      for (const event of this.#changes) this.#model.take(event);
    }
    return this.#model;
  }

  /** Returns false for an event that cannot change the model. */
  take(event: RecordedEvent): boolean {
    if (!changesModel(event)) return false;
    this.model.take(event);
    this.#count.value = this.#changes.push(event);
    return true;
  }
}
