/** What the clients of a whole run saw, in all and in each phase. A table sets these of several runs side by side. */
import type { RecordedEvent } from "../../events/event.ts";
import { oncePer } from "../../memoise.ts";
import { type Figures, figuresOf } from "../impact/figures.ts";
import type { Phase } from "../impact/phases.ts";
import { OutlineFold } from "./fold.ts";

/** It is plain JSON. */
export interface RunFigures {
  readonly whole: Figures;
  /** As tables show them, from the first one with a request on. */
  readonly phases: readonly Phase[];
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
  // This takes the events that still wait, so it comes before the facts.
  const phases = fold.phases();
  return { whole: figuresOf(fold.facts.all, { from: -Infinity, to: Infinity }), phases };
}
