/** Places the recorded faults of a run or a session among the operations of its history. */
import type { FaultInterval, History } from "../types.ts";
import type { TimeMs } from "../../ids.ts";
import { labLane, type RecordedEvent, type TraceEvent } from "../../events/event.ts";
import { lowerBound } from "../../trace/event-log.ts";
import { isBlindSpot } from "../../trace/outside.ts";
import { type FaultCase, faultsIn, nearlyMs, type RecordedRun, startOf } from "../../trace/faults/cases.ts";
import { isDroppedByRule, isStopped, linksUsedBy } from "../../trace/faults/hits.ts";

/** The other faults are those of the network. */
const kindsInHistory: Readonly<Partial<Record<FaultCase["kind"], FaultInterval["kind"]>>> = {
  pause: "pause",
  kill: "crash",
  down: "crash",
  other: "other",
};

/** The faults among the operations of the run's history. At one moment, returns come first and invocations last. */
export function placedFaults(
  record: RecordedRun,
  cases: readonly FaultCase[] = faultsIn(record),
): FaultInterval[] {
  if (cases.length === 0) return [];
  const { calls } = record;
  const start = startOf(record);
  const returns = calls
    .filter(({ returned, returnedAt }) => returnedAt !== null && returned !== Infinity)
    .sort((a, b) => a.returned - b.returned);
  const last = Math.max(calls.at(-1)?.invoked ?? 0, returns.at(-1)?.returned ?? 0) + 1;
  const positionOf = (at: TimeMs): number => {
    if (at === Infinity) return at;
    const invoked = calls[lowerBound(calls, ({ invokedAt }) => invokedAt < at - nearlyMs)]?.invoked ?? last;
    const returned =
      returns[lowerBound(returns, ({ returnedAt }) => returnedAt! <= at + nearlyMs)]?.returned ?? last;
    return Math.min(invoked, returned) - 0.5;
  };
  const caughtBy = (from: TimeMs, lost: RecordedEvent) =>
    calls
      .filter(({ invokedAt, returnedAt }) => invokedAt < from && (returnedAt ?? Infinity) >= lost.at - start)
      .map(({ invoked }) => invoked);
  return cases.map(({ name, kind, from, to, impact, action, lost }) => ({
    name,
    kind: kindsInHistory[kind] ?? "network",
    from: positionOf(from),
    to: positionOf(to),
    ...(kind === "other" && positionOf(to) > positionOf(from) && { isSetting: true }),
    ...(impact !== undefined && { impact }),
    ...(lost?.[0] && { caught: caughtBy(from, lost[0]) }),
    ...(action !== undefined && { isByHand: true }),
  }));
}

/** Collects the faults of a session. It keeps only the events that tell of them, since a session may be huge. */
export class SessionFaults {
  readonly #events: RecordedEvent[] = [];
  /** The links that were used since the last act of the lab, by kind of operation. One event is kept for each. */
  readonly #used = new Set<string>();
  #requests = 0;

  add(event: TraceEvent): void {
    // The first request ends the set-up.
    if (event.node === labLane || (event.name === "request" && this.#requests++ === 0)) this.#used.clear();
    const [link] = linksUsedBy(event);
    const isFirst = link !== undefined && !this.#used.has(`${link} ${event.op}`);
    if (isFirst) this.#used.add(`${link} ${event.op}`);
    if (isFirst || event.node === labLane || isBlindSpot(event) || isStopped(event) || isDroppedByRule(event))
      this.#events.push({ ...event, id: this.#events.length + 1 });
  }

  /** `from`: the time of the events at which the first operation began. */
  among(operations: History, from: TimeMs): FaultInterval[] {
    const calls = operations.map(({ invoked, returned, outcome, invokedNs, returnedNs }) => ({
      outcome,
      invoked,
      returned,
      invokedAt: invokedNs / 1e6,
      returnedAt: returnedNs === null ? null : returnedNs / 1e6,
    }));
    const record = { events: this.#events, calls, span: { from, to: Infinity } };
    // A lab is also broken and healed before its first operation.
    const cases = faultsIn(record).filter(({ to }) => to > 0);
    return placedFaults(record, cases);
  }
}
