/**
 * Judges the properties under `atEnd` in the states where nothing waits, and so finds deadlocks.
 *
 * Nothing waits when no node must restart, no message must arrive, and no timer would do anything. A lossy link need not
 * deliver what it holds.
 *
 * Nobody has to take a further action. But a property such as "the file has arrived" is false from the start, and counts
 * on the actions. It is broken only when no action is left that would change anything.
 */
import { isUp, type Model, type State } from "../search/model.ts";
import type { Input, Local } from "../search/reactions.ts";
import { holdsFor } from "../search/verdicts.ts";
import { withinDetail } from "../search/within-detail.ts";
import type { FieldWatch } from "./fields.ts";

export class Ends {
  /** The properties that were true at an end with no action left. */
  readonly heldLast = new Set<string>();
  /** Those that were true at an end after an action. */
  readonly held = new Set<string>();
  /** Those that were false at an end, but may count on the actions that were left. */
  readonly deferred = new Set<string>();
  readonly #model: Model;
  readonly #fields: FieldWatch;
  /** By the id of a node's state. */
  readonly #isResting: (boolean | undefined)[] = [];

  constructor(model: Model, fields: FieldWatch) {
    this.#model = model;
    this.#fields = fields;
  }

  /** False when a message or a restart must still come. No renaming changes this. */
  mayEnd(state: State): boolean {
    const { info, restarts } = this.#model.rules;
    return (
      info.atEnd.length > 0 &&
      state.messages.every((message) => this.#model.isLossy(message)) &&
      (!restarts || state.locals.every(({ node }) => isUp(state, node)))
    );
  }

  /** Whether none of the node's timers would do anything. */
  isResting(local: Local): boolean {
    return (this.#isResting[local.id] ??= local.timers.every(({ name }) =>
      this.#doesNothing(local, this.#model.reactions.input("timer", local.node, name)),
    ));
  }

  /** The name of a property that is broken in a state that may end. Null when there is none, or a timer waits. */
  brokenIn(state: State): string | null {
    const model = this.#model;
    if (!state.locals.every((local) => this.isResting(local))) return null;
    const isLast = () =>
      model.offered(state).every((action) => this.#doesNothing(state.locals[action.node]!, action));
    for (const name of model.rules.info.atEnd) {
      if (this.#holds(name, state)) {
        if (state.acts.some((count) => count > 0)) this.held.add(name);
        if (!this.heldLast.has(name) && isLast()) this.heldLast.add(name);
      } else if (this.#holds(name, model.first) || isLast()) return name;
      else this.deferred.add(name);
    }
    return null;
  }

  /** Whether only timers can go on, while a property is false. */
  isWaiting(state: State): boolean {
    const { algorithm, info } = this.#model.rules;
    const all = state.locals.map(({ seen }) => seen.observed);
    return (
      this.mayEnd(state) && info.atEnd.some((name) => !holdsFor(all, algorithm.definition.atEnd![name]!))
    );
  }

  #holds(name: string, { locals }: State): boolean {
    const all = locals.map(({ seen }) => this.#fields.watched(seen));
    return holdsFor(all, this.#model.rules.algorithm.definition.atEnd![name]!);
  }

  /** A timer that only sets itself again does nothing. With time or a seed, a later call may differ from this one. */
  #doesNothing(local: Local, input: Input): boolean {
    const { detail, reactions } = this.#model;
    if (detail.hasTime || detail.seed !== null) return false;
    // The bounds may not allow this step, so it must not ask for more detail.
    const reaction = withinDetail(() => reactions.of(local, input));
    return (
      reaction?.next.seen === local.seen &&
      !reaction.isMistake &&
      reaction.sends.length === 0 &&
      reaction.timers.every(([name, ms]) => ms === null || (input.kind === "timer" && name === input.name))
    );
  }
}
