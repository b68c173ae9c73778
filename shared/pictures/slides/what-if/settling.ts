/**
 * Settling: lets a changed run go on until the protocol has given its answer.
 *
 * A lesson stages its run: it holds messages, stops timers and waits for certain events. In a changed run, a held message
 * is only as slow as it was in the lesson. Releasing it at once would be a second change, which nobody has asked for.
 * For the same reason, stopped timers start only when the lesson has stopped firing them by hand.
 */
import type { TimeMs } from "../../../ids.ts";
import { kindOutcomeOf } from "../../../kinds/outcomes.ts";
import type { RunRecord } from "../../../scenario/run.types.ts";
import type { Scenario, Step } from "../../../scenario/schema.ts";
import { messageIn, type WhatIf } from "../../../scenario/schema/what-if.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { fieldOf, isLab } from "../../../events/typed.ts";
import { sendNamed } from "./aims.ts";

/** More than the times of two runs differ by chance, and less than the shortest delay. */
const slackMs = 20;
/** How much longer than in the lesson a step waits. It is enough for an election or a timeout. */
const patienceMs = 3_000;
/** The time that the last action of a lesson gets before stopped timers start. */
const lastActMs = 250;
/** A run is shown for this long after its last news, so that messages under way arrive. */
const afterMs = 100;

export const withTimeToSettle = (lesson: Scenario): Scenario => ({
  ...lesson,
  end: lesson.end + kindOutcomeOf(lesson.cluster).settlesWithin(lesson),
});

/** How long the holds of each name have lasted. */
function holdsIn({ lab, last }: EventLog): Record<string, TimeMs> {
  const holds = new Map<string, TimeMs>();
  for (const rule of lab.filter((act) => act.name === "rule" && fieldOf(act, "do") === "hold")) {
    const name = fieldOf(rule, "name");
    if (typeof name !== "string") continue;
    const end = lab.find(
      (act) => act.id > rule.id && act.name === "end-rule" && fieldOf(act, "name") === name,
    );
    holds.set(name, Math.max(holds.get(name) ?? 0, Math.ceil((end?.at ?? last) - rule.at) + slackMs));
  }
  return Object.fromEntries(holds);
}

/** A client cannot know what happens at another node, or when a copy arrives. Such a condition only sets the time of its request. */
function isOnlyTimed({ when, do: actions }: Step): boolean {
  if (when === undefined || !("event" in when)) return false;
  return actions.some(
    ({ name, value }) =>
      (name === "get" || name === "put" || name === "delete") &&
      (value.node !== when.event.node || when.event.name === "stored"),
  );
}

const acts = (step: Step): boolean => step.do.some(({ name }) => name !== "note");
const restartsAtOnce = (step?: Step): boolean =>
  step !== undefined && step.when === undefined && step.do.some(({ name }) => name === "restart");
const campaigns = (step: Step): boolean => step.do.some(({ name }) => name === "campaign");

/** The scenario of the changed run. `recorded` is the lesson's own. */
export function unstaged(lesson: Scenario, recorded: EventLog, whatIfs: readonly WhatIf[]): Scenario {
  const begun = recorded.lab.filter(({ name }) => name === "step");
  const timeOf = (step: number): TimeMs => (step < 0 ? recorded.first : (begun[step]?.at ?? recorded.last));
  const delayMs = whatIfs.reduce((sum, whatIf) => sum + ("delay" in whatIf ? whatIf.delay.by : 0), 0);
  // An election by hand stands for a timer, which waits for no message. If it came late, it would meet the real timers.
  const lastCampaign = lesson.steps.findLastIndex(campaigns);
  const steps = lesson.steps.map((step, index): Step => {
    if (step.when === undefined) return step;
    const waitedMs = Math.ceil(timeOf(index) - timeOf(index - 1));
    // This wait only sets the length of an outage, which the change must not seem to prolong.
    const isOutage = !acts(step) && restartsAtOnce(lesson.steps[index + 1]);
    const keepsTime =
      isOutage || isOnlyTimed(step) || campaigns(step) || (index < lastCampaign && !acts(step));
    // `within` counts from the end of `after`, and `waitedMs` has both.
    const within = keepsTime
      ? Math.max(0, waitedMs - (step.after ?? 0)) + 1
      : waitedMs + delayMs + patienceMs;
    return { ...step, within };
  });
  const lastAct = steps.findLastIndex(acts);
  return {
    ...lesson,
    steps,
    whatIf: [...(lesson.whatIf ?? []), ...whatIfs],
    unstaged: { holds: holdsIn(recorded), timersAt: Math.ceil(timeOf(lastAct) - recorded.first) + lastActMs },
    end: lesson.end + delayMs,
  };
}

/** The events up to the last news. That is not before the last fault, answer or late message. */
export function untilSettled(
  scenario: Scenario,
  { events, calls, span }: RunRecord,
  lessonEnd: TimeMs,
): readonly RecordedEvent[] {
  const hit = (scenario.whatIf ?? [])
    .flatMap((whatIf) => messageIn(whatIf) ?? [])
    .flatMap((named) => sendNamed({ all: events }, named)?.message ?? []);
  const isCause = (event: RecordedEvent) =>
    event.node === labLane
      ? !isLab(event, "step", "note", "waiting", "waiting-ended")
      : hit.includes(event.message!);
  const lastAnswer = calls.reduce((last, { returnedAt }) => Math.max(last, returnedAt ?? 0), 0) + span!.from;
  const from = Math.max(events.findLast(isCause)!.at, lastAnswer);
  const end = Math.max(
    lessonEnd,
    kindOutcomeOf(scenario.cluster).settledAt(events, from, span!.to) + afterMs,
  );
  return events.slice(0, events.findLastIndex(({ at }) => at <= end) + 1);
}
