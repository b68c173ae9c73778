/** The margin of each phase: of those that the kind of node has reported in it, the most frequent one. */
import type { PhaseMargin } from "../impact/phases.ts";
import { isSameJson } from "../../text/canonical.ts";
import type { Changes } from "./changes.ts";
import type { Journal, Table } from "./journal.ts";

interface Reported {
  readonly margin: PhaseMargin;
  readonly times: number;
}

export class Margins {
  readonly #changes: Changes;
  /** By the place of the phase, the latest last. */
  readonly #reported: Table<number, readonly Reported[]>;

  constructor(journal: Journal, changes: Changes) {
    this.#changes = changes;
    this.#reported = journal.table();
  }

  /** Call it about once a second. */
  report(margin: PhaseMargin): void {
    const { place } = this.#changes;
    const before = this.#reported.get(place) ?? [];
    const same = before.find((each) => isSameJson(each.margin, margin));
    this.#reported.set(place, [
      ...before.filter((each) => each !== same),
      { margin, times: (same?.times ?? 0) + 1 },
    ]);
  }

  of(place: number): PhaseMargin | undefined {
    return this.#reported.get(place)?.reduce((most, each) => (each.times >= most.times ? each : most)).margin;
  }
}
