/**
 * What the clients saw during a span of time: the one computation behind the table of phases.
 *
 * It takes plain facts, one for each request, and no events. So it serves a live lab, the index of a long session and a
 * simulated run alike. The outline collects the facts (../outline/facts.ts).
 */
import type { TimeMs } from "../../ids.ts";
import type { TimeSpan } from "../search/subject.ts";
import type { ProcessState } from "../faults/lifetimes.ts";
import { type FailureCourse, failureCourseOf } from "./recovery.ts";

/**
 * Who has seen how a request ended. "node": it may come from a client outside the lab. "old": the recording is older
 * than the record of clients' outcomes. "part": the events are an excerpt, which lacks other requests.
 */
export type Witness = "client" | "node" | "old" | "part";

/** A request that has ended. */
export interface ClientOutcome {
  readonly kind: "read" | "write";
  readonly node: string;
  /** Absent if the node ran for as long as the request lasted. */
  readonly state?: ProcessState;
  /** When it began. It belongs to the span that has this time. */
  readonly at: TimeMs;
  readonly endedAt: TimeMs;
  /** False if it has failed, or if its outcome is unknown. */
  readonly isOk: boolean;
  /** A write that has not succeeded, and may have taken effect all the same. */
  readonly isUnknown?: true;
  /** Only for a request of the retrying client. `node` and `state` are those of the first attempt. */
  readonly attempts?: number;
  /** Only for such a request that was retried: when its first attempt had failed. */
  readonly retriedAt?: TimeMs;
  readonly witness: Witness;
  /** As in its row of the outline. */
  readonly events: readonly number[];
}

/** A stale read has the time at which it began. A conflict and a loss have the time at which they came about. */
interface AnomalyFact {
  readonly kind: "stale read" | "conflict" | "loss";
  readonly at: TimeMs;
}

/** What the nodes did meanwhile: an election began, or a request queue had this greatest length in the last second. */
type ClusterFact =
  | { readonly kind: "election"; readonly at: TimeMs }
  | { readonly kind: "queue"; readonly at: TimeMs; readonly length: number };

/** The lab itself ran late from `at` on. */
interface LateFact {
  readonly kind: "late";
  readonly at: TimeMs;
  readonly to: TimeMs;
}

export type Fact = ClientOutcome | AnomalyFact | ClusterFact | LateFact;

export const isOutcome = (fact: Fact): fact is ClientOutcome => fact.kind === "read" || fact.kind === "write";

export interface RequestCount {
  readonly requests: number;
  /** With those whose outcome is unknown. */
  readonly failed: number;
  /** The part of `failed` whose outcome is unknown. */
  readonly unknown: number;
}

interface Percentiles {
  readonly medianMs: number;
  readonly p99Ms: number;
}

export interface Figures extends RequestCount {
  /** The attempts of its requests. Absent unless a configured client has made some. */
  readonly attempts?: number;
  /** Absent without a failure. */
  readonly failures?: FailureCourse;
  /** By the node that was asked. */
  readonly byNode: Readonly<Record<string, RequestCount>>;
  /** The same, by the state of that node. It is "running" if the node ran for as long as the request lasted. */
  readonly byState: { readonly [State in ProcessState]?: Readonly<Record<string, RequestCount>> };
  /** Of the successful ones. Null when there is none. */
  readonly reads: Percentiles | null;
  readonly writes: Percentiles | null;
  /** The longest time without a success, from the first request to the last outcome or the end of the span. */
  readonly longestGapMs: number | null;
  /** The same without idle time: only while requests were pending, or failed one after the other. */
  readonly longestStallMs: number | null;
  /** When the last failed request began. Null if it outlasted the span, because the next fault may have met it. */
  readonly lastFailedAt: TimeMs | null;
  readonly anomalies: Readonly<Record<AnomalyFact["kind"], number>>;
  /** The weakest among its requests. */
  readonly witness: Witness;
}

/** The nearest rank, so that the result is one of the values. */
export const percentile = (sorted: Float64Array, share: number): number =>
  sorted[Math.ceil(sorted.length * share) - 1]!;

function percentilesOf(outcomes: readonly ClientOutcome[]): Percentiles | null {
  if (outcomes.length === 0) return null;
  const sorted = new Float64Array(outcomes.map(({ at, endedAt }) => endedAt - at)).sort();
  return { medianMs: percentile(sorted, 0.5), p99Ms: percentile(sorted, 0.99) };
}

export const latenciesOf = (outcomes: readonly ClientOutcome[]): Pick<Figures, "reads" | "writes"> => ({
  reads: percentilesOf(outcomes.filter(({ isOk, kind }) => isOk && kind === "read")),
  writes: percentilesOf(outcomes.filter(({ isOk, kind }) => isOk && kind === "write")),
});

export const weakestWitness = (outcomes: readonly ClientOutcome[]): Witness =>
  outcomes.find(({ witness }) => witness !== "client")?.witness ?? "client";

const latest = (times: readonly TimeMs[]): TimeMs => times.reduce((a, b) => Math.max(a, b));

function longestGapMs(outcomes: readonly ClientOutcome[], to: TimeMs): number {
  const end = Math.min(to, latest(outcomes.map(({ endedAt }) => endedAt)));
  const successes = outcomes
    .filter(({ isOk, endedAt }) => isOk && endedAt < end)
    .map(({ endedAt }) => endedAt);
  let previous = outcomes.reduce((first, { at }) => Math.min(first, at), end);
  let longest = 0;
  for (const at of new Float64Array([...successes, end]).sort()) {
    longest = Math.max(longest, at - previous);
    previous = at;
  }
  return longest;
}

/** Two failures are parts of one stall, unless no request was pending for longer than this between them. */
const idleMs = 2_000;

function longestStallMs(outcomes: readonly ClientOutcome[], to: TimeMs): number {
  const busy: ClientOutcome[][] = [];
  let last: ClientOutcome | undefined;
  for (const outcome of outcomes.toSorted((a, b) => a.at - b.at)) {
    if (last === undefined || outcome.at > last.endedAt + (last.isOk || outcome.isOk ? 0 : idleMs))
      busy.push([]);
    busy.at(-1)!.push(outcome);
    if (last === undefined || outcome.endedAt >= last.endedAt) last = outcome;
  }
  return busy.reduce((longest, group) => Math.max(longest, longestGapMs(group, to)), 0);
}

export const countOf = (outcomes: readonly ClientOutcome[]): RequestCount => ({
  requests: outcomes.length,
  failed: outcomes.filter(({ isOk }) => !isOk).length,
  unknown: outcomes.filter(({ isUnknown }) => isUnknown).length,
});

function grouped<Value>(
  outcomes: readonly ClientOutcome[],
  keyOf: (outcome: ClientOutcome) => string,
  valueOf: (group: readonly ClientOutcome[]) => Value,
): Record<string, Value> {
  const groups = Map.groupBy(outcomes, keyOf);
  return Object.fromEntries([...groups.keys()].sort().map((key) => [key, valueOf(groups.get(key)!)]));
}

const countByNode = (outcomes: readonly ClientOutcome[]): Figures["byNode"] =>
  grouped(outcomes, ({ node }) => node, countOf);

/** The span includes `from` and excludes `to`. The facts may be in any order, and may lie outside it. */
export function figuresOf(facts: readonly Fact[], { from, to }: TimeSpan): Figures {
  const within = facts.filter(({ at }) => from <= at && at < to);
  const outcomes = within.filter(isOutcome);
  const lastFailed = outcomes
    .filter(({ isOk }) => !isOk)
    .sort((a, b) => a.at - b.at)
    .at(-1);
  const count = (wanted: AnomalyFact["kind"]) => within.filter(({ kind }) => kind === wanted).length;
  const failures = failureCourseOf(
    outcomes.toSorted((a, b) => a.at - b.at),
    to,
  );
  return {
    ...countOf(outcomes),
    ...(outcomes.some(({ attempts }) => attempts !== undefined) && {
      attempts: outcomes.reduce((sum, { attempts = 1 }) => sum + attempts, 0),
    }),
    ...(failures !== null && { failures }),
    byNode: countByNode(outcomes),
    byState: grouped(outcomes, ({ state }) => state ?? "running", countByNode),
    ...latenciesOf(outcomes),
    longestGapMs: outcomes.length === 0 ? null : longestGapMs(outcomes, to),
    longestStallMs: outcomes.length === 0 ? null : longestStallMs(outcomes, to),
    lastFailedAt: lastFailed !== undefined && lastFailed.endedAt < to ? lastFailed.at : null,
    anomalies: { "stale read": count("stale read"), conflict: count("conflict"), loss: count("loss") },
    witness: weakestWitness(outcomes),
  };
}
