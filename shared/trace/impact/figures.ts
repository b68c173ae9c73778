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

export type LimitedKind = "stale read" | "loss";

/** Not all anomalies of this kind could be found at this time. */
interface LimitFact {
  readonly kind: "limited";
  readonly of: LimitedKind;
  readonly at: TimeMs;
}

export type Fact = ClientOutcome | AnomalyFact | ClusterFact | LateFact | LimitFact;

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
  /** Of these anomalies, there may be more. */
  readonly limited?: readonly LimitedKind[];
  /** The weakest among its requests. */
  readonly witness: Witness;
}

/** The nearest rank, so that the result is one of the values. */
export const percentile = (sorted: Float64Array, share: number): number =>
  sorted[Math.ceil(sorted.length * share) - 1]!;

function percentilesOf(outcomes: readonly ClientOutcome[], kind: ClientOutcome["kind"]): Percentiles | null {
  const latencies = new Float64Array(outcomes.length);
  let count = 0;
  for (const each of outcomes)
    if (each.isOk && each.kind === kind) latencies[count++] = each.endedAt - each.at;
  if (count === 0) return null;
  const sorted = latencies.subarray(0, count).sort();
  return { medianMs: percentile(sorted, 0.5), p99Ms: percentile(sorted, 0.99) };
}

export const latenciesOf = (outcomes: readonly ClientOutcome[]): Pick<Figures, "reads" | "writes"> => ({
  reads: percentilesOf(outcomes, "read"),
  writes: percentilesOf(outcomes, "write"),
});

export const weakestWitness = (outcomes: readonly ClientOutcome[]): Witness =>
  outcomes.find(({ witness }) => witness !== "client")?.witness ?? "client";

/** Two failures are parts of one stall, unless no request was pending for longer than this between them. */
const idleMs = 2_000;

/**
 * The longest time without a success within each busy period. `outcomes` are in the order of their beginning, and `isIdle`
 * says whether a new period begins with `next`. Such periods do not overlap, so one sorted list has the successes of all.
 */
function longestWaitMs(
  outcomes: readonly ClientOutcome[],
  successes: Float64Array,
  to: TimeMs,
  isIdle: (last: ClientOutcome, next: ClientOutcome) => boolean,
): number {
  let [longest, place, previous, last] = [0, 0, outcomes[0]!.at, outcomes[0]!];
  for (let index = 1; index <= outcomes.length; index++) {
    const next = outcomes[index];
    if (next === undefined || isIdle(last, next)) {
      const end = Math.min(to, last.endedAt);
      for (; place < successes.length && successes[place]! <= end; place++) {
        longest = Math.max(longest, successes[place]! - previous);
        previous = successes[place]!;
      }
      longest = Math.max(longest, end - previous);
      previous = next?.at ?? end;
    }
    if (next !== undefined && next.endedAt >= last.endedAt) last = next;
  }
  return longest;
}

function waitsOf(
  outcomes: readonly ClientOutcome[],
  to: TimeMs,
): Pick<Figures, "longestGapMs" | "longestStallMs"> {
  if (outcomes.length === 0) return { longestGapMs: null, longestStallMs: null };
  const ends = new Float64Array(outcomes.length);
  let count = 0;
  for (const { isOk, endedAt } of outcomes) if (isOk) ends[count++] = endedAt;
  const successes = ends.subarray(0, count).sort();
  const isIdle = (last: ClientOutcome, next: ClientOutcome): boolean =>
    next.at > last.endedAt + (last.isOk || next.isOk ? 0 : idleMs);
  return {
    longestGapMs: longestWaitMs(outcomes, successes, to, () => false),
    longestStallMs: longestWaitMs(outcomes, successes, to, isIdle),
  };
}

const noRequests = (): { -readonly [Name in keyof RequestCount]: number } => ({
  requests: 0,
  failed: 0,
  unknown: 0,
});

function addTo(count: ReturnType<typeof noRequests>, { isOk, isUnknown }: ClientOutcome): void {
  count.requests += 1;
  if (!isOk) count.failed += 1;
  if (isUnknown) count.unknown += 1;
}

export function countOf(outcomes: readonly ClientOutcome[]): RequestCount {
  const count = noRequests();
  for (const outcome of outcomes) addTo(count, outcome);
  return count;
}

function countByNode(outcomes: readonly ClientOutcome[]): Figures["byNode"] {
  const counts = new Map<string, ReturnType<typeof noRequests>>();
  for (const outcome of outcomes) {
    if (!counts.has(outcome.node)) counts.set(outcome.node, noRequests());
    addTo(counts.get(outcome.node)!, outcome);
  }
  return Object.fromEntries([...counts.keys()].sort().map((node) => [node, counts.get(node)!]));
}

function countByState(outcomes: readonly ClientOutcome[]): Figures["byState"] {
  const states = new Set<ProcessState>();
  for (const { state = "running" } of outcomes) states.add(state);
  const during = (wanted: ProcessState) => outcomes.filter(({ state = "running" }) => state === wanted);
  return Object.fromEntries([...states].sort().map((state) => [state, countByNode(during(state))]));
}

/** Those of a live session are in this order already. */
const inOrder = (outcomes: readonly ClientOutcome[]): readonly ClientOutcome[] =>
  outcomes.every((each, index) => index === 0 || outcomes[index - 1]!.at <= each.at)
    ? outcomes
    : outcomes.toSorted((a, b) => a.at - b.at);

/** The span includes `from` and excludes `to`. The facts may be in any order, and may lie outside it. */
export function figuresOf(facts: readonly Fact[], { from, to }: TimeSpan): Figures {
  const within = facts.filter(({ at }) => from <= at && at < to);
  const outcomes = within.filter(isOutcome);
  const ordered = inOrder(outcomes);
  const lastFailed = ordered.findLast(({ isOk }) => !isOk);
  const others = within.filter((fact) => !isOutcome(fact));
  const count = (wanted: AnomalyFact["kind"]) => others.filter(({ kind }) => kind === wanted).length;
  const failures = failureCourseOf(ordered, to);
  const limited = [...new Set(others.flatMap((fact) => (fact.kind === "limited" ? fact.of : [])))].sort();
  return {
    ...countOf(outcomes),
    ...(outcomes.some(({ attempts }) => attempts !== undefined) && {
      attempts: outcomes.reduce((sum, { attempts = 1 }) => sum + attempts, 0),
    }),
    ...(failures !== null && { failures }),
    byNode: countByNode(outcomes),
    byState: countByState(outcomes),
    ...latenciesOf(outcomes),
    ...waitsOf(ordered, to),
    lastFailedAt: lastFailed !== undefined && lastFailed.endedAt < to ? lastFailed.at : null,
    anomalies: { "stale read": count("stale read"), conflict: count("conflict"), loss: count("loss") },
    ...(limited.length > 0 && { limited }),
    witness: weakestWitness(outcomes),
  };
}
