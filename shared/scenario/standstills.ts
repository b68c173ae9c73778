/**
 * The standstills of the lab during a real run. The interpreter's clock stops in each, so that no calm, load or wait is
 * used up. The clock of the events runs on, so the record's times are moved onto it afterwards.
 */
import type { TimeMs } from "../ids.ts";
import { describeStandstills, type Standstill, standstillsIn } from "../trace/standstills.ts";
import type { RunRecord } from "./run.types.ts";

/** Those after the cluster was ready. Their times count from then, as those of calls do. */
function sinceReady({ events, span }: RunRecord): Standstill[] {
  const start = span?.from ?? 0;
  return standstillsIn(events)
    .map(({ from, to, ms }) => ({ from: from - start, to: to - start, ms }))
    .filter(({ from }) => from >= 0);
}

/** Those between the run's beginning and its end. Their times are like those of calls. */
export function standstillsOf(record: RunRecord): Standstill[] {
  const { from = 0, to = Infinity } = record.span ?? {};
  return sinceReady(record).filter((standstill) => standstill.from <= to - from);
}

/** Adds the standstills to the interpreter's times. A millisecond of these took `slowdown` real ones. */
export function onClockOfEvents(record: RunRecord, slowdown = 1): RunRecord {
  const standstills = sinceReady(record);
  const { calls, span, stepFaults, ending } = record;
  if (standstills.length === 0 || span === undefined) return record;
  const moved = (time: TimeMs): TimeMs =>
    standstills.reduce((at, { from, to }) => (at > from ? at + to - from : at), time * slowdown) / slowdown;
  return {
    ...record,
    calls: calls.map((call) => ({
      ...call,
      invokedAt: moved(call.invokedAt),
      returnedAt: call.returnedAt === null ? null : moved(call.returnedAt),
    })),
    span: { from: span.from, to: span.from + moved(span.to - span.from) },
    ...(stepFaults && {
      stepFaults: stepFaults.map(({ from, to }) => ({ from: moved(from), to: moved(to) })),
    }),
    ...(ending?.before && {
      ending: { ...ending, before: { ...ending.before, at: moved(ending.before.at) } },
    }),
  };
}

/** Adds to the sentences that say what went wrong, unless there was no standstill. */
export const blamingStandstills = (sentences: string, standstills: readonly Standstill[]): string =>
  standstills.length === 0
    ? sentences
    : `${sentences} ${describeStandstills(standstills)}, which may be the cause: run it again.`;
