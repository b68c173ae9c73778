/** The rows of a list of steps: one for each step, and one at the head of each folded stretch. */
import type { Step, StepList } from "../../shared/explain/steps/types.ts";

export interface StepRow {
  readonly step: Step;
  /** The name of the fold that hides it at first. Each stretch has a name of its own. */
  readonly fold: string | undefined;
  /** The states to show, by lane: the one that has changed, or at a wrong step all that are known. */
  readonly states: ReadonlyMap<string, string>;
}

export interface StretchRow {
  readonly opens: string;
  readonly steps: Step[];
}

export type Row = StepRow | StretchRow;

export function rowsOf({ steps }: StepList): Row[] {
  const rows: Row[] = [];
  const known = new Map<string, string>();
  let stretch: StretchRow | undefined;
  for (const step of steps) {
    const states = new Map(step.verdict === "wrong" ? known : []);
    if (step.lane !== null && step.state !== undefined) {
      known.set(step.lane, step.state);
      states.set(step.lane, step.state);
    }
    // Steps of the other folds do not end a stretch.
    if (step.fold === undefined) stretch = undefined;
    if (step.fold === "stretch") {
      if (stretch === undefined) {
        stretch = { opens: `stretch ${rows.length}`, steps: [] };
        rows.push(stretch);
      }
      stretch.steps.push(step);
    }
    rows.push({ step, states, fold: step.fold === "stretch" ? stretch!.opens : step.fold });
  }
  return rows;
}

export const isShown = (row: Row, opened: ReadonlySet<string>): boolean =>
  "opens" in row || row.fold === undefined || opened.has(row.fold);

/** The step at which the timeline opens: the last red one that has an event, or else the last one. */
export function decidingStep({ steps }: StepList): Step | undefined {
  const recorded = steps.filter(({ events, fold }) => events.length > 0 && fold === undefined);
  return recorded.findLast(({ verdict }) => verdict === "wrong") ?? recorded.at(-1);
}
