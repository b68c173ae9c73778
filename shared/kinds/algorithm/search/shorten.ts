/** Makes the steps of a failure as few as it can. The same property must break. */
import { ddmin } from "../../../simulation/minimise.ts";
import { follow } from "./follow.ts";
import { inputOf, type Model, type Step } from "./model.ts";
import type { Input } from "./reactions.ts";
import { Verdicts } from "./verdicts.ts";
import { withinDetail } from "./within-detail.ts";

/** A copy or a crash between two sends is one more thing to understand, and a wait is hardly one. */
const weights: Partial<Record<Step["kind"], number>> = { copy: 1.5, crash: 1.5, wait: 0.25 };
const weightOf = (steps: readonly Step[]): number =>
  steps.reduce((sum, { kind }) => sum + (weights[kind] ?? 1), 0);

/** Pairs of steps are tried only in a run of up to so many. */
const pairsMax = 60;

export interface Shortened {
  readonly steps: readonly Step[];
  /** False when the budget was spent first. */
  readonly isMinimal: boolean;
}

class Shortener {
  steps: readonly Step[];
  left: number;
  readonly #model: Model;
  readonly #verdicts: Verdicts;
  readonly #broken: string;

  constructor(model: Model, steps: readonly Step[], broken: string, budget: number) {
    this.steps = steps;
    this.left = budget;
    this.#model = model;
    this.#verdicts = new Verdicts(model.rules);
    this.#broken = broken;
  }

  /** Whether the wanted steps break the property. If they are also fewer, they are the best from now on. */
  fails(wanted: readonly Step[]): boolean {
    if (this.left <= 0) return false;
    this.left -= 1;
    const followed = withinDetail(() => follow(this.#model, this.#verdicts, wanted));
    if (followed?.broken !== this.#broken) return false;
    if (weightOf(followed.steps) < weightOf(this.steps)) this.steps = followed.steps;
    return true;
  }

  /** True as soon as one of the candidates is better. */
  improves(candidates: Iterable<readonly Step[]>): boolean {
    const before = this.steps;
    for (const candidate of candidates)
      if ((this.fails(candidate) && this.steps !== before) || this.left <= 0) break;
    return this.steps !== before;
  }
}

function* plainer({ reactions }: Model, steps: readonly Step[]): Generator<readonly Step[]> {
  for (const [at, step] of steps.entries()) {
    if (step.kind === "copy" || step.kind === "crash") yield steps.with(at, step.of);
    if (step.kind === "crash") yield steps.with(at, reactions.input("kill", step.of.node));
  }
}

/** A whole election or ballot can go only at once, and so can a kill with its restart. */
function* withoutSeveral(steps: readonly Step[]): Generator<readonly Step[]> {
  for (let count = 1; count < Math.min(steps.length, 12); count++)
    for (let at = 0; at + count <= steps.length; at++) yield steps.toSpliced(at, count);
  for (const node of new Set(steps.map((step) => inputOf(step)?.node)))
    yield steps.filter((step) => inputOf(step)?.node !== node);
  if (steps.length > pairsMax) return;
  for (let first = 0; first < steps.length; first++)
    for (let second = first + 2; second < steps.length; second++)
      yield steps.filter((_, at) => at !== first && at !== second);
}

interface Linked {
  readonly step: Step;
  /** The steps that must come before it. */
  readonly needs: readonly Linked[];
  /** The index of the timer, action or start from which it follows. */
  readonly origin: number;
}

function linked(model: Model, steps: readonly Step[]): Linked[] {
  const latest = new Map<number, Linked>();
  const senders = new Map<Input, Linked>();
  let state = model.first;
  return steps.map((step, at) => {
    const input = inputOf(step)!;
    const sender = senders.get(input);
    const needs = [sender, latest.get(input.node)].filter((each) => each !== undefined);
    const own = { step, needs, origin: sender?.origin ?? at };
    latest.set(input.node, own);
    state = model.next(state, step);
    for (const message of state.last?.sends ?? []) senders.set(message, own);
    return own;
  });
}

/**
 * Puts the steps of a story into an order that is easy to read: all that follows from one timer or action stays together,
 * as far as the nodes allow. Each node keeps the order of its own steps.
 * With time, the order is given. The result may break the property at another step, or not at all.
 */
function inReadingOrder(model: Model, steps: readonly Step[]): readonly Step[] {
  if (model.detail.hasTime) return steps;
  const left = linked(model, steps);
  const ordered: Linked[] = [];
  const isReady = ({ needs }: Linked) => needs.every((each) => !left.includes(each));
  while (left.length > 0) {
    const next = left.find((each) => each.origin === ordered.at(-1)?.origin && isReady(each)) ?? left[0]!;
    ordered.push(...left.splice(left.indexOf(next), 1));
  }
  return ordered.map(({ step }) => step);
}

/** `budget` is the number of runs of the model. */
export function shortened(model: Model, steps: readonly Step[], broken: string, budget: number): Shortened {
  const shortener = new Shortener(model, steps, broken, budget);
  ddmin(steps, (kept) => shortener.fails(kept));
  while (
    shortener.improves(plainer(model, shortener.steps)) ||
    shortener.improves(withoutSeveral(shortener.steps))
  );
  const ordered = follow(model, new Verdicts(model.rules), inReadingOrder(model, shortener.steps));
  const isSame = ordered.broken === broken && ordered.steps.length <= shortener.steps.length;
  return { steps: isSame ? ordered.steps : shortener.steps, isMinimal: shortener.left > 0 };
}
