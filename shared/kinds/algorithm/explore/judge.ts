/** Judges the properties in the states of an exploration. They need not be symmetric, so each renamed state is judged too. */
import type { Model, State } from "../search/model.ts";
import { holdsFor, mistake } from "../search/verdicts.ts";
import { SometimesCheck } from "../sometimes.ts";
import { Ends } from "./ends.ts";
import type { Observations } from "./evidence.ts";
import { FieldWatch } from "./fields.ts";
import { seenIn } from "./fingerprints.ts";
import type { Symmetry } from "./symmetry.ts";
import { Recent } from "./visited.ts";

export class StateJudge {
  readonly #model: Model;
  readonly #symmetry: Symmetry;
  /** With it, only the properties under `always` are judged. */
  readonly #isForStory: boolean;
  readonly #fields: FieldWatch;
  readonly #ends: Ends;
  readonly #sometimes: SometimesCheck;
  /** Combinations of the nodes' states in which the properties under `always` are true. */
  readonly #holding = new Recent();

  constructor(model: Model, symmetry: Symmetry, isForStory: boolean) {
    const { algorithm } = model.rules;
    this.#model = model;
    this.#symmetry = symmetry;
    this.#isForStory = isForStory;
    this.#fields = new FieldWatch(algorithm.definition);
    this.#ends = new Ends(model, this.#fields);
    this.#sometimes = new SometimesCheck(algorithm);
  }

  get bytes(): number {
    return this.#fields.bytes;
  }

  get evidence(): Omit<Observations, "handlers"> {
    const { sometimes = [] } = this.#model.rules.info;
    const { held, heldLast, deferred } = this.#ends;
    const { present, missed } = this.#fields;
    const reached = new Set(sometimes.filter((name) => !this.#sometimes.open.includes(name)));
    return { reached, held, heldLast, deferred, present, missed };
  }

  /** The name of a broken property, or `mistake`. Null when all is well. Throws Refuted and CodeError. */
  brokenIn(state: State): string | null {
    return this.brokenAlways(state) ?? this.#brokenAtEnd(state);
  }

  /** The same without the properties under `atEnd`. */
  brokenAlways(state: State): string | null {
    if (state.last?.isMistake === true) return mistake;
    const seen = seenIn(state);
    if (this.#holding.has(seen)) return null;
    const broken = this.#inEachImage(state, (image) => this.#judgeAlways(image));
    if (broken === null) this.#holding.add(seen);
    return broken;
  }

  isWaiting(state: State): boolean {
    return this.#ends.isWaiting(state);
  }

  #judgeAlways({ locals }: State): string | null {
    const { always, algorithm } = this.#model.rules;
    const all = locals.map(({ seen }) => (this.#isForStory ? seen.observed : this.#fields.watched(seen)));
    for (const name of always) if (!holdsFor(all, algorithm.definition.always![name]!)) return name;
    if (!this.#isForStory && this.#sometimes.open.length > 0) this.#sometimes.see(all);
    return null;
  }

  #brokenAtEnd(state: State): string | null {
    const ends = this.#ends;
    if (this.#isForStory || !ends.mayEnd(state)) return null;
    // Most states have a timer that waits under every renaming.
    for (const local of state.locals)
      if (!this.#symmetry.ofLocal(local).some((image) => ends.isResting(image))) return null;
    return this.#inEachImage(state, (image) => ends.brokenIn(image));
  }

  #inEachImage(state: State, brokenIn: (image: State) => string | null): string | null {
    const broken = brokenIn(state);
    if (this.#symmetry.size > 1)
      this.#symmetry.demand(
        (at) => brokenIn({ ...state, locals: this.#symmetry.ofLocals(state.locals, at) }) === broken,
      );
    return broken;
  }
}
