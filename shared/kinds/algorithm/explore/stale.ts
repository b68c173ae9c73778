/**
 * Stale messages: on a lossy link, a message that its receiver ignores is taken out of the state. Otherwise the answers
 * to old ballots would tell states apart for ever.
 *
 * That is right only if the receiver would also ignore it later. This is guessed for each type of message, and checked
 * after each depth. The threads report two kinds of **facts**: a state of a node has ignored a message, or has become
 * another state. One thread follows each ignored message through all later states, and runs its handler there.
 */
import type { Model, State } from "../search/model.ts";
import type { Input, Local, Reaction } from "../search/reactions.ts";
import { withinDetail } from "../search/within-detail.ts";
import { Refuted } from "./refuted.ts";
import type { Symmetry } from "./symmetry.ts";

export type Fact = readonly [local: Local, ignoredOrNext: Input | Local];

const guessOf = (type: string): string => `stale ${type}`;

const doesNothing = (local: Local, { next, sends, isMistake }: Reaction): boolean =>
  next === local && sends.length === 0 && !isMistake;

export class Stale {
  /** Those that have not been reported yet. */
  readonly facts: Fact[] = [];
  /** False when no message can be stale. */
  readonly isUsed: boolean;
  readonly #model: Model;
  readonly #symmetry: Symmetry;
  readonly #onRun: (reaction: Reaction) => void;
  readonly #types: ReadonlySet<string>;
  /** By the ids of the node's state and of the message. */
  readonly #ignored: (Map<number, boolean> | undefined)[] = [];

  /** With `refuted` null, no message is stale. `onRun` is told of each handler that ignores one. */
  constructor(
    model: Model,
    symmetry: Symmetry,
    refuted: readonly string[] | null,
    onRun: (reaction: Reaction) => void,
  ) {
    const { info, links } = model.rules;
    this.#model = model;
    this.#symmetry = symmetry;
    this.#onRun = onRun;
    this.#types = new Set(info.messages.filter((type) => refuted?.includes(guessOf(type)) === false));
    this.isUsed = links === "lossy" && !model.detail.hasTime && this.#types.size > 0;
  }

  /** Must be told of each reaction that is taken. */
  see(local: Local, { next }: Reaction): void {
    if (this.isUsed && next !== local) this.facts.push([local, next]);
  }

  isStale(locals: readonly Local[], message: Input): boolean {
    if (!this.isUsed) return false;
    const local = locals[message.node]!;
    return (this.#ignored[local.id] ??= new Map()).get(message.id) ?? this.#judge(local, message);
  }

  /** The messages before `from` are known not to be stale, unless they go to `node`. */
  without(state: State, node: number, from: number): State {
    if (!this.isUsed) return state;
    const { locals, messages, acts, hasBegun, clock, last } = state;
    let left: Input[] | null = null;
    for (let at = 0; at < messages.length; at++) {
      const message = messages[at]!;
      if ((at >= from || message.node === node) && this.isStale(locals, message))
        left ??= messages.slice(0, at);
      else left?.push(message);
    }
    return left === null ? state : { locals, messages: left, acts, hasBegun, clock, last };
  }

  #judge(local: Local, message: Input): boolean {
    let isIgnored = false;
    if (local.seen.observed.up && this.#model.isSingle(message) && this.#types.has(message.name)) {
      const reaction = this.#model.reactions.of(local, message);
      this.#symmetry.check(local, message, reaction);
      isIgnored = doesNothing(local, reaction);
      if (isIgnored) this.#onRun(reaction);
    }
    if (isIgnored) this.facts.push([local, message]);
    this.#ignored[local.id]!.set(message.id, isIgnored);
    return isIgnored;
  }
}

/** With more pairs of a state and an ignored message, the check would cost more than the guess saves. */
const pairsMax = 300_000;

export class StaleCheck {
  readonly #model: Model;
  readonly #symmetry: Symmetry;
  readonly #nexts = new Map<Local, Set<Local>>();
  readonly #ignored = new Map<Local, Set<Input>>();
  #pairs = 0;

  constructor(model: Model, symmetry: Symmetry) {
    this.#model = model;
    this.#symmetry = symmetry;
  }

  /** A run may go on from a renamed state, so each fact counts under each renaming. Throws Refuted. */
  add([local, other]: Fact): void {
    const others = "kind" in other ? this.#symmetry.ofInput(other) : this.#symmetry.ofLocal(other);
    for (const [at, image] of this.#symmetry.ofLocal(local).entries()) {
      const each = others[at]!;
      if ("kind" in each) this.#follow(image, each);
      else if (isAdded(this.#nexts, image, each))
        for (const message of this.#ignored.get(image) ?? []) this.#follow(each, message);
    }
  }

  #follow(first: Local, message: Input): void {
    const waiting = [first];
    for (let local = waiting.pop(); local !== undefined; local = waiting.pop()) {
      if (!isAdded(this.#ignored, local, message)) continue;
      if (++this.#pairs > pairsMax) throw new Refuted(this.#model.rules.info.messages.map(guessOf));
      if (local.seen.observed.up && !this.#ignores(local, message))
        throw new Refuted([guessOf(message.name)]);
      for (const next of this.#nexts.get(local) ?? []) waiting.push(next);
    }
  }

  #ignores(local: Local, message: Input): boolean {
    // Perhaps no run brings these two together, so they must not ask for more detail.
    return withinDetail(() => doesNothing(local, this.#model.reactions.of(local, message))) ?? false;
  }
}

function isAdded<Item>(sets: Map<Local, Set<Item>>, local: Local, item: Item): boolean {
  const set = sets.get(local) ?? sets.set(local, new Set()).get(local)!;
  return !set.has(item) && Boolean(set.add(item));
}
