/**
 * Draws the load of an experiment anew, for other nodes or another rate. The faults and the other requests stay.
 *
 * A scenario's `load` is drawn as in any run. A recorded load has only its requests. They keep their times and get new
 * nodes. For another rate, requests are sampled from them, which keeps the keys and the mix of operations. These come at
 * even intervals, as those of the lab do, whenever the load was running. If the load had several rates, the highest
 * becomes the new one, and the others keep their proportion. So a spike stays a spike, and the phases stay the same.
 */
import { type Draw, drawFrom } from "../../../draw.ts";
import type { Key } from "../../../ids.ts";
import { planOf, seedsOf } from "../../../scenario/plan.ts";
import type { Action, DataAction, Plan, Scenario } from "../../../scenario/schema.ts";
import { changesMembers } from "../../../scenario/workload/members.ts";
import { isData } from "../../../scenario/workload/retrying-load.ts";
import { Strategies } from "../replication/strategies/behaviours.ts";
import { assertFewEnough, independent, isRequest, type RequestOptions } from "./requests.ts";

type Operation = Plan["operations"][number];

/** Where the load of an experiment comes from. */
export interface LoadSource {
  /** Undefined for a load whose requests were recorded or listed. */
  readonly drawn: Scenario["load"];
  readonly seed: number;
}

const fewer = "lower load.rate";

export const isOfLoad = (operation: Operation): boolean => operation.once !== true && isRequest(operation.do);

function isIndependent(action: Action): boolean {
  const { as, context = "blind", token, if: condition, consistency } = action.value as RequestOptions;
  return (
    isData(action) &&
    (as ?? token ?? condition) === undefined &&
    context === "blind" &&
    consistency !== "causal"
  );
}

/** Why the load cannot have another rate. */
export function rateProblem({ planned }: Scenario, source: LoadSource | undefined): string | undefined {
  if (source === undefined) return "there is no load, only single requests";
  const canSample = planned!.operations.filter(isOfLoad).every((each) => isIndependent(each.do));
  if (source.drawn !== undefined || canSample) return undefined;
  return 'the planned requests depend on each other, so more or fewer cannot be drawn: use a scenario with a "load"';
}

export const highestRateOf = (loads: Plan["loads"] = []): number =>
  Math.max(0, ...loads.map(({ rate }) => rate));

function scaled(loads: Plan["loads"], highest: number | undefined): Plan["loads"] {
  if (highest === undefined) return loads;
  const before = highestRateOf(loads) || 1;
  return loads?.map((load) => ({ ...load, rate: Number(((load.rate * highest) / before).toPrecision(6)) }));
}

/** The times in which the load ran, each with its requests. */
export function periodsOf(loads: Plan["loads"], requests: readonly Operation[], onlyRate: number) {
  const lastAt = requests.at(-1)!.at;
  return (loads ?? [{ at: requests[0]!.at, rate: onlyRate }]).flatMap(({ at: from, rate }, index) => {
    const to = loads?.[index + 1]?.at ?? lastAt;
    const own = requests.filter(({ at }) => from <= at && at <= to);
    return rate > 0 && own.length > 0 ? { from, to, rate, own } : [];
  });
}

function sampled(
  { cluster, planned }: Scenario,
  requests: readonly Operation[],
  rate: number,
  draw: Draw,
): Operation[] {
  const strategies = new Strategies(cluster.replication?.conflicts ?? {});
  const periods = periodsOf(scaled(planned!.loads, rate), requests, rate).map((each) => ({
    ...each,
    length: Math.floor(((each.to - each.from) * each.rate) / 1_000),
  }));
  assertFewEnough(
    periods.reduce((sum, { length }) => sum + length, 0),
    fewer,
  );
  let writes = 0;
  // A value that is written twice could hide a stale read. Other strategies need values of their own form.
  const unique = (action: DataAction): Action =>
    action.name === "put" && ["siblings", "last-write-wins"].includes(strategies.of(action.value.key as Key))
      ? { ...action, value: { ...action.value, value: `${action.value.value} #${++writes}` } }
      : action;
  return periods.flatMap(({ from, own, length, rate: perSecond }) =>
    Array.from({ length }, (_, index) => ({
      at: Math.round(from + ((index + 0.5) * 1_000) / perSecond),
      client: "load",
      do: unique(draw.one(own).do as DataAction),
    })),
  );
}

function drawnAnew(scenario: Scenario, { drawn, seed }: LoadSource, rate: number | undefined): Operation[] {
  if (drawn !== undefined) {
    const load = { ...drawn, rate: rate ?? drawn.rate };
    assertFewEnough((load.rate * load.for) / 2_000, fewer);
    return planOf({ ...scenario, planned: undefined, load }, seed).operations;
  }
  const [draw, { nodes }] = [drawFrom(seedsOf(seed).loadSeed), scenario.cluster];
  const requests = scenario.planned!.operations.filter(isOfLoad);
  return (rate === undefined ? requests : sampled(scenario, requests, rate, draw)).map((each) => ({
    ...each,
    do: { ...each.do, value: { ...(each.do.value as object), node: draw.one(nodes) } } as Action,
  }));
}

/** `scenario` has its new nodes already. Throws LabError if there would be too many requests. */
export function withNewLoad(scenario: Scenario, source: LoadSource, rate: number | undefined): Scenario {
  const { loads, operations: before, ...planned } = scenario.planned!;
  const others = before.filter((each) => !isOfLoad(each));
  const operations = independent([...drawnAnew(scenario, source, rate), ...others], () => {});
  assertFewEnough(operations.length, fewer);
  const changes = scaled(loads, rate)?.map(({ to: _to, ...load }) => load);
  const follows = source.drawn === undefined && changesMembers(scenario, planned.faults);
  return {
    ...scenario,
    planned: {
      ...planned,
      operations,
      ...(changes && { loads: changes }),
      ...(follows && { followsMembers: true }),
    },
  };
}
