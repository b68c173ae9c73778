/** The settings `client` and `capacity` of an experiment: how they change its plan, their labels, and those to offer. */
import { z } from "zod";
import { withoutAbsent } from "../../../fields.ts";
import type { Capacity } from "../../../node/request-queue.ts";
import {
  capacitySchema,
  describeCapacity,
  describeQueue,
  describeRate,
  queueMax,
} from "../../../overload/capacity.ts";
import {
  clientDefaults,
  describeBackoff,
  describeClient,
  describeRetries,
  describeTarget,
  describeTimeout,
  policyOf,
  retryPolicySchema,
  typicalDriver,
} from "../../../overload/client-settings.ts";
import type { Action, Scenario } from "../../../scenario/schema.ts";

const { timeout, retries, backoff, retryOn } = retryPolicySchema.shape;
const { rate, queue } = capacitySchema.shape;

/** A field that is not named keeps the original's value, so none has a default. */
export const overloadFields = {
  client: z
    .union([
      z.enum(["driver", "simple"]),
      z
        .strictObject({
          timeout: timeout.unwrap(),
          retries: retries.unwrap(),
          backoff: backoff.unwrap(),
          retryOn: retryOn.unwrap(),
        })
        .partial(),
    ])
    .optional(),
  capacity: z.union([z.literal(false), z.strictObject({ rate, queue: queue.unwrap() }).partial()]).optional(),
};
type OverloadChange = z.infer<z.ZodObject<typeof overloadFields>>;

const limitIn = (action: Action): Capacity[] =>
  action.name === "capacity" && action.value !== "off" ? [action.value] : [];

/** All that the nodes have at some time. */
function capacitiesOf({ cluster, steps, planned }: Scenario): Capacity[] {
  const actions = [...steps.flatMap((step) => step.do), ...planned!.faults.map((fault) => fault.do)];
  return [...(cluster.capacity ? [cluster.capacity] : []), ...actions.flatMap(limitIn)];
}

function withClient(scenario: Scenario, change: OverloadChange["client"]): Scenario {
  if (change === undefined) return scenario;
  const { client: before = clientDefaults, ...planned } = scenario.planned!;
  if (change === "simple") return { ...scenario, planned };
  const client = policyOf(change === "driver" ? typicalDriver : { ...before, ...withoutAbsent(change) });
  return { ...scenario, planned: { ...planned, client } };
}

/** It changes each capacity that the original has, at that capacity's time. Without any, it holds from the start. */
function withCapacity(scenario: Scenario, change: OverloadChange["capacity"]): Scenario {
  if (change === undefined) return scenario;
  const changed = (capacity: Capacity) =>
    change === false ? undefined : { ...capacity, ...withoutAbsent(change) };
  const inAction = (action: Action): Action =>
    limitIn(action).map((limit): Action => ({ name: "capacity", value: changed(limit) ?? "off" }))[0] ??
    action;
  const { capacity: before, ...cluster } = scenario.cluster;
  const isNew = change !== false && change.rate !== undefined && capacitiesOf(scenario).length === 0;
  const capacity = isNew ? changed({ rate: 0, queue: queueMax }) : before && changed(before);
  const planned = scenario.planned!;
  return {
    ...scenario,
    cluster: { ...cluster, ...(capacity && { capacity }) },
    steps: scenario.steps.map((step) => ({ ...step, do: step.do.map(inAction) })),
    planned: { ...planned, faults: planned.faults.map((fault) => ({ ...fault, do: inAction(fault.do) })) },
  };
}

export const withOverload = (scenario: Scenario, { client, capacity }: OverloadChange): Scenario =>
  withCapacity(withClient(scenario, client), capacity);

/** `scenario` has the change. */
export function* overloadProblems(
  scenario: Scenario,
  { client, capacity }: OverloadChange,
): Generator<string> {
  if (capacity && capacitiesOf(scenario).length === 0)
    yield "the nodes have no capacity limit, and so no queue: name capacity.rate too";
  if (
    typeof client === "object" &&
    (client.backoff ?? client.retryOn) &&
    scenario.planned!.client?.retries === 0
  )
    yield "the client makes no retries: name client.retries too";
}

const named = <Value>(value: Value | undefined, describe: (value: Value) => string): string[] =>
  value === undefined ? [] : [describe(value)];

export function overloadLabels({ client = {}, capacity = {} }: OverloadChange): string[] {
  const ofClient =
    typeof client === "string"
      ? [client === "driver" ? "typical driver" : "simple client"]
      : [
          named(client.timeout, describeTimeout),
          named(client.retries, describeRetries),
          named(client.retryOn, (target) => `retries ${describeTarget(target)}`),
          named(client.backoff, describeBackoff),
        ].flat();
  if (capacity === false) return [...ofClient, describeCapacity(null)];
  return [...ofClient, ...named(capacity.rate, describeRate), ...named(capacity.queue, describeQueue)];
}

export const overloadConditions = (scenario: Scenario): string[] => [
  ...named(scenario.planned!.client, describeClient),
  ...new Set(capacitiesOf(scenario).map(describeCapacity)),
];

/** `first` are the usual remedies for a retry storm, where there can be one. */
export function overloadWishes(scenario: Scenario): { first: string[]; others: string[] } {
  const { client } = scenario.planned!;
  const capacities = capacitiesOf(scenario);
  const ofRetries =
    client === undefined || client.retries === 0
      ? []
      : ["client.retries=0", `client.backoff=${Math.min(10_000, Math.max(200, 4 * client.backoff))}ms`];
  const isDriver = client !== undefined && describeClient(client) === describeClient(typicalDriver);
  const others = isDriver ? [] : ["client=driver"];
  if (capacities.length === 0) return { first: [], others: [...others, ...ofRetries] };
  // A request that waits for half a second at most is still useful to a client with the usual timeout.
  const short = Math.ceil(capacities[0]!.rate / 2);
  const ofQueue = `capacity.queue=${capacities[0]!.queue > short ? short : queueMax}`;
  return { first: [...ofRetries, ofQueue], others: [...others, "capacity=off"] };
}
