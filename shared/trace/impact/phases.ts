/** The phases of a fault: the spans before, during and after it, which its table compares. */
import type { TimeMs } from "../../ids.ts";
import type { TimeSpan } from "../search/subject.ts";
import type { Figures } from "./figures.ts";

/** "Before" and "after" are at most so long. */
const asideMsMax = 60_000;
/** Faults that begin or end within this time of each other do so together, like the kills of several nodes. */
const togetherMs = 500;

/** Of such a fault, like the kill of a restart, the clients see mostly what follows. */
export const isOverAtOnce = ({ from, to }: TimeSpan): boolean => to - from < togetherMs;

/** `to` is Infinity while the fault lasts. */
export interface FaultPeriod extends TimeSpan {
  readonly title: string;
  /** The groups of nodes that it sets apart: the sides of a partition, or the node that it hits. */
  readonly sides: readonly (readonly string[])[];
}

export interface Phases {
  readonly before: TimeSpan;
  readonly during: TimeSpan;
  readonly after: TimeSpan | null;
  /** The titles of the faults that overlap it. */
  readonly alongside: readonly string[];
}

/** It is plain JSON. */
export interface FaultImpact extends Pick<FaultPeriod, "sides">, Pick<Phases, "alongside"> {
  readonly before: Figures;
  readonly during: Figures;
  /** Both are null while the fault lasts. */
  readonly after: Figures | null;
  readonly endedAt: TimeMs | null;
  /** The nodes that did not run throughout the time of its headline. */
  readonly unavailable: readonly string[];
  /** The recording of a joined cluster lacks events of this time. */
  readonly hasGap?: boolean;
  /** It was over at once, like a wiped disk or the kill of a restart. */
  readonly isBrief?: boolean;
  /** Each read was judged, so the table says so when none was stale. */
  readonly findsStaleReads?: boolean;
  /** The time that all three cover. It has no end while the fault lasts. */
  readonly span: { readonly from: TimeMs; readonly to: TimeMs | null };
}

/** "Before" and "after" reach to where another fault begins or ends, so that neither mixes two conditions. */
export function phasesOf(fault: FaultPeriod, all: readonly FaultPeriod[]): Phases {
  const { from, to } = fault;
  const alongside = new Set<string>();
  let [first, last] = [from - asideMsMax, to + asideMsMax];
  for (const other of all) {
    if (other === fault) continue;
    const reachMs = isOverAtOnce(fault) || isOverAtOnce(other) ? togetherMs : 0;
    const overlaps = other.from < to + reachMs && from - reachMs < other.to;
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
