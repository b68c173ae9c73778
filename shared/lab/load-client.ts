/** Sends the requests of the lab's load with the retrying client, and records each when it has ended. */
import { LabError } from "../contract/errors.ts";
import { withoutAbsent } from "../fields.ts";
import type { RetryPolicy } from "../overload/client-settings.ts";
import { budgetOfSize, type RetryBudget } from "../overload/retry-budget.ts";
import {
  type AttemptFailure,
  type ClientHost,
  type ClientRequest,
  idempotencyKeyOf,
  makeRequest,
} from "../overload/retrying.ts";
import { NoAnswer, NodeRefusal } from "./answers.ts";
import type { MergedKeys } from "./merged-keys.ts";
import type { Sender } from "./requests.ts";

export interface LoadClientOptions extends Sender {
  /** Returns random numbers in [0, 1). */
  readonly random: () => number;
  /** Calls `beat` at this interval, until the returned function is called. */
  readonly every: (ms: number, beat: () => void) => () => void;
}

function failureOf(error: unknown): AttemptFailure {
  if (!(error instanceof LabError)) throw error;
  return {
    code: error instanceof NodeRefusal ? error.nodeCode : error.code,
    definite: error.definite,
    ...(error instanceof NoAnswer && error.code === "timed_out" && { isAbandoned: true }),
  };
}

export class LoadClient {
  readonly #options: LoadClientOptions;
  readonly #nodes: () => readonly string[];
  readonly #merged: MergedKeys;
  /** A resumed cluster still knows the idempotency keys of earlier sessions, so each session has its own. */
  readonly #tag: string;
  readonly #backoffs = new Set<() => void>();
  #budget: RetryBudget | undefined;
  #requests = 0;
  #isClosed = false;

  /** `nodes` returns those that a retry may go to. */
  constructor(options: LoadClientOptions, nodes: () => readonly string[], merged: MergedKeys) {
    this.#options = options;
    this.#nodes = nodes;
    this.#merged = merged;
    this.#tag = Math.floor(options.random() * 36 ** 6).toString(36);
  }

  /** Resolves with whether the request has succeeded, unless the client is closed first. */
  request(policy: RetryPolicy, asked: Omit<ClientRequest, "id" | "consistency">): Promise<boolean> {
    const { backend, recorder, random } = this.#options;
    const request = { ...asked, id: `${this.#tag}-${++this.#requests}` };
    const { op, key, value } = request;
    const sent = {
      op,
      key,
      isLoad: true,
      ...withoutAbsent({ value, token: idempotencyKeyOf(policy, request) }),
    };
    const { promise, resolve, reject } = Promise.withResolvers<boolean>();
    this.#budget = budgetOfSize(policy.budget, this.#budget);
    const host: ClientHost = {
      now: () => backend.now!(),
      after: (ms, retry) => this.#after(ms, retry),
      random,
      budget: this.#budget,
      nodes: this.#nodes,
      send: (node, attempt, ended) =>
        void this.#merged
          .send({ ...sent, attempt }, (each) => backend.data(node, each))
          .then(() => null, failureOf)
          .then((failure) => this.#isClosed || ended(failure))
          .catch(reject),
    };
    makeRequest(policy, request, host, (record) => {
      recorder.lab("client-request", record);
      resolve(record.attempts.at(-1)!.error === undefined);
    });
    return promise;
  }

  /** Open requests make no more attempts, and are not recorded. */
  close(): void {
    this.#isClosed = true;
    for (const cancel of this.#backoffs) cancel();
  }

  #after(ms: number, action: () => void): void {
    const cancel = this.#options.every(ms, () => {
      cancel();
      this.#backoffs.delete(cancel);
      action();
    });
    this.#backoffs.add(cancel);
  }
}
