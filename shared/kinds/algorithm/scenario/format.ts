/** Everything that algorithms add to the format of scenario files. */
import { z } from "zod";
import { count, nodeId, nodeIds } from "../../../text/settings/terms.ts";
import { caller } from "../../../scenario/schema/terms.ts";
import type { ActionOf, KindFormat, Texts } from "../../../scenario/format.ts";
import { plural } from "../../../text/phrases.ts";
import { algorithmTraits } from "../settings.ts";
import { shippedAlgorithms } from "../shipped.ts";
import { byHandField, exactField, timerActions, timerTexts } from "./by-hand.ts";
import { describeAct } from "./describe.ts";
import { isAlgorithmFile } from "../../../text/code-file.ts";

const name = z.string().min(1).max(200);
const property = z.union([
  name.transform((written) => ({ name: written, is: true })),
  z.strictObject({ name, is: z.boolean().default(true).describe("False: the run must break the property.") }),
]);

const searchField = z
  .strictObject({
    maxDelay: z
      .number()
      .min(1)
      .nullable()
      .describe("The longest time that a message takes, in milliseconds, or null."),
  })
  .optional()
  .describe(
    "A hunt of an algorithm also searches the orders in which messages and timers can come, with the actions of `load`, and the crashes and traitors of `storm`. It has one field, `maxDelay`: the longest time that a message takes in milliseconds, or null.",
  );

const assumesField = z
  .strictObject({ maxDelay: z.number().min(1) })
  .optional()
  .describe(
    "For a lesson that sets other timeouts than its algorithm has: the longest message delay that those timeouts allow, in milliseconds. A what-if names this bound, instead of the algorithm's `maxDelay`.",
  );

const actions = {
  act: z
    .strictObject({
      ...caller,
      action: name.describe("The action's name, as listed under `actions` in the algorithm's file."),
      value: z.json().optional().describe("Its argument."),
    })
    .describe("Runs an action of the algorithm on a node."),
  crash: z
    .strictObject({
      node: nodeId,
      sends: count.describe("How many more messages it sends before it crashes."),
    })
    .describe("Makes the node crash between two sends. Its disk has been saved by then."),
  betray: nodeId.describe("Makes the node a traitor: from now on it uses the handlers under `traitor`."),
};

export type AlgorithmAction = ActionOf<typeof actions>;

const actionTexts: Texts<typeof actions> = {
  act: describeAct,
  crash: ({ node, sends }) => `crash ${node} after ${plural(sends, "more message")}`,
  betray: (node) => `make ${node} a traitor`,
};

export const algorithmFormat = {
  names: shippedAlgorithms.map(({ kind }) => kind),
  isFile: isAlgorithmFile,
  traits: algorithmTraits,
  refusals: { call: `"call" is not for algorithms: use "act"` },
  top: { byHand: byHandField, exact: exactField, search: searchField, assumes: assumesField },
  actions,
  labActions: timerActions,
  actionTexts: { ...actionTexts, ...timerTexts },
  load: {
    actions: z
      .record(
        name,
        z.strictObject({
          times: count.default(10).describe("How often it happens, at random times."),
          nodes: nodeIds.optional().describe("The nodes to choose from; by default all."),
          values: z
            .union([z.array(z.json()).min(1), z.literal("unique")])
            .optional()
            .describe('The arguments to choose from. "unique": v1, v2 and so on.'),
        }),
      )
      .optional()
      .describe("Actions of an algorithm, by name. They replace the operations on keys."),
  },
  storm: {
    traitors: count
      .optional()
      .describe("The number of an algorithm's nodes that are traitors (Byzantine) from the beginning."),
  },
  faults: { crash: "A node of an algorithm crashes between two sends, and starts again." },
  expectations: {
    always: property.describe("This property under the algorithm's `always` is true after each step."),
    "at-end": property.describe("This property under the algorithm's `atEnd` is true at the end of the run."),
  },
} as const satisfies KindFormat;
