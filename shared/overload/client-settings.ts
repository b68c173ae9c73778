/** The settings of the load's configurable client: their schemas, the presets, and their words. */
import { z } from "zod";
import { withoutAbsent } from "../fields.ts";
import { duration } from "../text/duration.ts";
import { counted, plural } from "../text/phrases.ts";
import { duration as durationText } from "../text/time.ts";
import { retryCost, standardTokens } from "./retry-budget.ts";

/** Times are in milliseconds. */
export interface RetryPolicy {
  readonly timeout: number;
  readonly retries: number;
  readonly backoff: number;
  readonly retryOn: "other-node" | "same-node";
  /** The tokens of the retry budget. Absent means that there is none. */
  readonly budget?: number | undefined;
  /** For all attempts of a request together. Absent means that there is none. */
  readonly deadline?: number | undefined;
  /** False: writes have no idempotency key. Absent means true. */
  readonly idempotent?: boolean | undefined;
}

export interface ClientSettings extends RetryPolicy {
  readonly keys: "uniform" | "zipfian";
}

export const clientDefaults: ClientSettings = {
  timeout: 10_000,
  retries: 0,
  backoff: 0,
  retryOn: "other-node",
  keys: "uniform",
};

/** The preset "Retry loop", which `client=driver` chooses. */
export const typicalDriver: ClientSettings = { ...clientDefaults, timeout: 1_000, retries: 3, backoff: 50 };
/** The preset "Retry budget". It differs in nothing else, so that a comparison shows what the budget does. */
export const budgetedDriver: ClientSettings = { ...typicalDriver, budget: standardTokens };

export const backoffMsMax = 10_000;
const timeoutMsMax = 60_000;

const policyFields = <Time extends z.ZodType<number>>(time: Time) => ({
  timeout: time
    .refine((ms) => ms >= 1 && ms <= timeoutMsMax, "must be from 1 ms to 60 s")
    .default(clientDefaults.timeout as never)
    .describe("How long the client waits for the response to each attempt."),
  retries: z
    .int()
    .min(0)
    .max(10)
    .default(clientDefaults.retries)
    .describe("How often a request is sent again."),
  backoff: time
    .refine((ms) => ms >= 0 && ms <= backoffMsMax, "must be from 0 to 10 s")
    .default(clientDefaults.backoff as never)
    .describe(
      "The longest wait before the first retry. It doubles for each retry, up to 10 s. The actual wait is random (full jitter).",
    ),
  retryOn: z
    .enum(["other-node", "same-node"])
    .default(clientDefaults.retryOn)
    .describe("Where a retry goes. Another node is chosen at random from those that were not tried yet."),
  budget: z
    .int()
    .min(retryCost)
    .max(1_000_000)
    .optional()
    .describe(
      `The tokens of a retry budget that all requests share: ${standardTokens} in AWS's SDKs. A retry costs ${retryCost}. A success returns that, or 1 if it needed no retry. By default there is no budget.`,
    ),
  deadline: time
    .refine((ms) => ms >= 1 && ms <= timeoutMsMax, "must be from 1 ms to 60 s")
    .optional()
    .describe("The longest time for all attempts of a request together. By default there is none."),
  idempotent: z
    .boolean()
    .optional()
    .describe(
      "Whether all attempts of a write have one idempotency key, as by default. If false, each attempt may take effect.",
    ),
});

const keys = z
  .enum(["uniform", "zipfian"])
  .default(clientDefaults.keys)
  .describe('"zipfian": the nth key is chosen with the weight 1/n.');

/** For files, whose times have units. */
export const retryPolicySchema = z.strictObject(policyFields(duration));
export const clientSchema = retryPolicySchema.extend({ keys });
/** For the lab's commands and events, whose times are milliseconds. */
export const clientInMsSchema = z.strictObject({ ...policyFields(z.number()), keys });

/** Without other fields, and without those whose absence means the same. */
export function policyOf(client: RetryPolicy): RetryPolicy {
  const { timeout, retries, backoff, retryOn, budget, deadline, idempotent } = client;
  const limits = withoutAbsent({ budget, deadline });
  return { timeout, retries, backoff, retryOn, ...limits, ...(idempotent === false && { idempotent }) };
}

/** Undefined unless an event has the settings of a client. */
export const clientIn = (recorded: unknown): ClientSettings | undefined =>
  recorded === undefined ? undefined : clientInMsSchema.strip().safeParse(recorded).data;

export const isSamePolicy = (a: RetryPolicy | undefined, b: RetryPolicy | undefined): boolean =>
  JSON.stringify(a && policyOf(a)) === JSON.stringify(b && policyOf(b));

export const isSameClient = (a: ClientSettings | undefined, b: ClientSettings | undefined): boolean =>
  isSamePolicy(a, b) && a?.keys === b?.keys;

/** In slow motion a request takes seconds, so a timeout for real speed would fail them all. */
export const inSlowMotion = (client: ClientSettings): ClientSettings => ({
  ...client,
  timeout: Math.max(client.timeout, clientDefaults.timeout),
  ...(client.deadline !== undefined && { deadline: Math.max(client.deadline, clientDefaults.timeout) }),
});

export const describeRetries = (retries: number): string =>
  retries === 0 ? "no retries" : plural(retries, "retry", "retries");

export const describeBackoff = (backoff: number): string =>
  backoff === 0 ? "no backoff" : `backoff from ${durationText(backoff)}`;

export const describeTarget = (retryOn: RetryPolicy["retryOn"]): string =>
  retryOn === "same-node" ? "on the same node" : "on other nodes";

export const describeTimeout = (timeout: number): string => `client timeout ${durationText(timeout)}`;

export const describeBudget = (tokens: number | false): string =>
  tokens === false ? "no retry budget" : `retry budget of ${counted(tokens, "token")}`;

export const describeDeadline = (deadline: number | false): string =>
  deadline === false ? "no deadline" : `deadline ${durationText(deadline)}`;

export const describeIdempotency = (hasKeys: boolean): string =>
  hasKeys ? "idempotency keys" : "no idempotency keys";

/** "client timeout 1 s, 3 retries on other nodes, no backoff". */
export function describeClient(client: RetryPolicy & Partial<ClientSettings>): string {
  const { timeout, retries, backoff, retryOn, budget, deadline, idempotent } = client;
  const ofRetries = [
    `${describeRetries(retries)} ${describeTarget(retryOn)}`,
    describeBackoff(backoff),
    ...(budget === undefined ? [] : [describeBudget(budget)]),
    ...(idempotent === false ? [describeIdempotency(false)] : []),
  ];
  return [
    describeTimeout(timeout),
    ...(deadline === undefined ? [] : [describeDeadline(deadline)]),
    ...(retries === 0 ? [describeRetries(0)] : ofRetries),
    ...(client.keys === "zipfian" ? ["Zipfian keys"] : []),
  ].join(", ");
}
