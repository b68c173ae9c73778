/** Scenarios by hand: messages and timers wait, and the steps say which one goes next. */
import { z } from "zod";
import type { TimeMs } from "../../../ids.ts";
import type { Action, Scenario } from "../../../scenario/schema.ts";
import { nodeId } from "../../../scenario/schema/terms.ts";

const name = z.string().min(1).max(200);
const waitingMessage = z.strictObject({
  message: name.describe("The type of the message."),
  from: nodeId,
  to: nodeId,
  nth: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe("Which one, if several such messages wait. By default 1, the oldest."),
});

export const byHandField = z
  .union([z.boolean(), z.literal("all")])
  .optional()
  .describe(
    'True: the messages and timers of an algorithm wait until a step chooses them. "all": so do timers of 0 ms and the messages of a node to itself.',
  );

export const handActions = {
  deliver: waitingMessage.describe("Hands a waiting message to its receiver. Needs `byHand`."),
  drop: waitingMessage.describe("Loses a waiting message. Needs `byHand`."),
  duplicate: waitingMessage.describe("Copies a waiting message, so that it waits twice. Needs `byHand`."),
  fire: z
    .strictObject({ node: nodeId, timer: name.describe("The name under the file's timers.") })
    .describe("Lets time pass until the timer is due, and fires it. Needs `byHand`."),
  release: z
    .literal("all")
    .describe("Ends the waiting: from now on, messages and timers go by themselves. Needs `byHand`."),
} as const;

export type HandAction = Action<keyof typeof handActions>;
export const isHandAction = (action: Action): action is HandAction => action.name in handActions;

export const isByHand = ({ byHand = false }: Pick<Scenario, "byHand">): boolean => byHand !== false;

/** The time after each step by hand. It keeps the steps apart on the timeline. */
export const stepGapOf = (scenario: Scenario): TimeMs => (isByHand(scenario) ? 10 : 0);

export const onlySimulated =
  "A scenario by hand cannot be played on real processes, whose timers do not wait: use lightcone simulate.";

export function describeHandAction({ name: action, value }: HandAction): string {
  if (action === "release") return "let it run";
  if (action === "fire") return `fire ${value.timer} at ${value.node}`;
  const { message, from, to, nth = 1 } = value;
  return `${action} ${message} ${from} → ${to}${nth === 1 ? "" : ` (number ${nth})`}`;
}
