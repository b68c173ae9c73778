/** Places the recorded faults of a run or a session among the operations of its history. */
import type { FaultInterval, History } from "./types.ts";
import type { TimeMs } from "../ids.ts";
import { labLane, type RecordedEvent, type TraceEvent } from "../trace/event.ts";
import { lowerBound } from "../trace/event-log.ts";
import { isBlindSpot } from "../trace/outside.ts";
import { type FaultCase, faultsIn, isStopped, type RecordedRun } from "../trace/fault-cases.ts";

const kindsInHistory: Readonly<Record<FaultCase["kind"], FaultInterval["kind"]>> = {
  partition: "network",
  isolate: "network",
  "one-way": "network",
  link: "network",
  answers: "network",
  pause: "pause",
  kill: "crash",
  down: "crash",
  other: "other",
};

/** Shorter than any two moments are apart, and longer than the rounding of a time since 1970. */
const nearlyMs = 5e-4;

/** The faults among the operations of the run's history. At one moment, returns come first and invocations last. */
export function placedFaults(
  record: RecordedRun,
  cases: readonly FaultCase[] = faultsIn(record),
  isSimulable = false,
): FaultInterval[] {
  if (cases.length === 0) return [];
  const { calls, events } = record;
  const returns = calls
    .filter(({ returnedAt }) => returnedAt !== null)
    .sort((a, b) => a.returned - b.returned);
  const last = Math.max(calls.at(-1)?.invoked ?? 0, returns.at(-1)?.returned ?? 0) + 1;
  const positionOf = (at: TimeMs): number => {
    if (at === Infinity) return at;
    const invoked = calls[lowerBound(calls, ({ invokedAt }) => invokedAt < at - nearlyMs)]?.invoked ?? last;
    const returned =
      returns[lowerBound(returns, ({ returnedAt }) => returnedAt! <= at + nearlyMs)]?.returned ?? last;
    return Math.min(invoked, returned) - 0.5;
  };
  // Without recorded messages between nodes, there were none, or they were not kept. A hunt keeps no sends of
  // simulated nodes, and must judge as `simulate` does, so those always count as talking.
  const nodes = new Set(cases.flatMap(({ links }) => [...links].flatMap((link) => link.split(">"))));
  const isTalking =
    isSimulable ||
    events.some(
      ({ type, node, peer }) => type === "send" && peer !== node && nodes.has(node) && nodes.has(peer!),
    );
  return cases.map(({ name, kind, from, to, stopped, isPartial, links }) => ({
    name,
    kind: kindsInHistory[kind],
    from: positionOf(from),
    to: positionOf(to),
    ...(isTalking &&
      links.size > 0 &&
      kind !== "link" &&
      stopped.length === 0 &&
      !isPartial && { isIdle: true }),
    ...(kind === "answers" && stopped.length === 0 && { isIdle: true }),
  }));
}

/** Collects the faults of a session. It keeps only the events that tell of them, since a session may be huge. */
export class SessionFaults {
  readonly #events: RecordedEvent[] = [];
  /** The links on which a message was sent. One shows that the nodes talk to each other. */
  readonly #used = new Set<string>();

  add(event: TraceEvent): void {
    const link = event.type === "send" ? `${event.node}>${event.peer}` : null;
    const isFirst = link !== null && !this.#used.has(link);
    if (isFirst) this.#used.add(link);
    if (isFirst || event.node === labLane || isBlindSpot(event) || isStopped(event))
      this.#events.push({ ...event, id: this.#events.length + 1 });
  }

  /** `from`: the time of the events at which the first operation began. */
  among(operations: History, from: TimeMs): FaultInterval[] {
    const calls = operations.map(({ invoked, returned, invokedNs, returnedNs }) => ({
      invoked,
      returned,
      invokedAt: invokedNs / 1e6,
      returnedAt: returnedNs === null || returned === Infinity ? null : returnedNs / 1e6,
    }));
    const record = { events: this.#events, calls, span: { from, to: Infinity } };
    // The lab stops the nodes when it closes. A lab is also broken and healed before its first operation.
    const cases = faultsIn(record).filter(
      ({ kind, from, to }) =>
        to > 0 && !(kind === "down" && to === Infinity && from >= calls.at(-1)!.invokedAt),
    );
    return placedFaults(record, cases);
  }
}
