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
  budgetedDriver,
  clientDefaults,
  describeBackoff,
  describeBudget,
  describeClient,
  describeDeadline,
  describeIdempotency,
  describeRetries,
  describeTarget,
  describeTimeout,
  isSamePolicy,
  policyOf,
  type RetryPolicy,
  retryPolicySchema,
  typicalDriver,
} from "../../../overload/client-settings.ts";
import { clientsOf } from "../../../scenario/planned-loads.ts";
import type { Action, Plan, Scenario } from "../../../scenario/schema.ts";
import { withFaults } from "./faults.ts";
import { isOfLoad } from "./redrawn-load.ts";
import { duration } from "../../../text/time.ts";

const { timeout, retries, backoff, retryOn, budget, deadline, idempotent } = retryPolicySchema.shape;
const { rate, queue } = capacitySchema.shape;

/** A field that is not named keeps the original's value, so none has a default. */
export const overloadFields = {
  client: z
    .union([
      z.enum(["driver", "budget", "simple"]),
      z
        .strictObject({
          timeout: timeout.unwrap(),
          retries: retries.unwrap(),
          backoff: backoff.unwrap(),
          retryOn: retryOn.unwrap(),
          budget: z.union([z.literal(false), budget.unwrap()]),
          deadline: z.union([z.literal(false), deadline.unwrap()]),
          idempotent,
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
export function capacitiesOf({ cluster, steps, planned }: Scenario): Capacity[] {
  const actions = [...steps.flatMap((step) => step.do), ...planned!.faults.map((fault) => fault.do)];
  return [...(cluster.capacity ? [cluster.capacity] : []), ...actions.flatMap(limitIn)];
}

type ClientChange = NonNullable<OverloadChange["client"]>;

const presets = {
  driver: { label: "retry loop", policy: typicalDriver },
  budget: { label: "retry budget", policy: budgetedDriver },
  simple: { label: "simple client", policy: undefined },
} as const;

/** Undefined stands for the simple client. */
function changedClient(before: RetryPolicy | undefined, change: ClientChange): RetryPolicy | undefined {
  if (typeof change === "string") return presets[change].policy && policyOf(presets[change].policy);
  const all = { ...(before ?? clientDefaults), ...withoutAbsent(change) };
  return policyOf({ ...all, budget: all.budget || undefined, deadline: all.deadline || undefined });
}

function withClient(scenario: Scenario, change: OverloadChange["client"]): Scenario {
  if (change === undefined) return scenario;
  // If the load had a configured client at some time, the times with the simple one stay as they were. Only
  // `client=driver` replaces that too, as it did in 0.10.1.
  const isForAll = change === "driver" || clientsOf(scenario.planned).length === 0;
  const changed = <Part extends Pick<Plan, "client">>({ client: before, ...others }: Part) => ({
    ...others,
    ...((before !== undefined || isForAll) && withoutAbsent({ client: changedClient(before, change) })),
  });
  const { loads, ...plan } = scenario.planned!;
  // The plan's own client sends only what comes before the first of its loads.
  const isUsed = plan.operations.some((each) => isOfLoad(each) && each.at < (loads?.[0]?.at ?? Infinity));
  return {
    ...scenario,
    planned: { ...(isUsed ? changed(plan) : plan), ...(loads && { loads: loads.map(changed) }) },
  };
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
  return { ...withFaults(scenario, inAction), cluster: { ...cluster, ...(capacity && { capacity }) } };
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
    (client.backoff || client.retryOn || client.budget || client.idempotent === false) &&
    clientsOf(scenario.planned).every((each) => each.retries === 0)
  )
    yield "the client makes no retries: name client.retries too";
}

const named = <Value>(value: Value | undefined, describe: (value: Value) => string): string[] =>
  value === undefined ? [] : [describe(value)];

export function overloadLabels({ client = {}, capacity = {} }: OverloadChange): string[] {
  const ofClient =
    typeof client === "string"
      ? [presets[client].label]
      : [
          named(client.timeout, describeTimeout),
          named(client.retries, describeRetries),
          named(client.retryOn, (target) => `retries ${describeTarget(target)}`),
          named(client.backoff, describeBackoff),
          named(client.budget, describeBudget),
          named(client.deadline, describeDeadline),
          named(client.idempotent, describeIdempotency),
        ].flat();
  if (capacity === false) return [...ofClient, describeCapacity(null)];
  return [...ofClient, ...named(capacity.rate, describeRate), ...named(capacity.queue, describeQueue)];
}

/** A capacity that does not hold for all requests says when it does. */
function describeCapacities({ cluster, steps, planned }: Scenario): string[] {
  const firstAt = planned!.operations.reduce((first, { at }) => Math.min(first, at), Infinity);
  let reached = 0;
  const ofSteps = steps.map(({ at, after = 0, do: actions }) => {
    reached = Math.max(at ?? 0, reached + after);
    return { at: reached, actions };
  });
  const changes = [...ofSteps, ...planned!.faults.map(({ at, do: action }) => ({ at, actions: [action] }))]
    .sort((a, b) => a.at - b.at)
    .flatMap((each) =>
      each.actions
        .filter(({ name }) => name === "capacity")
        .map((action) => ({
          capacity: limitIn(action)[0],
          time: each.at <= firstAt ? null : duration(each.at),
        })),
    );
  return [{ capacity: cluster.capacity, time: null }, ...changes].flatMap(({ capacity, time }, index) => {
    const until = changes[index]?.time;
    if (capacity === undefined || until === null) return [];
    return describeCapacity(capacity) + (time ? ` from ${time}` : "") + (until ? ` until ${until}` : "");
  });
}

export const overloadConditions = (scenario: Scenario): string[] => [
  ...new Set(clientsOf(scenario.planned).map(describeClient)),
  ...new Set(describeCapacities(scenario)),
];

/** It changes nothing but the budget. */
function budgetWish(client: RetryPolicy): string {
  if (client.budget !== undefined) return "client.budget=off";
  return isSamePolicy(client, typicalDriver) ? "client=budget" : `client.budget=${budgetedDriver.budget}`;
}

const retryWishes = ({ timeout: timeoutMs, backoff: backoffMs, ...client }: RetryPolicy): string[] => [
  `client.backoff=${Math.min(10_000, Math.max(200, 4 * backoffMs))}ms`,
  `client.deadline=${client.deadline === undefined ? `${Math.min(60_000, 2 * timeoutMs)}ms` : "off"}`,
  `client.idempotent=${client.idempotent === false}`,
];

/** `first` are the usual remedies for a retry storm, where there can be one. */
export function overloadWishes(scenario: Scenario): { first: string[]; others: string[] } {
  const clients = clientsOf(scenario.planned);
  const capacities = capacitiesOf(scenario);
  const retried = clients.find((client) => client.retries > 0);
  const remedies = retried ? ["client.retries=0", budgetWish(retried)] : [];
  const ofRetries = retried ? retryWishes(retried) : [];
  const others = (["driver", "budget"] as const)
    .filter((name) => !isSamePolicy(retried, presets[name].policy))
    .map((name) => `client=${name}`)
    .filter((wish) => !remedies.includes(wish));
  if (capacities.length === 0) return { first: [], others: [...others, ...remedies, ...ofRetries] };
  // A request that waits for half a second at most is still useful to a client with the usual timeout.
  const short = Math.ceil(capacities[0]!.rate / 2);
  const ofQueue = `capacity.queue=${capacities[0]!.queue > short ? short : queueMax}`;
  return { first: [...remedies, ofQueue, ...ofRetries], others: [...others, "capacity=off"] };
}
