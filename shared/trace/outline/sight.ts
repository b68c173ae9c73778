/** Whether the recording has all that the nodes do. No write may be called lost or missed across a gap in it. */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { isPresent } from "../state/present.ts";
import { fieldOf } from "../../events/typed.ts";
import type { Journal, Table } from "./journal.ts";

export class Sight {
  readonly #unheard: Table<string, true>;

  constructor(journal: Journal) {
    this.#unheard = journal.table();
  }

  get isWhole(): boolean {
    return this.#unheard.all.size === 0;
  }

  /** Returns true when the event begins or ends a gap. */
  take(event: RecordedEvent): boolean {
    const { name } = event;
    if (name === "limited" && fieldOf(event, "what") === "excerpt") {
      if (fieldOf(event, "isOver")) this.#unheard.delete(labLane);
      else this.#unheard.set(labLane, true);
      return true;
    }
    if (event.node !== labLane) return isPresent(event);
    const node = fieldOf(event, "node") ?? "";
    if (name === "disconnected") this.#unheard.set(node, true);
    else if (name === "connected" || name === "node-removed") this.#unheard.delete(node);
    return name === "disconnected" || name === "connected" || name === "gap";
  }
}
