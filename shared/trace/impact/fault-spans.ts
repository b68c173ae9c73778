/** The phases of a fault: the spans before, during and after it, which its table compares. */
import type { TimeMs } from "../../ids.ts";
import type { TimeSpan } from "../search/subject.ts";
import type { Figures } from "./figures.ts";
import type { Recovery } from "./recovery.ts";

/** "Before" and "after" are at most so long. */
const asideMsMax = 60_000;
/** Faults that begin or end within this time of each other do so together, like the kills of several nodes. */
export const togetherMs = 500;

/** Of such a fault, like the kill of a restart, the clients see mostly what follows. */
export const isOverAtOnce = ({ from, to }: TimeSpan): boolean => to - from < togetherMs;

/** `to` is Infinity while the fault lasts. */
export interface FaultPeriod extends TimeSpan {
  readonly title: string;
  /** The groups of nodes that it sets apart: the sides of a partition, or the node that it hits. */
  readonly sides: readonly (readonly string[])[];
  /** The zone of each node at its beginning. Absent without zones. */
  readonly zones?: Readonly<Record<string, string>>;
}

export interface Phases {
  readonly before: TimeSpan;
  readonly during: TimeSpan;
  readonly after: TimeSpan | null;
  /** The titles of the faults that overlap it. */
  readonly alongside: readonly string[];
}

/** It is plain JSON. */
export interface FaultImpact extends Pick<FaultPeriod, "sides" | "zones">, Pick<Phases, "alongside"> {
  readonly before: Figures;
  readonly during: Figures;
  /** Both are null while the fault lasts. */
  readonly after: Figures | null;
  readonly endedAt: TimeMs | null;
  /** The lengths of "before" and "after", where an overlapping fault has cut them very short. */
  readonly shortMs?: { readonly before?: number; readonly after?: number };
  /** The nodes that did not run throughout the time of its headline. */
  readonly unavailable: readonly string[];
  /** Absent while it or an overlapping fault lasts, and where the requests do not tell. */
  readonly recovery?: Recovery;
  /** The recording of a joined cluster lacks events of this time. */
  readonly hasGap?: boolean;
  /** It was over at once, like a wiped disk or the kill of a restart. */
  readonly isBrief?: boolean;
  /** Each read was judged, so the table says so when none was stale. */
  readonly findsStaleReads?: boolean;
  /** The time that all three cover. It has no end while the fault lasts. */
  readonly span: { readonly from: TimeMs; readonly to: TimeMs | null };
}

/** The first to begin and the last to end of faults that overlap, directly or through others. */
export interface Outage {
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

const shortMsMax = 5_000;

/** Null unless an overlapping fault leaves so little time before or after that the figures may mislead. */
export function shortPhasesOf({ before, after, alongside }: Phases): FaultImpact["shortMs"] | null {
  const lengths = Object.entries({ before, after }).flatMap(([name, span]) =>
    span !== null && span.to - span.from < shortMsMax ? [[name, span.to - span.from] as const] : [],
  );
  return alongside.length === 0 || lengths.length === 0 ? null : Object.fromEntries(lengths);
}

/** "Before" and "after" reach to where another fault begins or ends, so that neither mixes two conditions. */
export function phasesOf(fault: FaultPeriod, all: readonly FaultPeriod[]): Phases {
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
