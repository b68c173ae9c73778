/** What the clients of a whole run saw, in all and in each phase. A table sets these of several runs side by side. */
import type { RecordedEvent } from "../../events/event.ts";
import { oncePer } from "../../memoise.ts";
import { type Figures, figuresOf } from "../impact/figures.ts";
import { type FaultPeriod, type Phases, outagesOf, spansOf } from "../impact/fault-spans.ts";
import type { Phase } from "../impact/phases.ts";
import { type Recovery, recoveryOf } from "../impact/recovery.ts";
import { OutlineFold } from "./fold.ts";

interface FaultFigures extends Pick<FaultPeriod, "title" | "sides" | "zones">, Pick<Phases, "alongside"> {
  readonly during: Figures;
}

interface IntervalFigures extends FaultFigures {
  /** Null if it lasted to the end of the run. */
  readonly durationMs: number | null;
  /** The nodes that did not run throughout it. */
  readonly unavailable: readonly string[];
  /** The time after it and the faults that overlap it. Absent if one of them lasted to the end of the run. */
  readonly after?: Figures;
  /** Absent where the requests do not tell. */
  readonly recovery?: Recovery;
}

/** It is plain JSON. */
export interface RunFigures {
  readonly whole: Figures;
  /** As tables show them, from the first one with a request on. */
  readonly phases: readonly Phase[];
  /** The faults that lasted, in the order of their beginning. Each ends at the command that ends it. */
  readonly faults: readonly FaultFigures[];
  /** The faults for as long as they were active. A kill lasts until the node has started. */
  readonly intervals: readonly IntervalFigures[];
}

/** `events` are those of a whole session, and at least one. The figures are those of its outline. */
export function runFigures(events: readonly RecordedEvent[]): RunFigures {
  const fold = new OutlineFold(events[0]!);
  fold.take(events);
  return figuresOfFold(fold);
}

/** `events` are those of a finished run. Its report and its JSON both ask. */
export const phasesOfRun = oncePer((events: readonly RecordedEvent[]): readonly Phase[] => {
  if (events.length === 0) return [];
  const fold = new OutlineFold(events[0]!);
  fold.take(events);
  return fold.phases();
});

/** For a fold that has taken the events in batches. */
export function figuresOfFold(fold: OutlineFold): RunFigures {
  fold.read();
  const facts = fold.facts.all;
  const { commanded, periods } = fold.faults;
  const ofFault = (period: FaultPeriod, all: readonly FaultPeriod[]): FaultFigures => ({
    title: period.title,
    sides: period.sides,
    ...(period.zones && { zones: period.zones }),
    alongside: spansOf(period, all).alongside,
    during: figuresOf(facts, period),
  });
  const outages = outagesOf(periods);
  const aftermathOf = (period: FaultPeriod, during: Figures): Pick<IntervalFigures, "after" | "recovery"> => {
    const { first, last } = outages.get(period)!;
    const span = spansOf(last, periods).after;
    if (span === null) return {};
    const [before, after] = [figuresOf(facts, spansOf(first, periods).before), figuresOf(facts, span)];
    const capacityDuring = fold.capacityDuring.bind(fold);
    const recovery = recoveryOf({ before, during, after, endedAt: last.to, capacityDuring });
    return { after, ...(recovery && { recovery }) };
  };
  return {
    whole: figuresOf(facts, { from: -Infinity, to: Infinity }),
    phases: fold.phases(),
    faults: commanded.map((period) => ofFault(period, commanded)),
    intervals: periods.map((period) => {
      const own = ofFault(period, periods);
      return {
        ...own,
        durationMs: period.to === Infinity ? null : period.to - period.from,
        unavailable: fold.unavailableDuring(period),
        ...aftermathOf(period, own.during),
      };
    }),
  };
}
