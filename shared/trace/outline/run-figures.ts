/** What the clients of a whole run saw, in all and during each fault. A table sets these of several runs side by side. */
import type { RecordedEvent } from "../../events/event.ts";
import { type Figures, figuresOf } from "../impact/figures.ts";
import { type FaultPeriod, type Phases, phasesOf } from "../impact/phases.ts";
import { OutlineFold } from "./fold.ts";

interface FaultFigures extends Pick<FaultPeriod, "title" | "sides">, Pick<Phases, "alongside"> {
  readonly during: Figures;
}

/** It is plain JSON. */
export interface RunFigures {
  readonly whole: Figures;
  /** The faults that lasted, in the order of their beginning. */
  readonly faults: readonly FaultFigures[];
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
  const [facts, { periods }] = [fold.facts.all, fold];
  return {
    whole: figuresOf(facts, { from: -Infinity, to: Infinity }),
    faults: periods.map((period) => ({
      title: period.title,
      sides: period.sides,
      alongside: phasesOf(period, periods).alongside,
      during: figuresOf(facts, period),
    })),
  };
}
