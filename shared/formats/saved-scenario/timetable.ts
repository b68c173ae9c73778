/**
 * The timetable of a session: its steps at their own times and at its pace. So a fault meets the same messages under
 * way, and the nodes have as long to notice it. Only long pauses are shortened.
 */
import type { TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import type { Plan, Scenario, Step } from "../../scenario/schema.ts";
import type { TimedStep } from "./types.ts";
import { isExpiry, ofOwnClient } from "./waits.ts";

/** After this time a cluster has come to rest, also in slow motion. */
export const pauseMsMax = 60_000;
/** The time of the first step that does something. The pace has changed by then. */
const firstMs = 1_000;

/** Whether something other than a request was done while a client waited for its answer. */
export const hasInterruption = (timed: readonly TimedStep[]): boolean =>
  timed
    .filter(({ request, actions }) => request === undefined && actions[0]!.name !== "note")
    .some((fault) =>
      timed.some(({ at, request }) => at < fault.at && fault.at <= (request?.answeredAt ?? 0)),
    );

/** `timed` and `events` are in the order of time. */
export function timetable(
  timed: readonly TimedStep[],
  events: readonly RecordedEvent[],
): Pick<Scenario, "steps" | "planned" | "end"> {
  const expiries = events.filter(isExpiry);
  const pauseMs = (from: TimeMs, to: TimeMs) => {
    const expiredAt = expiries.findLast(({ at }) => from < at && at <= to)?.at ?? from;
    return Math.min(to, expiredAt + pauseMsMax) - from;
  };
  const all = [...paceSteps(events, timed[0]!.at), ...timed].sort((a, b) => a.at - b.at);
  const byHand = all.filter(({ isLoad }) => isLoad !== true);
  const steps: Step[] = [];
  const operations: Plan["operations"] = [];
  let elapsedMs = 0;
  for (const [index, step] of all.entries()) {
    elapsedMs += pauseMs(all[index - 1]?.at ?? step.at, step.at);
    const at = Math.round(elapsedMs);
    const { actions } = step;
    if (step.isLoad === true)
      operations.push({ at, client: `load-${operations.length + 1}`, do: actions[0]! });
    else if (endOf(step) <= (byHand[steps.length + 1]?.at ?? Infinity)) steps.push({ at, do: [...actions] });
    else steps.push({ at, background: true, do: actions.map((each) => ofOwnClient(each, steps.length)) });
  }
  const lastAt = Math.max(all.at(-1)!.at, ...all.map(endOf).filter(Number.isFinite));
  return {
    steps,
    ...(operations.length > 0 && { planned: { faults: [], operations } }),
    end: Math.max(0, Math.ceil(pauseMs(lastAt, events.at(-1)!.at) / 100) * 100),
  };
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
