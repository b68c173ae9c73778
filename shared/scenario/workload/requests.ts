/** The calls of a run as requests. A request of the retrying client is one call for each attempt, and any other is one call. */
import type { CallRecord } from "../run.types.ts";

export interface Request {
  /** The last attempt. Its outcome is the request's: unknown if it has failed, and an earlier attempt may take effect. */
  readonly last: CallRecord;
  readonly attempts: readonly CallRecord[];
}

const requestIdOf = ({ call: { request } }: CallRecord): string | undefined =>
  request.kind === "data" ? request.attempt?.of : undefined;

export const isAttempt = (call: CallRecord): boolean => requestIdOf(call) !== undefined;

export const requestsIn = (calls: readonly CallRecord[]): Request[] =>
  Array.from(Map.groupBy(calls, (call) => requestIdOf(call) ?? call.call.id).values(), (attempts) => {
    const last = attempts.at(-1)!;
    const isUnknown = last.outcome === "fail" && attempts.some(({ outcome }) => outcome === "unknown");
    return { last: isUnknown ? { ...last, outcome: "unknown" } : last, attempts };
  });
