/**
 * A model with all that searches have worked out about its states. It only saves time: no search takes another course
 * because an earlier one has filled it.
 */
import { Cells, type View, views } from "./cells.ts";
import type { Model, State } from "./model.ts";
import { moveOf } from "./moves.ts";
import type { Reaction, Seen } from "./reactions.ts";
import { Verdicts } from "./verdicts.ts";

export class SearchCache {
  readonly model: Model;
  readonly verdicts: Verdicts;
  readonly #cells = new Map<View, Cells>();
  readonly #moves = new WeakMap<Reaction, number>();

  constructor(model: Model) {
    this.model = model;
    this.verdicts = new Verdicts(model.rules);
  }

  cellOf(state: State, view: View): number {
    if (!this.#cells.has(view)) this.#cells.set(view, new Cells(this.model.rules, views[view]));
    return this.#cells.get(view)!.of(state);
  }

  moveOf(before: Seen, reaction: Reaction): number {
    let move = this.#moves.get(reaction);
    if (move === undefined) {
      move = moveOf(before, reaction.next.seen, reaction.handler, this.model.rules.nodes);
      this.#moves.set(reaction, move);
    }
    return move;
  }
}
