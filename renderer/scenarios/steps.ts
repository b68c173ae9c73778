/** The steps of a run, read from its recording, and the step at the time cursor. */
import type { TimeMs } from "../../shared/ids.ts";
import { type Show, showSchema } from "../../shared/scenario/schema/show.ts";
import { number } from "../../shared/trace/detail.ts";
import { carriesDataIn } from "../../shared/trace/data-messages.ts";
import { labLane, type RecordedEvent } from "../../shared/trace/event.ts";
import type { History } from "../../shared/trace/history.ts";
import { modelAt } from "../../shared/trace/model.ts";
import { scaleOf } from "../../shared/trace/waits.ts";
import { stepText } from "../base/format.ts";

/** A step of a scenario that was carried out. */
export interface ShownStep {
  /** Id of the step's event on the lab's lane. */
  readonly event: number;
  readonly at: TimeMs;
  readonly words: string;
  readonly number: number;
  /** The panel to show beside the timeline, if the scenario names one. */
  readonly show: Show | null;
}

/** All steps from the lab's lane, in their order. Empty when the session is not a run of a scenario. */
export function stepsOf(lab: readonly RecordedEvent[]): readonly ShownStep[] {
  return lab
    .filter((event) => event.name === "step")
    .map(({ id, at, detail }, index) => ({
      event: id,
      at,
      words: stepText(detail),
      number: number(detail?.["number"]) ?? index + 1,
      // A recording of a later version may name a panel that this version does not have.
      show: showSchema.safeParse(detail?.["show"]).data ?? null,
    }));
}

/**
 * Index of the step at the cursor, or of the last one before it; -1 before the first step. A null cursor is the end of
 * the recording. If several steps have the same time, the selected one counts.
 */
export function presentStep(
  steps: readonly ShownStep[],
  cursor: TimeMs | null,
  selected: number | null,
): number {
  if (cursor === null) return steps.length - 1;
  const chosen = steps.findIndex((step) => step.event === selected && step.at === cursor);
  return chosen === -1 ? steps.findLastIndex((step) => step.at <= cursor) : chosen;
}

/** The target of "next step" and "previous step": a step, the moment before the first step, or the end. */
export function neighbourStep(
  steps: readonly ShownStep[],
  cursor: TimeMs | null,
  selected: number | null,
  direction: 1 | -1,
): ShownStep | "before" | "end" {
  const present = presentStep(steps, cursor, selected);
  // The end comes after the last step, so "previous" leads from there to the last step.
  if (cursor === null) return direction === 1 ? "end" : (steps.at(-1) ?? "before");
  const step = steps[present]!;
  // Between two steps, "previous" leads to the step that was passed last, as in other players. But if that step is
  // selected, it is shown already.
  if (direction === -1 && present >= 0 && step.at < cursor && step.event !== selected) return step;
  return steps[present + direction] ?? (direction === 1 ? "end" : "before");
}

export interface StepRange {
  readonly from: TimeMs;
  readonly to: TimeMs;
}

/** The range from a step to the last event that it caused before the next step. */
export function rangeOfStep(history: History, steps: readonly ShownStep[], index: number): StepRange {
  const from = steps[index]!.at;
  const next = steps[index + 1]?.at ?? null;
  const events = history
    .between(from, next ?? history.last)
    .filter(({ at, node }) => node !== labLane && (next === null || at < next));
  const heard = events.findLast(({ name }) => name === "member" || name === "refute");
  const last =
    (shownBeside(steps, index)?.panel === "members" ? heard : undefined) ??
    events.findLast(carriesDataIn(history)) ??
    events.findLast(({ op }) => op === "internal") ??
    heard;
  const end = last?.at ?? from;
  const scale = scaleOf(history);
  const length = (start: TimeMs, stop: TimeMs) => scale.placeOf(stop) - scale.placeOf(start);
  // Adds a small part of what follows, so that lanes and partitions visibly continue. It never reaches the next step.
  const air = Math.max(length(from, end), length(steps[0]!.at, steps.at(-1)!.at) / steps.length) * 0.1;
  return { from, to: Math.min(end + air, next === null ? history.last : (end + next) / 2) };
}

/** If a lane has more events than this, they cannot be told apart in one view. */
const laneMax = 40;

/**
 * The range that is in view while a step is shown: everything up to the step's end, or only the last part if there are
 * too many events.
 */
export function viewOf(history: History, steps: readonly ShownStep[], index: number): StepRange {
  const { to } = rangeOfStep(history, steps, index);
  const first = steps[0]!.at;
  const starts = history.lanes.map((lane) => {
    const [start, end] = history.span(lane, first, to);
    const seen: TimeMs[] = [];
    for (let place = end - 1; place >= start && seen.length < laneMax; place--) {
      const event = history.lane(lane)[place]!;
      if (event.op !== "membership") seen.push(event.at);
    }
    return seen.length < laneMax ? first : seen.at(-1)!;
  });
  return { from: Math.max(first, ...starts), to };
}

/** The panel for a step: the one that it names, or else the one that the last step before it named. */
export const shownBeside = (steps: readonly ShownStep[], index: number): Show | null =>
  steps.slice(0, index + 1).findLast(({ show }) => show !== null)?.show ?? null;

/** If there are more keys than this, the map does not show their copies. */
const keysMax = 3;

/**
 * The keys that a step is about: all keys that the scenario has used so far. If there are too many, only those of the
 * newest step that used any.
 */
export function keysAt(
  history: History,
  steps: readonly ShownStep[],
  { from, to }: StepRange,
): readonly string[] {
  const used = [...modelAt(history, to).keys];
  if (used.length <= keysMax) return used.map(([key]) => key);
  for (const { at } of steps.filter((step) => step.at <= from).toReversed()) {
    const since = used.filter(([, use]) => use.at >= at).map(([key]) => key);
    if (since.length > 0) return since.length <= keysMax ? since : [];
  }
  return [];
}
