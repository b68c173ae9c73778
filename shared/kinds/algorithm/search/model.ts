/**
 * The model that searches walk: the states of a cluster, and the steps of Step by hand between them.
 *
 * It offers only steps that keep the algorithm's assumptions. It is hundreds of times faster than the simulator, because
 * it records nothing and remembers what each handler did (./reactions.ts). It is not the judge: what a search finds is
 * written as a scenario by hand, and counts only if the simulator breaks the property too (./replay.ts).
 *
 * States have as little detail as the file needs. Most files use `random()` only for the length of a timer. Such a
 * handler is tried with three answers, or more if it draws several numbers, and its timer stands for all lengths. If
 * anything else differs, the search begins again with the real numbers of one seed. A fixed answer would be simpler,
 * but it would make two nonces equal. Time enters only with `maxDelay` or `now()`.
 */
import { type Clock, dueUsOf, leastUs, readyUs, wallOf } from "./clock.ts";
import { type Detail, type Input, type Local, NeedsDetail, type Reaction, Reactions } from "./reactions.ts";
import type { Rules } from "./rules.ts";

export type Step =
  | Input
  /** Delivers a message of a lossy link, and leaves a copy waiting. */
  | { readonly kind: "copy"; readonly of: Input }
  | { readonly kind: "drop"; readonly of: Input }
  /** The node handles the input, and crashes when so many of its messages have left. */
  | { readonly kind: "crash"; readonly of: Input; readonly sends: number }
  | { readonly kind: "wait"; readonly us: number };

export interface State {
  readonly locals: readonly Local[];
  /** The oldest first. Without time, a lossy link holds equal messages once, because it may copy them anyway. */
  readonly messages: readonly Input[];
  /** How often each action of the rules has happened. */
  readonly acts: readonly number[];
  /** Traitors are chosen before anything else happens. */
  readonly hasBegun: boolean;
  readonly clock: Clock | null;
  /** What the handler of the last step did. It is not part of the state's identity. */
  readonly last: Reaction | null;
}

export const inputOf = (step: Step): Input | null =>
  step.kind === "wait" ? null : "of" in step ? step.of : step;

/** The detail with which a search begins. */
export const leastDetail = ({ maxDelay }: Pick<Rules, "maxDelay">): Detail => ({
  seed: null,
  hasTime: maxDelay !== null,
});

/** The detail with which it begins again. */
export const moreDetail = (detail: Detail, { of }: Pick<NeedsDetail, "of">, seed: number): Detail =>
  of === "now" ? { ...detail, hasTime: true } : { ...detail, seed };

/** Calls `search` with a model, and again with one that has more detail if a handler needs that. */
export function withModel<Result>(
  rules: Rules,
  seed: number,
  search: (model: Model, needed: readonly NeedsDetail[]) => Result,
): Result {
  const needed: NeedsDetail[] = [];
  for (let detail = leastDetail(rules); ;) {
    try {
      return search(new Model(rules, detail), needed);
    } catch (error) {
      if (!(error instanceof NeedsDetail)) throw error;
      needed.push(error);
      detail = moreDetail(detail, error, seed);
    }
  }
}

export class Model {
  readonly rules: Rules;
  readonly detail: Detail;
  readonly reactions: Reactions;
  /** All nodes have started. */
  readonly first: State;
  /** What they did then, in the order of the nodes. */
  readonly starts: readonly Reaction[];
  readonly #timers: readonly ReadonlyMap<string, Input>[];
  readonly #own: readonly Readonly<Record<"start" | "kill" | "betray", Input>>[];
  /** By the index of the action, and for unique values by the number of actions so far. */
  readonly #actions: Input[][][];
  readonly #maxDelayUs: number;

  /** Throws NeedsDetail, like every method that may run a handler. `isThorough`: with more answers of `random()`. */
  constructor(rules: Rules, detail: Detail, isThorough = false) {
    const { nodes, info, actions, maxDelay } = rules;
    const reactions = (this.reactions = new Reactions(rules, detail, isThorough));
    this.rules = rules;
    this.detail = detail;
    this.#maxDelayUs = maxDelay === null ? Infinity : Math.floor(maxDelay * 1_000);
    this.#timers = nodes.map(
      (_, node) => new Map(info.timers.map((name) => [name, reactions.input("timer", node, name)])),
    );
    this.#own = nodes.map((_, node) => ({
      start: reactions.input("start", node),
      kill: reactions.input("kill", node),
      betray: reactions.input("betray", node),
    }));
    this.#actions = actions.map(() => []);
    const dueUs = Array.from({ length: nodes.length * info.timers.length }, () => Infinity);
    let state: State = {
      locals: nodes.map((_, node) => reactions.unstarted(node)),
      messages: [],
      acts: actions.map(() => 0),
      hasBegun: false,
      clock: detail.hasTime ? { nowUs: 0, sentUs: [], dueUs } : null,
      last: null,
    };
    this.starts = this.#own.map(({ start }) => (state = this.#handled(state, start, Infinity)).last!);
    const last = this.starts.find(({ isMistake }) => isMistake) ?? null;
    this.first = {
      ...state,
      hasBegun: false,
      last,
      clock: state.clock && { ...state.clock, nowUs: readyUs },
    };
  }

  /** True when the message may be lost or repeated. */
  isLossy({ from, node }: Input): boolean {
    return this.rules.links === "lossy" && from !== node;
  }

  /** True when its link holds equal messages once. */
  isSingle(message: Input): boolean {
    return !this.detail.hasTime && this.isLossy(message);
  }

  /** The messages that may arrive now. */
  deliveries(state: State, isWanted: (message: Input) => boolean = () => true): Input[] {
    const { messages, clock } = state;
    const found: Input[] = [];
    for (let at = 0; at < messages.length; at++) {
      const message = messages[at]!;
      if (!isWanted(message) || !isUp(state, message.node)) continue;
      if (!this.isSingle(message) && !this.#isFirst(messages, at)) continue;
      if (clock === null || this.#earlier(state, message) === null) found.push(message);
    }
    return found;
  }

  /** False when an equal message, or one that it must not overtake, stands before the one at this index. */
  #isFirst(messages: readonly Input[], index: number): boolean {
    const message = messages[index]!;
    const { from, node } = message;
    const keepsOrder = from === node || this.rules.links === "fifo";
    for (let at = 0; at < index; at++) {
      const older = messages[at]!;
      if (keepsOrder ? older.from === from && older.node === node : older === message) return false;
    }
    return true;
  }

  timers(state: State): Input[] {
    const timers: Input[] = [];
    for (const { node, timers: set } of state.locals)
      for (const { name } of set) {
        const timer = this.#timers[node]!.get(name)!;
        if (this.before(state, timer) === null) timers.push(timer);
      }
    return timers;
  }

  actions(state: State): Input[] {
    return this.offered(state).filter((action) => this.before(state, action) === null);
  }

  /** The actions that have not been used up, on running nodes. Time may stand in their way. */
  offered(state: State): Input[] {
    const { actions } = this.rules;
    const count = actions.reduce(
      (sum, { values }, at) => sum + (values === "unique" ? state.acts[at]! : 0),
      0,
    );
    const offered: Input[] = [];
    for (const [at, { name, times, nodes, values = [undefined] }] of actions.entries()) {
      if (state.acts[at]! >= times) continue;
      const given = values === "unique" ? [`v${count + 1}`] : values;
      const all = (this.#actions[at]![values === "unique" ? count : 0] ??= nodes.flatMap((node) =>
        given.map((value) => this.reactions.input("action", node, name, -1, value)),
      ));
      for (const action of all) if (isUp(state, action.node)) offered.push(action);
    }
    return offered;
  }

  mayCrash({ locals }: State): boolean {
    return locals.filter(({ seen }) => !seen.observed.up).length < this.rules.crashes;
  }

  kills(state: State): Input[] {
    return this.mayCrash(state)
      ? this.#own.filter((_, node) => isUp(state, node)).map(({ kill }) => kill)
      : [];
  }

  restarts(state: State): Input[] {
    const down = this.rules.restarts ? this.#own.filter((_, node) => !isUp(state, node)) : [];
    return down.map(({ start }) => start).filter((start) => this.before(state, start) === null);
  }

  betrayals({ locals, hasBegun }: State): Input[] {
    const loyal = locals.filter(({ seen }) => !seen.observed.traitor);
    const isFull = locals.length - loyal.length >= this.rules.traitors;
    return hasBegun || isFull ? [] : loyal.map(({ node }) => this.#own[node]!.betray);
  }

  /** A reliable link loses only what reaches a node while it is down. A lossy one needs no step to lose a message. */
  drops(state: State): Step[] {
    if (this.rules.links === "lossy") return [];
    const lost = state.messages.filter(
      (each) => !isUp(state, each.node) && this.#older(state, each) === null,
    );
    return [...new Set(lost)].map((of) => ({ kind: "drop", of }));
  }

  /** The time to the next moment at which a timer is due or a message must have arrived. 0 when time cannot pass. */
  waitUs(state: State): number {
    if (state.clock === null) return 0;
    const { nowUs, dueUs, sentUs } = state.clock;
    const moments = [...dueUs, ...sentUs.map((us) => us + this.#maxDelayUs)].filter((us) => us > nowUs);
    const nextUs = Math.min(...moments, this.#urgent(state)?.atUs ?? Infinity);
    return nextUs === Infinity ? 0 : nextUs - nowUs;
  }

  /** How long nothing needs to happen. */
  slackUs(state: State): number {
    return (this.#urgent(state)?.atUs ?? Infinity) - (state.clock?.nowUs ?? 0);
  }

  /** The step that must come before an input which waits. Null when there is none. */
  before(state: State, input: Input): Input | null {
    const older = input.kind === "message" ? this.#older(state, input) : null;
    if (older !== null) return older;
    if (state.clock !== null) return this.#earlier(state, input);
    if (input.kind !== "timer") return null;
    const [first] = state.locals[input.node]!.timers.find(({ name }) => name === input.name)!.waitsFor;
    return first === undefined ? null : this.#timers[input.node]!.get(first)!;
  }

  /** The step must be possible. */
  next(state: State, step: Step): State {
    switch (step.kind) {
      case "wait":
        return { ...this.#at(state, state.clock!.nowUs + step.us, false), hasBegun: true, last: null };
      case "drop":
        return { ...without(state, (_, at) => at === state.messages.indexOf(step.of)), last: null };
      case "copy":
        return this.#handled(this.#moved(state, step.of), step.of, Infinity, true);
      case "crash": {
        const handled = this.#handled(this.#moved(state, step.of), step.of, step.sends);
        return { ...this.next(handled, this.#own[step.of.node]!.kill), last: handled.last };
      }
      default:
        return this.#handled(this.#moved(state, step), step, Infinity);
    }
  }

  /** The message that this one must not overtake. */
  #older({ messages }: State, message: Input): Input | null {
    const { from, node } = message;
    if (this.rules.links !== "fifo" && from !== node) return null;
    const oldest = messages.find((each) => each.from === from && each.node === node)!;
    return oldest === message ? null : oldest;
  }

  #slotOf({ node, name }: Pick<Input, "node" | "name">): number {
    const { timers } = this.rules.info;
    return node * timers.length + timers.indexOf(name);
  }

  #timeOf({ messages, clock }: State, input: Input): number {
    const { nowUs, sentUs, dueUs } = clock!;
    if (input.kind === "timer") return Math.max(nowUs, dueUs[this.#slotOf(input)]!);
    if (input.kind !== "message")
      return nowUs + (input.kind === "action" || input.kind === "start" ? leastUs : 0);
    return Math.max(nowUs, sentUs[messages.indexOf(input)]! + (input.from === input.node ? 0 : leastUs));
  }

  /** What `maxDelay` demands first. A message comes before a timer of the same instant. */
  #urgent(state: State): { readonly input: Input; readonly atUs: number } | null {
    const { messages, locals, clock } = state;
    if (clock === null || this.#maxDelayUs === Infinity) return null;
    let [input, atUs]: [Input | null, number] = [null, Infinity];
    for (const [at, message] of messages.entries()) {
      const lastUs = clock.sentUs[at]! + (message.from === message.node ? 0 : this.#maxDelayUs);
      if (lastUs < atUs && isUp(state, message.node) && !this.isLossy(message))
        [input, atUs] = [message, lastUs];
    }
    for (const { node, timers } of locals)
      for (const { name } of timers) {
        const dueUs = clock.dueUs[this.#slotOf({ node, name })]!;
        if (dueUs < atUs) [input, atUs] = [this.#timers[node]!.get(name)!, dueUs];
      }
    return input && { input, atUs: Math.max(atUs, clock.nowUs) };
  }

  #earlier(state: State, input: Input): Input | null {
    const urgent = this.#urgent(state);
    if (urgent !== null) {
      const atUs = this.#timeOf(state, input);
      const yields = input.kind === "timer" && urgent.input.kind === "message";
      return atUs > urgent.atUs || (atUs === urgent.atUs && yields) ? urgent.input : null;
    }
    if (input.kind !== "timer") return null;
    const dueOf = (name: string) => state.clock!.dueUs[this.#slotOf({ node: input.node, name })]!;
    const first = state.locals[input.node]!.timers.find(({ name }) => dueOf(name) < dueOf(input.name));
    return first === undefined ? null : this.#timers[input.node]!.get(first.name)!;
  }

  /** The state at the time of the input. */
  #moved(state: State, input: Input): State {
    return state.clock === null ? state : this.#at(state, this.#timeOf(state, input), input.kind === "timer");
  }

  /** Messages that could be lost and have not arrived in time are lost. */
  #at(state: State, nowUs: number, isTimer: boolean): State {
    const { sentUs } = state.clock!;
    const isLate = (_: Input, at: number) => sentUs[at]! + this.#maxDelayUs < nowUs + Number(isTimer);
    return without({ ...state, clock: { ...state.clock!, nowUs } }, isLate);
  }

  #handled(state: State, input: Input, sendsMax: number, keepsMessage = false): State {
    const { kind, node, name } = input;
    const { restarts, actions } = this.rules;
    const last = this.reactions.of(state.locals[node]!, input, wallOf(state.clock?.nowUs ?? 0));
    const taken = kind === "message" && !keepsMessage ? state.messages.indexOf(input) : -1;
    // This is several times faster than `slice` and `splice`, and leaves room for the sends.
    const messages: Input[] = [];
    for (let at = 0; at < state.messages.length; at++) if (at !== taken) messages.push(state.messages[at]!);
    const sentUs = state.clock?.sentUs.filter((_, at) => at !== taken);
    for (const message of sendsMax === Infinity ? last.sends : last.sends.slice(0, sendsMax)) {
      const isInVain = !restarts && state.hasBegun && kind !== "start" && !isUp(state, message.node);
      if (isInVain || (this.isSingle(message) && messages.includes(message))) continue;
      messages.push(message);
      sentUs?.push(state.clock!.nowUs);
    }
    const action = kind === "action" ? actions.findIndex((each) => each.name === name) : -1;
    // This is several times faster than `with`.
    const locals = state.locals.slice();
    locals[node] = last.next;
    const next: State = {
      locals,
      messages,
      acts: action === -1 ? state.acts : state.acts.with(action, state.acts[action]! + 1),
      hasBegun: kind !== "betray",
      clock: state.clock && {
        nowUs: state.clock.nowUs,
        sentUs: sentUs!,
        dueUs: this.#dues(state.clock, input, last),
      },
      last,
    };
    return kind === "kill"
      ? without(next, (each) => each.node === node && (each.from === node || !restarts))
      : next;
  }

  #dues({ nowUs, dueUs }: Clock, input: Input, { timers }: Reaction): number[] {
    const { kind, node } = input;
    const count = this.rules.info.timers.length;
    const dues = dueUs.slice();
    if (kind === "kill") dues.fill(Infinity, node * count, (node + 1) * count);
    if (kind === "timer") dues[this.#slotOf(input)] = Infinity;
    for (const [name, ms] of timers)
      dues[this.#slotOf({ node, name })] = ms === null ? Infinity : dueUsOf(nowUs, ms);
    return dues;
  }
}

export const isUp = ({ locals }: State, node: number): boolean => locals[node]!.seen.observed.up;

function without(state: State, isGone: (message: Input, at: number) => boolean): State {
  const { messages, clock } = state;
  if (!messages.some(isGone)) return state;
  const stays = (_: unknown, at: number) => !isGone(messages[at]!, at);
  return {
    ...state,
    messages: messages.filter(stays),
    clock: clock && { ...clock, sentUs: clock.sentUs.filter(stays) },
  };
}
