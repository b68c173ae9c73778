/**
 * The timetable of a session: its steps at their own times and at its pace. So a fault meets the same messages under
 * way, and the nodes have as long to notice it. Only long pauses are shortened. A demonstration's steps keep their
 * spacing on the wall clocks, which decides the order of timestamps.
 */
import type { TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import type { Plan, Scenario, Step } from "../../scenario/schema.ts";
import type { PlannedLoad } from "../../scenario/planned-loads.ts";
import { duration } from "../../text/time.ts";
import { wallTimeIn } from "../../trace/demonstration/wall-time.ts";
import { withFaultsEndedTogether } from "./end-faults.ts";
import { loadChanges } from "./load.ts";
import type { TimedStep } from "./types.ts";
import { isExpiry, ofOwnClient } from "./waits.ts";

/** After this time a cluster has come to rest, also in slow motion. */
const pauseMsMax = 60_000;
export const longPauses = `Pauses without a request or a fault are shortened to ${duration(pauseMsMax)}.`;
/** Nodes that run by themselves are slow to simulate, so no skew lengthens their pauses by more than this. */
const runningSkewMsMax = 600_000;
/** The time of the first step that does something. The pace has changed by then. */
const firstMs = 1_000;

/** Whether something other than a request was done while a client waited for its answer. */
export const hasInterruption = (timed: readonly TimedStep[]): boolean =>
  timed
    .filter(({ request, actions }) => request === undefined && actions[0]!.name !== "note")
    .some((fault) =>
      timed.some(({ at, request }) => at < fault.at && fault.at <= (request?.answeredAt ?? 0)),
    );

/** Whether a timetable shortens a pause. */
export const hasLongPause = (timed: readonly TimedStep[], events: readonly RecordedEvent[]): boolean =>
  timed.some(({ at }, index) => (timed[index + 1] ?? events.at(-1)!).at - at > pauseMsMax);

/**
 * `timed` and `events` are in the order of time. The requests of the load become planned operations. For an experiment,
 * which runs at real speed, so do the steps that `isPlanned` accepts.
 */
export function timetable(
  timed: readonly TimedStep[],
  events: readonly RecordedEvent[],
  isPlanned?: (step: TimedStep) => boolean,
): Pick<Scenario, "steps" | "planned" | "end"> {
  const expiries = events.filter(isExpiry);
  const [wallTime, skewMs] = [wallTimeIn(events), skewOfDemonstration(events)];
  let isHeld = false;
  const pauseMs = (from: TimeMs, to: TimeMs, ms = to - from) => {
    const expiredAt = expiries.findLast(({ at }) => from < at && at <= to)?.at ?? from;
    const longestMs = pauseMsMax + (isHeld ? skewMs : Math.min(skewMs, runningSkewMsMax));
    return Math.min(ms, expiredAt - from + longestMs);
  };
  const changes = timed.some(({ isLoad }) => isLoad) ? loadChanges(events, isPlanned === undefined) : [];
  const ofLoads = changes.map((load) => ({
    at: Math.max(load.at, timed[0]!.at - firstMs),
    actions: [],
    load,
  }));
  const isOperation = (step: TimedStep): boolean => step.isLoad === true || isPlanned?.(step) === true;
  const all: (TimedStep & { load?: PlannedLoad })[] = [
    ...paceSteps(events, timed[0]!.at),
    ...ofLoads,
    // Planned operations do not wait for steps, so they would meet a fault that ends late.
    ...(timed.some(isOperation) ? withFaultsEndedTogether(timed, events) : timed),
  ].sort((a, b) => a.at - b.at);
  const byHand = all.filter((step) => step.load === undefined && !isOperation(step));
  const loads: PlannedLoad[] = [];
  const steps: Step[] = [];
  const operations: Plan["operations"] = [];
  let elapsedMs = 0;
  for (const [index, step] of all.entries()) {
    const from = all[index - 1]?.at ?? step.at;
    elapsedMs += pauseMs(from, step.at, Math.max(0, wallTime(step.at) - wallTime(from)));
    const at = Math.round(elapsedMs);
    const { actions, load, isLoad } = step;
    if (load !== undefined) {
      loads.push({ ...load, at });
      continue;
    }
    isHeld = actions[0]!.name === "hold" || (isHeld && actions[0]!.name !== "release");
    if (isOperation(step))
      operations.push({
        at,
        client: `load-${operations.length + 1}`,
        do: actions[0]!,
        ...(isLoad !== true && { once: true }),
      });
    else if (step.isBackground !== true && endOf(step) <= (byHand[steps.length + 1]?.at ?? Infinity))
      steps.push({ at, do: [...actions] });
    else steps.push({ at, background: true, do: actions.map((each) => ofOwnClient(each, steps.length)) });
  }
  const lastAt = Math.max(all.at(-1)!.at, ...all.map(endOf).filter(Number.isFinite));
  return {
    steps,
    ...(operations.length > 0 && { planned: { faults: [], operations, ...(loads.length > 0 && { loads }) } }),
    end: Math.max(0, Math.ceil(pauseMs(lastAt, events.at(-1)!.at) / 100) * 100),
  };
}

/** How far the wall clocks of a demonstration differ. Any longer pause gives its writes the same order. */
function skewOfDemonstration(events: readonly RecordedEvent[]): number {
  if (!events.some((event) => isLab(event, "hand-mode"))) return 0;
  const offsets = events.flatMap((event) => detailOf(event, "clock").offset ?? []);
  return Math.max(0, ...offsets) - Math.min(0, ...offsets);
}

const endOf = ({ at, request, endedAt }: TimedStep): TimeMs => request?.answeredAt ?? endedAt ?? at;

/** The pace before the first step, and each later change. */
function paceSteps(events: readonly RecordedEvent[], firstAt: TimeMs): TimedStep[] {
  const isSimulated = events.some((event) => detailOf(event, "cluster").simulated === true);
  const slow = isSimulated ? "slow-network" : "slow";
  const stepOf = (at: TimeMs, event: RecordedEvent | undefined): TimedStep => ({
    at,
    endedAt: at + firstMs / 2,
    actions: [{ name: "pace", value: detailOf(event, "pace").pace === "slow" ? slow : "real" }],
  });
  const changes = events.filter((event) => isLab(event, "pace"));
  const first = changes.findLast(({ at }) => at <= firstAt);
  const later = changes.filter(({ at }) => at > firstAt);
  return [stepOf(firstAt - firstMs, first), ...later.map((event) => stepOf(event.at, event))];
}
