/**
 * The retrying client: makes the attempts of one request. The live lab, real runs and the simulator all use it, and give
 * it their own time, random numbers and connections.
 *
 * Source: Brooker 2015, "Exponential Backoff And Jitter", for full jitter.
 */
import { drawOf } from "../draw.ts";
import type { LabEventDetails } from "../events/names.ts";
import { tracedValue } from "../events/traced-value.ts";
import { withoutAbsent } from "../fields.ts";
import type { TimeMs } from "../ids.ts";
import { backoffMsMax, type RetryPolicy } from "./client-settings.ts";
import type { RetryBudget } from "./retry-budget.ts";

export interface Attempt {
  /** The node records it, so that its events can be told from those of the request's other attempts. */
  readonly id: string;
  /** Counts from 1. */
  readonly number: number;
  /** The id of the request. */
  readonly of: string;
  readonly timeoutMs: number;
}

export interface AttemptFailure {
  /** The node's error code, or "timed_out" or "unreachable" if it has not responded. */
  readonly code: string;
  /** The attempt certainly had no effect. */
  readonly definite: boolean;
  /** The client's timeout has ended it. */
  readonly isAbandoned?: true | undefined;
}

export interface ClientHost {
  now(): TimeMs;
  after(ms: number, action: () => void): void;
  /** Returns numbers in [0, 1). */
  readonly random: () => number;
  /** Present if the policy has one. All requests of the client share it. */
  readonly budget?: RetryBudget | undefined;
  /** The nodes that a retry may go to. Without any, the client gives up. */
  nodes(): readonly string[];
  /** Calls `ended` once, at the latest at the attempt's timeout. */
  send(node: string, attempt: Attempt, ended: (failure: AttemptFailure | null) => void): void;
}

export interface ClientRequest {
  /** No other request of the session has it. */
  readonly id: string;
  readonly node: string;
  readonly op: "put" | "get" | "delete";
  readonly key: string;
  readonly value?: string | undefined;
  readonly consistency?: string | undefined;
}

export type RequestRecord = LabEventDetails["client-request"];

/** The same request would get these errors again. */
const finalErrors: ReadonlySet<string> = new Set([
  "bad_input",
  "bad_quorum",
  "bad_context",
  "context_required",
  "bad_value",
  "too_large",
  "compare_failed",
]);

export const attemptId = (request: string, number: number): string => `${request}.${number}`;

/** A request that is never retried needs none, and a write with one first reads the replicas. */
export const idempotencyKeyOf = (
  { retries, idempotent }: RetryPolicy,
  { id, op }: ClientRequest,
): string | undefined => (retries > 0 && idempotent !== false && op !== "get" ? `request-${id}` : undefined);

/** A timer has this precision. */
export const timerMs = 2;

const rounded = (ms: number): number => Math.round(ms * 1_000) / 1_000;

/** After the attempt with this number. */
export const longestBackoffMs = ({ backoff }: RetryPolicy, number: number): number =>
  Math.min(backoffMsMax, backoff * 2 ** (number - 1));

function nextNode({ retryOn }: RetryPolicy, tried: readonly string[], host: ClientHost): string | undefined {
  const [nodes, last] = [host.nodes(), tried.at(-1)!];
  if (nodes.length === 0) return undefined;
  if (retryOn === "same-node") return last;
  const untried = nodes.filter((node) => !tried.includes(node));
  const choice = untried.length > 0 ? untried : nodes.filter((node) => node !== last);
  return choice.length === 0 ? last : drawOf(host.random).one(choice);
}

/** Calls `done` once, with the detail of the event "client-request". */
export function makeRequest(
  policy: RetryPolicy,
  request: ClientRequest,
  host: ClientHost,
  done: (record: RequestRecord) => void,
): void {
  const { id, op, key, value, consistency } = request;
  const beganAt = host.now();
  const attempts: RequestRecord["attempts"][number][] = [];
  const leftMs = (): number => Math.ceil(rounded((policy.deadline ?? Infinity) - (host.now() - beganAt)));
  const finish = (stoppedBy?: RequestRecord["stoppedBy"]): void => {
    const optional = withoutAbsent({ value: value && tracedValue(value), consistency, stoppedBy });
    done({ id, op, key, ...optional, ms: rounded(host.now() - beganAt), attempts });
  };
  const retry = (dueAt?: TimeMs): void => {
    const tried = attempts.map(({ node }) => node);
    const node = nextNode(policy, tried, host);
    if (node === undefined) finish();
    else if (leftMs() <= 0) finish("deadline");
    else send(node, dueAt);
  };
  const send = (node: string, dueAt?: TimeMs): void => {
    const [sentAt, number] = [host.now(), attempts.length + 1];
    const lateMs = rounded(sentAt - (dueAt ?? sentAt));
    const untilDeadlineMs = leftMs();
    const timeoutMs = Math.min(policy.timeout, untilDeadlineMs);
    host.send(node, { id: attemptId(id, number), number, of: id, timeoutMs }, (failure) => {
      attempts.push({
        node,
        afterMs: rounded(sentAt - beganAt),
        ms: rounded(host.now() - sentAt),
        ...(failure !== null && { error: failure.code }),
        ...(failure?.definite === false && op !== "get" && { unknown: true }),
        ...(failure?.isAbandoned && { abandoned: true }),
        ...(lateMs > timerMs && { lateMs }),
      });
      if (failure === null) host.budget?.succeeded(number > 1);
      // Not by the clock, because a real timer may fire a little early.
      if (failure?.isAbandoned && timeoutMs === untilDeadlineMs) return finish("deadline");
      if (failure === null || number > policy.retries || finalErrors.has(failure.code)) return finish();
      const longestMs = longestBackoffMs(policy, number);
      const waitMs = longestMs === 0 ? 0 : host.random() * longestMs;
      const retryAt = host.now() + waitMs;
      if (waitMs >= leftMs()) finish("deadline");
      else if (host.budget?.take() === false) finish("budget");
      else if (longestMs === 0) retry();
      else host.after(waitMs, () => retry(retryAt));
    });
  };
  send(request.node);
}
