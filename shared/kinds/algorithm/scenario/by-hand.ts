/** Scenarios by hand: messages and timers wait, and the steps say which one goes next. */
import { z } from "zod";
import { nodeId } from "../../../text/settings/terms.ts";
import type { Texts } from "../../../scenario/format.ts";

const name = z.string().min(1).max(200);

export const byHandField = z
  .union([z.boolean(), z.literal("all")])
  .optional()
  .describe(
    'True: the messages and timers of an algorithm wait until a step chooses them. "all": so do timers of 0 ms and the messages of a node to itself.',
  );

export const exactField = z
  .strictObject({
    seed: z.number().int().min(0).max(Number.MAX_SAFE_INTEGER).describe("The seed of `random()`."),
  })
  .optional()
  .describe(
    "Makes a scenario by hand the same under every seed: starts, actions and flushes take no time, and `random()` comes from its field `seed`. A search writes this field into the scenarios that it saves.",
  );

export const timerActions = {
  fire: z
    .strictObject({
      node: nodeId,
      timer: name.describe("The timer's name, as listed under `timers` in the algorithm's file."),
    })
    .describe("Lets time pass until the timer is due, and fires it. Needs `byHand`."),
} as const;

export interface ByHand {
  readonly byHand?: z.output<typeof byHandField>;
  readonly exact?: z.output<typeof exactField>;
}
export const isByHand = ({ byHand = false }: ByHand): boolean => byHand !== false;

export const onlySimulated =
  "A scenario by hand cannot be played on real processes, whose timers do not wait: use lightcone simulate.";

export const timerTexts: Texts<typeof timerActions> = {
  fire: ({ timer, node }) => `fire ${timer} at ${node}`,
};
