/**
 * Whether and when the clients' requests stopped failing. It is measured within one phase, from its beginning.
 *
 * A failure is isolated if the 20 requests before it succeeded. Two such failures do not prolong a recovery, or one slow
 * flush would. A third shows that the failures have not ended. A cluster has not recovered if a quarter of the last 20
 * requests to end have failed. They are taken by their ends, because failures take longer, so that the newest ones of a
 * live session are missing yet.
 *
 * An overload that fails a fifth of the requests may end with some successes by chance. So after several failures, the
 * successes must be too many for that. If they are not, it has not recovered if at least 3 % of the requests failed,
 * up to the last tenth of the phase. Otherwise nothing is said.
 */
import type { TimeMs } from "../../ids.ts";
import { duration } from "../../text/time.ts";
import type { TimeSpan } from "../search/subject.ts";

interface Outcome {
  readonly at: TimeMs;
  readonly endedAt: TimeMs;
  readonly isOk: boolean;
  readonly retriedAt?: TimeMs;
}

/** The part of `Figures` that a recovery is judged by. */
interface Figures {
  readonly requests: number;
  readonly failed: number;
  /** Those that failed only after the phase. */
  readonly failedLater?: number;
  readonly attempts?: number;
  readonly failures?: FailureCourse;
  readonly witness: string;
}

const streak = 20;
const isolatedMax = 2;
const persistingMin = 5;
const steadyShareMin = 0.03;
/** So many requests must have followed before a recovery is claimed. */
const successesMin = 10;
/** At the earlier share of failures, the successes after them must be less likely than this. */
const chanceMax = 0.01;

/** How the failures of a span went on. */
export interface FailureCourse {
  /** When the last failure that is not isolated began. Null if all are isolated. */
  readonly until: TimeMs | null;
  /** The requests that began after it, and the isolated failures among them. */
  readonly later: { readonly requests: number; readonly failed: number };
  readonly persists: boolean;
}

/** The last to end, without sorting them all. Of those that end together, the later in the list counts as later. */
function lastToEnd(outcomes: readonly Outcome[], to: TimeMs): Outcome[] {
  const last: Outcome[] = [];
  for (let index = outcomes.length - 1; index >= 0; index--) {
    const outcome = outcomes[index]!;
    if (outcome.endedAt >= to || (last.length === streak && outcome.endedAt <= last[0]!.endedAt)) continue;
    last.splice(last.findLastIndex(({ endedAt }) => endedAt < outcome.endedAt) + 1, 0, outcome);
    if (last.length > streak) last.shift();
  }
  return last;
}

/**
 * `outcomes` are in the order of their beginning. Null without a failure. A request that outlasts the span is left out,
 * because the next fault may have met it.
 */
export function failureCourseOf(outcomes: readonly Outcome[], to: TimeMs): FailureCourse | null {
  if (outcomes.every(({ isOk }) => isOk)) return null;
  let until: TimeMs | null = null;
  let [successes, requests, failed] = [0, 0, 0];
  for (const { at, endedAt, isOk } of outcomes) {
    if (endedAt >= to) continue;
    if (isOk || (successes >= streak && failed < isolatedMax)) {
      requests += 1;
      failed += Number(!isOk);
    } else [until, requests, failed] = [at, 0, 0];
    successes = isOk ? successes + 1 : 0;
  }
  const persists = lastToEnd(outcomes, to).filter(({ isOk }) => !isOk).length >= persistingMin;
  return { until, later: { requests, failed }, persists };
}

/** A retry that began so shortly before a change may have failed through that change. */
const retryMs = 500;

/**
 * A client with retries gives up long after a cluster has collapsed, and perhaps only in the next phase. So failures also
 * persist if a quarter of the latest requests were being retried well before the span ended, and never succeeded.
 */
export function withStuck(
  course: FailureCourse | null,
  outcomes: readonly Outcome[],
  to: TimeMs,
): FailureCourse | null {
  if (course === null || to === Infinity) return course;
  const stuck = outcomes.filter(
    ({ isOk, endedAt, retriedAt = to }) => !isOk && endedAt >= to && retriedAt < to - retryMs,
  );
  if (stuck.length < persistingMin) return course;
  const [from, until] = [stuck[0]!.at, Math.max(stuck.at(-1)!.at, course.until ?? -Infinity)];
  const meanwhile = outcomes.filter(({ at }) => from <= at && at <= until);
  if (stuck.length * streak < meanwhile.length * persistingMin) return course;
  const later = outcomes.filter(({ at }) => at > until);
  return { until, later: { requests: later.length, failed: 0 }, persists: true };
}

/** It is plain JSON. */
export interface Recovery {
  readonly isRecovered: boolean;
  /** From the beginning of the phase to the beginning of the last failed request. 0 if none has failed. */
  readonly ms: number;
  /** Failures after a recovery. */
  readonly isolated: number;
  /** Before a recovery, with retries: the share of the attempts that were retries. */
  readonly retryShare?: number;
  /** The same with a capacity: the attempts, as a multiple of what the nodes could admit. */
  readonly overload?: number;
}

/**
 * `after` are the requests from `endedAt` on. Null if they do not tell. `capacityDuring` gives the requests a second
 * that the nodes admit together, or null if that is not one number.
 */
export function recoveryAfter(
  after: Figures,
  endedAt: TimeMs,
  capacityDuring: (span: TimeSpan) => number | null,
): Recovery | null {
  const { requests, failed, failedLater = 0, attempts = requests, failures, witness } = after;
  const { until = null, later = { requests, failed: 0 }, persists = false } = failures ?? {};
  if (witness !== "client") return null;
  const ms = until === null ? 0 : until - endedAt;
  const failedBefore = failed - failedLater - later.failed;
  const successShare = 1 - failedBefore / (requests - failedLater - later.requests);
  const mayBeChance = failedBefore > isolatedMax && successShare ** later.requests > chanceMax;
  const isSteady =
    mayBeChance &&
    failedBefore >= persistingMin &&
    successShare <= 1 - steadyShareMin &&
    later.requests < requests / 10;
  if (!persists && !isSteady)
    return later.requests < successesMin || mayBeChance
      ? null
      : { isRecovered: true, ms, isolated: later.failed };
  const capacity = ms >= 1_000 ? capacityDuring({ from: endedAt, to: endedAt + ms }) : null;
  const perSecond = ((attempts * (requests - later.requests)) / requests / ms) * 1_000;
  return {
    isRecovered: false,
    ms,
    isolated: 0,
    ...(attempts > requests && { retryShare: 1 - requests / attempts }),
    ...(capacity !== null && capacity > 0 && { overload: perSecond / capacity }),
  };
}

/** A recovery is known only to the time between two requests. */
export const describeRecoveryMs = (ms: number): string =>
  duration(
    ms < 1_000 ? Math.ceil(ms) : ms < 10_000 ? Math.round(ms / 100) * 100 : Math.round(ms / 1_000) * 1_000,
  );
