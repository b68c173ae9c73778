/**
 * Makes a failing scenario smaller. The same expectation still fails, with as few faults, operations, steps and nodes
 * as can be found by removing some.
 *
 * First, the storm and the load are converted to a plan, so that removing one fault does not move the others. Lists are
 * reduced by delta debugging (Zeller and Hildebrandt 2002, "Simplifying and Isolating Failure-Inducing Input", ddmin).
 * So the result is 1-minimal in each list: no single fault, operation or step can be removed. All lists are reduced
 * again and again until nothing more can be removed, or the budget is spent. A kind of node may then narrow the faults
 * that are left.
 */
import { faultNamed } from "../faults/table.ts";
import type { NodeId } from "../ids.ts";
import { semanticProblems } from "../scenario/parse/problems.ts";
import { expand } from "../scenario/plan.ts";
import { leaderFaultNames } from "../scenario/run/leader-faults.ts";
import type { Action, Expectation, Scenario, Step } from "../scenario/schema.ts";
import { dialectOf } from "../kinds/dialects.ts";
import type { Dialect } from "../scenario/dialect.ts";
import type { RecordedEvent } from "../events/event.ts";

export interface MinimiseOptions {
  readonly scenario: Scenario;
  readonly seed: number;
  /** Runs the candidate and returns true when it fails in the same way. It is only called with valid scenarios. */
  fails(candidate: Scenario): boolean;
  /** All events of the candidate's run. Without it, faults are only removed, and not narrowed. */
  eventsOf?(candidate: Scenario): readonly RecordedEvent[];
  /** Most candidates that are tried. */
  readonly budget: number;
  /** Called after each attempt. If it returns false, minimising stops with the smallest scenario so far. */
  goOn?(tried: number, smallest: Sizes): boolean;
}

export interface Sizes {
  readonly nodes: number;
  readonly faults: number;
  readonly operations: number;
}

export interface Minimised {
  readonly scenario: Scenario;
  readonly before: Sizes;
  readonly after: Sizes;
  readonly tried: number;
  /** False when the budget or the caller ended it early. The result still fails, but it may not be minimal. */
  readonly isMinimal: boolean;
}

/** The faults that kinds of node add to those of the table. */
const kindFaults = new Set<Action["name"]>(["crash", "betray", ...leaderFaultNames]);

function countsAsFault({ name }: Action): boolean {
  const fault = faultNamed(name);
  return fault === undefined ? kindFaults.has(name) : fault.isOperation !== true;
}

/** The storm and the load count only when they are a plan. */
export function sizesOf(scenario: Scenario): Sizes {
  const planned = scenario.planned ?? { faults: [], operations: [] };
  let faults = planned.faults.length;
  let operations = planned.operations.length;
  for (const { do: actions, repeat } of scenario.steps) {
    for (const action of actions) {
      if (countsAsFault(action)) faults += repeat?.times ?? 1;
      else operations += repeat?.times ?? 1;
    }
  }
  return { nodes: scenario.cluster.nodes.length, faults, operations };
}

/** The scenario must fail with this seed, and the budget must be at least 1. Otherwise throws a RangeError. */
export function minimise(options: MinimiseOptions): Minimised {
  const whole = expand(options.scenario, options.seed);
  const before = sizesOf(whole);
  const search = new Search(options, whole);
  if (!search.isFailing(whole)) {
    throw new RangeError("The expanded scenario does not fail with this seed: there is nothing to minimise.");
  }
  const scenario = search.reduce(whole);
  return {
    scenario,
    before,
    after: sizesOf(scenario),
    tried: search.tried,
    isMinimal: !search.isExhausted,
  };
}

/**
 * True for an expectation that something happens. With fewer nodes or actions, it would not happen with any core. So
 * only faults are removed for such an expectation.
 */
function expectsProgress(expectation: Expectation): boolean {
  if ("next-write" in expectation || "leader" in expectation) return true;
  const range =
    "event" in expectation ? expectation.event : "operations" in expectation ? expectation.operations : null;
  if (range === null) return false;
  const usual = range["at-most"] === undefined ? 1 : 0;
  return (range.count ?? range["at-least"] ?? usual) > 0;
}

class Search {
  tried = 0;
  isExhausted = false;
  #smallest: Sizes;
  #hasProgressed = false;
  readonly #options: MinimiseOptions;
  readonly #rules: Dialect["minimising"];
  readonly #crashes: ReadonlyMap<Action, Action>;
  #isFair: ((candidate: Scenario) => boolean) | null = () => true;

  constructor(options: MinimiseOptions, whole: Scenario) {
    this.#options = options;
    this.#smallest = sizesOf(whole);
    this.#rules = dialectOf(whole.cluster).minimising;
    this.#crashes = this.#rules?.crashesByRestart(whole) ?? new Map();
  }

  /** Whether a candidate fails. If it does, the caller must continue with it, because it is the smallest so far. */
  isFailing(candidate: Scenario): boolean {
    return this.#tries(candidate, () => {
      this.#hasProgressed = true;
      this.#smallest = sizesOf(candidate);
    });
  }

  #tries(candidate: Scenario, onFailure?: () => void): boolean {
    if (semanticProblems(candidate).length > 0) return false;
    if (this.#rules?.keepsRestarts(candidate, this.#crashes) === false) return false;
    const options = this.#options;
    if (this.tried >= options.budget) this.isExhausted = true;
    if (this.isExhausted) return false;
    this.tried += 1;
    const isFailing = options.fails(candidate) && this.#isFair?.(candidate) !== false;
    if (isFailing) onFailure?.();
    if (options.goOn && !options.goOn(this.tried, this.#smallest)) this.isExhausted = true;
    return isFailing;
  }

  /** Repeats the rounds until one removes nothing more. */
  reduce(whole: Scenario): Scenario {
    let smallest = whole;
    const fails = (twin: Scenario) => semanticProblems(twin).length === 0 && this.#options.fails(twin);
    if (this.#rules) this.#isFair = this.#rules.fairnessOf(whole, fails, countsAsFault);
    do {
      this.#hasProgressed = false;
      smallest = this.#withoutSettings(smallest);
      smallest = this.#withFewerPlanned(smallest, "faults");
      if (!whole.expect.some(expectsProgress) && this.#isFair !== null) {
        smallest = this.#withFewerPlanned(smallest, "operations");
        smallest = this.#withFewerSteps(smallest);
        smallest = this.#withShorterSteps(smallest);
        if (!this.#rules?.keepsNodes) smallest = this.#withFewerNodes(smallest);
      }
      if (!this.#hasProgressed) smallest = this.#narrowed(smallest);
    } while (this.#hasProgressed && !this.isExhausted);
    return smallest;
  }

  #narrowed(scenario: Scenario): Scenario {
    const options = this.#options;
    if (this.#rules === undefined || options.eventsOf === undefined) return scenario;
    return this.#rules.narrowed(scenario, {
      eventsOf: (candidate) => (this.#tries(candidate) ? options.eventsOf!(candidate) : []),
      fails: (candidate) => this.#tries(candidate),
      accepts: (candidate) => this.isFailing(candidate),
      fewest: ddmin,
    });
  }

  #withFewerPlanned(scenario: Scenario, list: "faults" | "operations"): Scenario {
    const { planned } = scenario;
    if (planned === undefined) return scenario;
    const all: readonly { readonly do: Action }[] = planned[list];
    const rebuild = (items: typeof all) => {
      const kept = new Set(items.map((item) => item.do));
      const withRestarts = all.filter((item) => kept.has(this.#crashes.get(item.do) ?? item.do));
      return {
        ...scenario,
        planned: { ...planned, [list]: this.#crashes.size === 0 ? items : withRestarts },
      };
    };
    return this.#fewer(
      scenario,
      all.filter((item) => !this.#crashes.has(item.do)),
      rebuild,
    );
  }

  #withFewerSteps(scenario: Scenario): Scenario {
    return this.#fewer(scenario, scenario.steps, (steps) => ({ ...scenario, steps: [...steps] }));
  }

  /** Removes actions from the steps, and reduces repetitions. */
  #withShorterSteps(scenario: Scenario): Scenario {
    let smallest = scenario;
    for (const [index, step] of scenario.steps.entries()) {
      const rebuild = (changes: Partial<Step>): Scenario => ({
        ...smallest,
        steps: smallest.steps.with(index, { ...smallest.steps[index]!, ...changes }),
      });
      const isEnough = (acts: readonly Action[]) =>
        acts.length > 0 && this.isFailing(rebuild({ do: [...acts] }));
      if (step.do.length > 1) smallest = rebuild({ do: [...ddmin(step.do, isEnough)] });
      if (step.repeat === undefined) continue;
      for (let times = step.repeat.times; times > 1;) {
        times = Math.floor(times / 2);
        const fewer = rebuild({ repeat: { ...step.repeat, times } });
        if (!this.isFailing(fewer)) break;
        smallest = fewer;
      }
    }
    return smallest;
  }

  #fewer<Item>(scenario: Scenario, items: readonly Item[], rebuild: (items: readonly Item[]) => Scenario) {
    if (items.length === 0) return scenario;
    return rebuild(ddmin(items, (kept) => this.isFailing(rebuild(kept))));
  }

  #withFewerNodes(scenario: Scenario): Scenario {
    let smallest = scenario;
    for (const node of scenario.cluster.nodes.toReversed()) {
      const candidate = withoutNode(smallest, node);
      if (candidate !== null && this.isFailing(candidate)) smallest = candidate;
    }
    return smallest;
  }

  /** The waiting times stay. If the calm at the end were shorter, expectations would fail with any core. */
  #withoutSettings(scenario: Scenario): Scenario {
    const { network, ...plain } = scenario;
    return network !== undefined && this.isFailing(plain) ? plain : scenario;
  }
}

/**
 * Returns the smallest list that was found to fail, in the same order. `fails(items)` must be true. The empty list is
 * tried too.
 */
export function ddmin<Item>(
  items: readonly Item[],
  fails: (kept: readonly Item[]) => boolean,
): readonly Item[] {
  if (items.length === 0 || fails([])) return [];
  let kept = items;
  for (let chunk = Math.ceil(kept.length / 2); ;) {
    let start = 0;
    while (start < kept.length && kept.length > 1) {
      const candidate = [...kept.slice(0, start), ...kept.slice(start + chunk)];
      if (candidate.length > 0 && fails(candidate)) kept = candidate;
      else start += chunk;
    }
    if (chunk === 1) return kept;
    chunk = Math.ceil(chunk / 2);
  }
}

/** Removes the node and all actions on it or through it. Returns null when the scenario is not valid without it. */
function withoutNode(scenario: Scenario, node: NodeId): Scenario | null {
  const nodes = scenario.cluster.nodes.filter((other) => other !== node);
  if (nodes.length === 0) return null;
  const mentions = (value: unknown): boolean =>
    value === node || (typeof value === "object" && value !== null && Object.values(value).some(mentions));
  if (mentions([scenario.expect, scenario.label, scenario.steps, scenario.whatIf])) return null;
  const { n, zones = [] } = scenario.cluster;
  if (Array.isArray(zones) && zones.length > nodes.length) return null;
  if (n !== undefined && n > nodes.length) return null;
  const { faults, operations } = scenario.planned ?? { faults: [], operations: [] };
  const stays = (item: { readonly do: Action }) => !mentions(item.do.value);
  return {
    ...scenario,
    cluster: { ...scenario.cluster, nodes },
    planned: {
      ...scenario.planned,
      faults: faults.flatMap((fault) => (stays(fault) ? [fault] : partitionWithout(fault, node))),
      operations: operations.filter(stays),
    },
  };
}

type PlannedFault = NonNullable<Scenario["planned"]>["faults"][number];

/** Removes the node from the groups of a partition, if at least two groups remain. */
function partitionWithout(fault: PlannedFault, node: NodeId): PlannedFault[] {
  if (fault.do.name !== "partition") return [];
  const groups = fault.do.value.groups
    .map((group) => group.filter((other) => other !== node))
    .filter((group) => group.length > 0);
  if (groups.length < 2) return [];
  return [{ ...fault, do: { name: "partition", value: { ...fault.do.value, groups } } }];
}
