/** Carries out the operations of a plan with the retrying client. One client's operations follow each other. */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { RetryPolicy } from "../../overload/client-settings.ts";
import { budgetOfSize, type RetryBudget } from "../../overload/retry-budget.ts";
import {
  type ClientHost,
  idempotencyKeyOf,
  makeRequest,
  type RequestRecord,
} from "../../overload/retrying.ts";
import { createRandom } from "../../random.ts";
import type { Acts } from "../run/acts.ts";
import type { ClusterWatch } from "../run/cluster.ts";
import type { Done } from "../run/kind-watch.ts";
import type { Action, DataAction, Plan } from "../schema.ts";
import type { Route } from "./members.ts";

type Operation = Plan["operations"][number];

export interface RetryingLoadOptions {
  /** The client of the operations that are planned for this time. Undefined if they are sent once. */
  policyAt(at: TimeMs): RetryPolicy | undefined;
  readonly seed: number;
  readonly acts: Acts;
  readonly cluster: ClusterWatch;
  /** Whether the nodes may apply several attempts of this write, although they have one idempotency key. */
  readonly mayRepeat: (write: DataAction) => boolean;
  record(request: RequestRecord): void;
}

export const isData = (action: Action): action is DataAction =>
  action.name === "put" || action.name === "get" || action.name === "delete";

export class RetryingLoad {
  readonly #options: RetryingLoadOptions;
  /** By client: its operation in flight, and then those that wait for it. */
  readonly #turns = new Map<string, (() => void)[]>();
  #budget: RetryBudget | undefined;
  #requests = 0;

  constructor(options: RetryingLoadOptions) {
    this.#options = options;
  }

  get isIdle(): boolean {
    return this.#turns.size === 0;
  }

  perform({ at, client: planned, do: action, once }: Operation, route: Route | undefined, done: Done): void {
    const policy = once === true ? undefined : this.#options.policyAt(at);
    const client = (isData(action) ? action.value.client : undefined) ?? planned;
    const turns = this.#turns.get(client) ?? this.#turns.set(client, []).get(client)!;
    const ended: Done = (error) => {
      turns.shift();
      if (turns.length === 0) this.#turns.delete(client);
      done(error);
      turns[0]?.();
    };
    const { acts } = this.#options;
    const begin = (): void => {
      if (policy === undefined || !isData(action))
        return acts.routed(route, () => acts.perform(action, ended, client));
      // Only the first attempt takes the route. The client chooses the nodes of its retries.
      const node = route?.(action.value.node) ?? action.value.node;
      this.#request(policy, { ...action, value: { ...action.value, node } } as DataAction, client, at, ended);
    };
    if (turns.push(begin) === 1) begin();
  }

  #request(policy: RetryPolicy, action: DataAction, client: string, plannedAt: number, done: Done): void {
    const { seed, acts, cluster, mayRepeat } = this.#options;
    const { timers } = acts;
    const { node, key, consistency } = action.value;
    const value = action.name === "put" ? action.value.value : undefined;
    const request = { id: String(++this.#requests), node, op: action.name, key, value, consistency };
    const token = idempotencyKeyOf(policy, request);
    const repeats = token !== undefined && mayRepeat(action);
    this.#budget = budgetOfSize(policy.budget, this.#budget);
    const host: ClientHost = {
      now: () => timers.now,
      after: (ms, retry) => void timers.set(timers.now + ms, retry),
      // A request keeps its random choices when the minimiser removes others.
      random: createRandom(seed + Math.round(plannedAt * 10)),
      budget: this.#budget,
      nodes: () => cluster.members,
      send(to, attempt, ended) {
        const sent = { ...action, value: { ...(token && { token }), ...action.value, node: to as NodeId } };
        acts.attempt(
          sent as DataAction,
          client,
          { ...attempt, ...(repeats && { mayRepeat: true }) },
          (error, answer) => (answer === undefined ? done(error) : ended(answer.ok ? null : answer)),
        );
      },
    };
    makeRequest(policy, request, host, (record) => {
      this.#options.record(record);
      done();
    });
  }
}
