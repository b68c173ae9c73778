/** The settings of the load's configurable client: their schemas, the presets, and their words. */
import { z } from "zod";
import { duration } from "../text/duration.ts";
import { plural } from "../text/phrases.ts";
import { duration as durationText } from "../text/time.ts";

/** Times are in milliseconds. */
export interface RetryPolicy {
  readonly timeout: number;
  readonly retries: number;
  readonly backoff: number;
  readonly retryOn: "other-node" | "same-node";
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

export const typicalDriver: ClientSettings = { ...clientDefaults, timeout: 1_000, retries: 3, backoff: 50 };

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
    .describe("How often a request is sent again. All attempts of a write have the same idempotency key."),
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

export const policyOf = ({ timeout, retries, backoff, retryOn }: RetryPolicy): RetryPolicy => ({
  timeout,
  retries,
  backoff,
  retryOn,
});

/** Undefined unless an event has the settings of a client. */
export const clientIn = (recorded: unknown): ClientSettings | undefined =>
  recorded === undefined ? undefined : clientInMsSchema.strip().safeParse(recorded).data;

export const isSameClient = (a: ClientSettings | undefined, b: ClientSettings | undefined): boolean =>
  (Object.keys(clientDefaults) as (keyof ClientSettings)[]).every((name) => a?.[name] === b?.[name]);

/** In slow motion a request takes seconds, so a timeout for real speed would fail them all. */
export const inSlowMotion = (client: ClientSettings): ClientSettings => ({
  ...client,
  timeout: Math.max(client.timeout, clientDefaults.timeout),
});

export const describeRetries = (retries: number): string =>
  retries === 0 ? "no retries" : plural(retries, "retry", "retries");

export const describeBackoff = (backoff: number): string =>
  backoff === 0 ? "no backoff" : `backoff from ${durationText(backoff)}`;

export const describeTarget = (retryOn: RetryPolicy["retryOn"]): string =>
  retryOn === "same-node" ? "on the same node" : "on other nodes";

export const describeTimeout = (timeout: number): string => `client timeout ${durationText(timeout)}`;

/** "client timeout 1 s, 3 retries on other nodes, no backoff". */
export function describeClient(client: RetryPolicy & Partial<ClientSettings>): string {
  const { timeout, retries, backoff, retryOn } = client;
  return [
    describeTimeout(timeout),
    ...(retries === 0
      ? [describeRetries(0)]
      : [`${describeRetries(retries)} ${describeTarget(retryOn)}`, describeBackoff(backoff)]),
    ...(client.keys === "zipfian" ? ["Zipfian keys"] : []),
  ].join(", ");
}
