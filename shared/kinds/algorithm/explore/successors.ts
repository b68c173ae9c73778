/**
 * The steps that an exploration takes from a state: all that the model offers within the bounds, less those that can
 * only lead to states which other steps reach as early.
 *
 * **A lossy link only grows.** Its messages are always delivered as copies. One that is never delivered is lost, so no
 * step drops one, and a kill stands for every crash between two sends.
 *
 * **Steps of two nodes commute**, unless one takes what the other sends. So after a step, the nodes of a lower rank are
 * asleep: their steps could have come first. No state is lost, and none is found later. Of the last steps of all
 * shortest paths to a state, take that of the highest rank. If it were asleep, the step before it could be last
 * instead, and has a higher rank still. A rank belongs to the node's state, so this also holds under symmetry.
 */
import type { Model, State, Step } from "../search/model.ts";
import type { Input, Local, Reaction } from "../search/reactions.ts";
import type { BoundName, Bounds } from "./bounds.ts";
import type { Fingerprints } from "./fingerprints.ts";
import type { Point } from "./point.ts";
import type { Stale } from "./stale.ts";
import type { Symmetry } from "./symmetry.ts";

export const crashesBetweenSends = ({ rules }: Model, { crashes }: Bounds): boolean =>
  rules.links !== "lossy" && rules.crashes > 0 && crashes > 0;

type Visit = (step: Step, next: Point) => void;

interface Reductions {
  readonly symmetry: Symmetry;
  readonly stale: Stale;
  readonly fingerprints: Fingerprints;
}

const sleepersMax = 30;

export class Successors {
  /** The bounds that have kept a step from being taken. */
  readonly cut = new Set<BoundName>();
  readonly #model: Model;
  readonly #bounds: Bounds;
  readonly #symmetry: Symmetry;
  readonly #stale: Stale;
  readonly #fingerprints: Fingerprints;
  /** It is told of each handler that runs within the bounds. */
  readonly #onRun: (reaction: Reaction) => void;
  /** The reactions that the reductions have seen, by the ids of the node's state and of the input. */
  readonly #known: (Map<number, Reaction> | undefined)[] = [];
  /** Each such action changes the value of the next, so it counts even where it does nothing. */
  readonly #hasUniqueValues: boolean;

  constructor(
    model: Model,
    bounds: Bounds,
    { symmetry, stale, fingerprints }: Reductions,
    onRun: (reaction: Reaction) => void,
  ) {
    this.#onRun = onRun;
    this.#stale = stale;
    this.#model = model;
    this.#bounds = bounds;
    this.#symmetry = symmetry;
    this.#fingerprints = fingerprints;
    this.#hasUniqueValues = model.rules.actions.some(({ values }) => values === "unique");
  }

  /** True when the bound on timeouts has kept a timer from firing. Throws NeedsDetail and Refuted. */
  each(point: Point, visit: Visit): boolean {
    const model = this.#model;
    const { state } = point;
    const { actions, timeouts, crashes } = this.#bounds;
    const mayCrash = model.rules.crashes > 0 && model.mayCrash(state);
    const splits = mayCrash && point.crashes < crashes && model.rules.links !== "lossy";
    for (const message of model.deliveries(state)) this.#handle(point, message, 0, splits, visit);
    let isCut = false;
    for (const timer of model.timers(state)) {
      const { longestMs } = state.locals[timer.node]!.timers.find(({ name }) => name === timer.name)!;
      const isCounted = timeouts !== Infinity && (longestMs >= 1 || state.clock !== null);
      if (isCounted && point.timeouts >= timeouts) isCut = true;
      else this.#handle(point, timer, Number(isCounted), splits, visit);
    }
    if (isCut) this.cut.add("timeouts");
    if (state.acts.reduce((sum, count) => sum + count, 0) < actions)
      for (const action of model.actions(state)) this.#handle(point, action, 0, splits, visit);
    else if (!this.cut.has("actions") && model.actions(state).length > 0) this.cut.add("actions");
    if (mayCrash && point.crashes >= crashes) this.cut.add("crashes");
    else if (mayCrash) for (const kill of model.kills(state)) this.#fault(point, kill, visit);
    if (!state.hasBegun) for (const betrayal of model.betrayals(state)) this.#fault(point, betrayal, visit);
    if (state.locals.some(({ seen }) => !seen.observed.up)) {
      for (const start of model.restarts(state)) this.#fault(point, start, visit);
      for (const drop of model.drops(state)) this.#take(point, drop, 0, 0, visit);
    }
    const us = model.waitUs(state);
    if (us > 0) this.#take(point, { kind: "wait", us }, 0, 0, visit);
    return isCut;
  }

  #fault(point: Point, input: Input, visit: Visit): void {
    this.#reaction(point.state, input);
    this.#take(point, input, 0, 0, visit);
  }

  #reaction(state: State, input: Input): Reaction {
    if (state.clock !== null) return this.#model.next(state, input).last!;
    const local = state.locals[input.node]!;
    return this.#known[local.id]?.get(input.id) ?? this.#meet(local, input);
  }

  #meet(local: Local, input: Input): Reaction {
    const reaction = this.#model.reactions.of(local, input);
    this.#symmetry.check(local, input, reaction);
    this.#stale.see(local, reaction);
    (this.#known[local.id] ??= new Map()).set(input.id, reaction);
    return reaction;
  }

  /** A message, timer or action. With `splits`, also each crash between two of its sends. */
  #handle(point: Point, input: Input, timeouts: number, splits: boolean, visit: Visit): void {
    const model = this.#model;
    const { state, asleep, mover } = point;
    const { kind, node, from } = input;
    if (splits) this.#split(point, input, timeouts, visit);
    const isNew = kind === "action" ? this.#hasUniqueValues : from === mover;
    if (node < sleepersMax && (asleep & (1 << node)) !== 0 && !isNew) return;
    const reaction = this.#reaction(state, input);
    if (this.#isIdle(state, input, reaction)) return this.#onRun(reaction);
    const isCopied = kind === "message" && model.isLossy(input);
    const sleepers = state.clock === null ? this.#sleepers(state, input, isCopied) : 0;
    if (isCopied) this.#take(point, { kind: "copy", of: input }, timeouts, sleepers, visit);
    // With time, a link is not a set, and copies alone would fill it.
    if (!isCopied || state.clock !== null) this.#take(point, input, timeouts, sleepers, visit);
  }

  #split(point: Point, input: Input, timeouts: number, visit: Visit): void {
    const { next, sends } = this.#reaction(point.state, input);
    if (sends.length === 0) return;
    if (this.#symmetry.size > 1) {
      const kill = this.#model.reactions.input("kill", input.node);
      if (this.#known[next.id]?.has(kill.id) !== true) this.#meet(next, kill);
    }
    for (let count = 0; count < sends.length; count++)
      this.#take(point, { kind: "crash", of: input, sends: count }, timeouts, 0, visit);
  }

  /** True when the step changes nothing, or only uses up an action. */
  #isIdle({ locals, messages, clock }: State, input: Input, { next, sends, isMistake }: Reaction): boolean {
    if (next !== locals[input.node] || isMistake || clock !== null) return false;
    if (input.kind === "action") return sends.length === 0 && !this.#hasUniqueValues;
    if (input.kind !== "message" || !this.#model.isSingle(input)) return false;
    for (const sent of sends)
      if (!this.#model.isSingle(sent) || !(messages.includes(sent) || this.#stale.isStale(locals, sent)))
        return false;
    return true;
  }

  /** The sender of a message that leaves its link stays awake: before this step, that link may have been full. */
  #sleepers({ locals }: State, { node, from }: Input, isCopied: boolean): number {
    const rank = this.#fingerprints.rankOf(locals[node]!);
    let sleepers = 0;
    for (let other = 0; other < Math.min(locals.length, sleepersMax); other++)
      if ((isCopied || other !== from) && this.#fingerprints.rankOf(locals[other]!) < rank)
        sleepers |= 1 << other;
    return sleepers;
  }

  #take(point: Point, step: Step, timeouts: number, asleep: number, visit: Visit): void {
    const whole = this.#model.next(point.state, step);
    if (this.#overflows(whole)) return void this.cut.add("waiting");
    if (whole.last !== null && step.kind !== "crash") this.#onRun(whole.last);
    const mover = whole.last?.next.node ?? 0;
    // The new messages stand last, and the step may have taken one before them.
    const state = this.#stale.without(whole, mover, point.state.messages.length - 1);
    const isCrash = (step.kind === "kill" || step.kind === "crash") && this.#bounds.crashes !== Infinity;
    visit(step, {
      state,
      timeouts: point.timeouts + timeouts,
      crashes: point.crashes + Number(isCrash),
      asleep,
      mover,
    });
  }

  #overflows({ last, messages }: State): boolean {
    const { waiting } = this.#bounds;
    if (last === null || messages.length <= waiting) return false;
    for (const sent of last.sends) {
      if (this.#model.isSingle(sent)) continue;
      let count = 0;
      for (const { from, node } of messages) if (from === sent.from && node === sent.node) count += 1;
      if (count > waiting) return true;
    }
    return false;
  }
}
