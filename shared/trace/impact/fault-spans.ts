/**
 * The times before and after a single fault, which the fields `faults` and `intervals` of an experiment's JSON measure.
 * They ignore changes of settings, and mix overlapping faults. Everything that people read uses ./phases.ts.
 */
import type { TimeSpan } from "../search/subject.ts";
import { togetherMs } from "./phases.ts";

/** "Before" and "after" are at most so long. */
const asideMsMax = 60_000;

/** Of such a fault, like the kill of a restart, the clients see mostly what follows. */
const isOverAtOnce = ({ from, to }: TimeSpan): boolean => to - from < togetherMs;

/** `to` is Infinity while the fault lasts. */
export interface FaultPeriod extends TimeSpan {
  readonly title: string;
  /** The groups of nodes that it sets apart: the sides of a partition, or the node that it hits. */
  readonly sides: readonly (readonly string[])[];
  /** The zone of each node at its beginning. Absent without zones. */
  readonly zones?: Readonly<Record<string, string>>;
}

/** The types of the package have this name. */
export interface Phases {
  readonly before: TimeSpan;
  readonly during: TimeSpan;
  readonly after: TimeSpan | null;
  /** The titles of the faults that overlap it. */
  readonly alongside: readonly string[];
}

/** The first to begin and the last to end of faults that overlap, directly or through others. */
interface Outage {
  readonly first: FaultPeriod;
  readonly last: FaultPeriod;
}

/** `all` must be in the order of their beginning. */
export function outagesOf(all: readonly FaultPeriod[]): Map<FaultPeriod, Outage> {
  let outage: { first: FaultPeriod; last: FaultPeriod } | undefined;
  return new Map(
    all.map((period) => {
      if (outage === undefined || !areOverlapping(outage.last, period))
        outage = { first: period, last: period };
      else if (period.to > outage.last.to) outage.last = period;
      return [period, outage];
    }),
  );
}

function areOverlapping(a: TimeSpan, b: TimeSpan): boolean {
  const reachMs = isOverAtOnce(a) || isOverAtOnce(b) ? togetherMs : 0;
  return b.from < a.to + reachMs && a.from - reachMs < b.to;
}

/** "Before" and "after" reach to where another fault begins or ends, so that neither mixes two conditions. */
export function spansOf(fault: FaultPeriod, all: readonly FaultPeriod[]): Phases {
  const { from, to } = fault;
  const alongside = new Set<string>();
  let [first, last] = [from - asideMsMax, to + asideMsMax];
  for (const other of all) {
    if (other === fault) continue;
    const overlaps = areOverlapping(fault, other);
    if (overlaps) alongside.add(other.title);
    const marginMs = overlaps ? togetherMs : 0;
    for (const at of [other.from, other.to]) {
      if (at <= from - marginMs) first = Math.max(first, at);
      if (at >= to + marginMs) last = Math.min(last, at);
    }
  }
  return {
    before: { from: first, to: from },
    during: { from, to },
    after: to === Infinity ? null : { from: to, to: last },
    alongside: [...alongside],
  };
}
