/** Turns delivery by hand into steps. */
import { withoutAbsent } from "../../fields.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab, typed } from "../../events/typed.ts";
import type { Action, Step } from "../../scenario/schema.ts";
import { labActions } from "../../scenario/schema/actions.ts";
import { isHandAction } from "../../scenario/schema/by-hand.ts";
import type { TimedStep } from "./types.ts";

/** Enough for a request, or the news of a kill, to reach a real node on a busy machine. */
const requestMs = 250;

/** `events` are in the order of time. */
export function deliverySteps(events: readonly RecordedEvent[]): TimedStep[] {
  const acts = events.filter(({ node, name }) => node === labLane && name.startsWith("hand-"));
  const steps = acts.flatMap((event, index) => {
    const action = actionOf(event, acts[index + 1]);
    const isRestored = detailOf(event, "hand-choice").restored;
    return action === null ? [] : [{ at: event.at, actions: [action], ...withoutAbsent({ isRestored }) }];
  });
  if (!endsHeld(events)) return steps;
  // A run cannot end while its timers stand.
  return [...steps, { at: events.at(-1)!.at + 1, actions: [{ name: "release", value: "all" }] }];
}

export const endsHeld = (events: readonly RecordedEvent[]): boolean =>
  detailOf(
    events.findLast((event) => isLab(event, "hand-mode")),
    "hand-mode",
  ).on === true;

function actionOf(event: RecordedEvent, next: RecordedEvent | undefined): Action | null {
  const { name, detail } = typed(event);
  switch (name) {
    case "hand-mode":
      return { name: detail.on === true ? "hold" : "release", value: "all" };
    case "hand-all":
      return { name: "deliver-all", value: {} };
    case "hand-pass": {
      const { until, ms } = detailOf(next, "hand-passed");
      return { name: "pass-time", value: { for: (until === "cancel" ? ms : detail.ms) ?? 0 } };
    }
    case "hand-choice": {
      const { choice = "deliver", message = "", from, to, key, nth } = detail;
      const which = withoutAbsent({ key, nth: nth === 1 ? undefined : nth });
      return { name: choice, value: { message, from: from as NodeId, to: to as NodeId, ...which } };
    }
    default:
      return null;
  }
}

/** A comparison that began while time passed must be ordered before it, because no step runs meanwhile. */
export function beforePassing(step: TimedStep, events: readonly RecordedEvent[]): TimedStep {
  const last = events.findLast((event) => event.at <= step.at && isLab(event, "hand-pass", "hand-passed"));
  return last?.name === "hand-pass" ? { ...step, at: last.at - 0.01 } : step;
}

/**
 * Takes steps with the times of the session. While messages are held, requests go into the background. The pauses there
 * are left out unless `keepsTimes`, because only wall clocks notice them.
 */
export function withHolds(steps: readonly Step[], keepsTimes: boolean): Step[] {
  let [isHeld, wasHeld, hasSettled] = [false, false, false];
  let lastAt: TimeMs = 0;
  return steps.map((step) => {
    const { at = 0, ...untimed } = step;
    const first = step.do[0]!;
    const isRequest = !(first.name in labActions);
    // A step by hand waits for the nodes by itself.
    const after = isHeld ? (hasSettled || isHandAction(first) ? 0 : requestMs) : at - lastAt;
    const time = keepsTimes || !wasHeld ? { at } : after > 0 && { after };
    const isBackground = isRequest && (isHeld || (wasHeld && !keepsTimes));
    isHeld = first.name === "hold" || (isHeld && first.name !== "release");
    [wasHeld, hasSettled, lastAt] = [wasHeld || isHeld, isHandAction(first), at];
    return { ...time, ...untimed, ...(isBackground && { background: true }) };
  });
}
