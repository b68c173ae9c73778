/** The requests of a run with a configured client. Its history has an operation for each attempt, so it cannot tell them. */
import type { History, Outcome } from "../checks/types.ts";
import type { RecordedEvent } from "../events/event.ts";
import type { RunRecord } from "../scenario/run.types.ts";
import { isAttempt, type Request, requestsIn } from "../scenario/workload/requests.ts";
import { describeRecovery, eventfulOf } from "../trace/impact/phases.ts";
import { phasesOfRun } from "../trace/outline/run-figures.ts";
import { capitalised } from "../text/phrases.ts";
import { latencyOf } from "./timing.ts";
import type { RequestCount, Timing } from "./types.ts";

function countOf(f: string, requests: readonly Request[]): RequestCount {
  const ending = (outcome: Outcome): Request[] => requests.filter(({ last }) => last.outcome === outcome);
  const times = ending("ok").map(({ last, attempts }) => last.returnedAt! - attempts[0]!.invokedAt);
  return {
    f,
    ok: times.length,
    failed: ending("fail").length,
    unknown: ending("unknown").length,
    attempts: requests.reduce((sum, { attempts }) => sum + attempts.length, 0),
    ...(times.length > 0 && { latency: latencyOf(f, times) }),
  };
}

/** Of the fault that ended last. */
function recoveryIn(events: readonly RecordedEvent[]): string | undefined {
  const phases = eventfulOf(phasesOfRun(events));
  const hit = phases.filter(({ begunBy }) => begunBy.includes("fault"));
  const last = phases.findLast((phase) => hit.includes(phase) || phase.begunBy.includes("fault-end"));
  const since = `the ${hit.length > 1 ? "last " : ""}fault ended`;
  const words = last && describeRecovery(last, since, last === phases.at(-1));
  if (words == null) return undefined;
  const before = hit[0]?.isAlreadyFailing
    ? ` It was already failing before the ${hit.length > 1 ? "first " : ""}fault.`
    : "";
  return `${capitalised(words)}.${last!.recovery!.isRecovered ? "" : before}`;
}

/** Empty without a configured client. The names and outcomes are those of `history`, where a cas that does not match is ok. */
export function retriedTiming(
  { calls, events }: RunRecord,
  history: History,
): Pick<Timing, "requests" | "recovery"> {
  if (!calls.some(isAttempt)) return {};
  const operations = new Map(history.map((operation) => [operation.invoked, operation]));
  const known = calls.flatMap((call) => {
    const operation = operations.get(call.invoked);
    return operation === undefined ? [] : { ...call, outcome: operation.outcome };
  });
  const byFunction = Map.groupBy(requestsIn(known), ({ last }) => operations.get(last.invoked)!.f);
  const recovery = recoveryIn(events);
  return {
    requests: Array.from(byFunction, ([f, some]) => countOf(f, some)),
    ...(recovery !== undefined && { recovery }),
  };
}
