/** What the clients of a whole run saw, in all and during each fault. A table sets these of several runs side by side. */
import type { RecordedEvent } from "../../events/event.ts";
import { type Figures, figuresOf } from "../impact/figures.ts";
import { type FaultPeriod, type Phases, phasesOf } from "../impact/fault-spans.ts";
import type { Recovery } from "../impact/recovery.ts";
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
  /** The faults that lasted, in the order of their beginning. Each ends at the command that ends it. */
  readonly faults: readonly FaultFigures[];
  /** The faults for as long as they were active, as tables show them. A kill lasts until the node has started. */
  readonly intervals: readonly IntervalFigures[];
}

/** `events` are those of a whole session, and at least one. The figures are those of its outline. */
export function runFigures(events: readonly RecordedEvent[]): RunFigures {
  const fold = new OutlineFold(events[0]!);
  fold.take(events);
  return figuresOfFold(fold);
}

/** For a fold that has taken the events in batches. */
export function figuresOfFold(fold: OutlineFold): RunFigures {
  fold.read();
  const facts = fold.facts.all;
  const { commanded, periods } = fold.impacts;
  const ofFault = (period: FaultPeriod, all: readonly FaultPeriod[]): FaultFigures => ({
    title: period.title,
    sides: period.sides,
    ...(period.zones && { zones: period.zones }),
    alongside: phasesOf(period, all).alongside,
    during: figuresOf(facts, period),
  });
  return {
    whole: figuresOf(facts, { from: -Infinity, to: Infinity }),
    faults: commanded.map((period) => ofFault(period, commanded)),
    intervals: periods.map((period) => {
      const { after, recovery } = fold.impacts.aftermathOf(period) ?? {};
      return {
        ...ofFault(period, periods),
        durationMs: period.to === Infinity ? null : period.to - period.from,
        unavailable: fold.impacts.unavailableDuring(period),
        ...(after && { after }),
        ...(recovery && { recovery }),
      };
    }),
  };
}
