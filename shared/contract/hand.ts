/** The commands and the state of a cluster whose messages are delivered by hand (../lab/hand). */
import { z } from "zod";
import { sessionOrScenario } from "./experiment.ts";
import { allowCodeSchema } from "./studio.ts";

export const passMsUsual = 30_000;
export const passMsMax = 3_600_000;

const waitingMessage = z.object({
  /** The `id` of a message in `byHand.waiting` of the lab's state. */
  id: z.number().int(),
});

export const handSchemas = {
  /**
   * Stops the nodes' timers and the load, and lets messages wait until they are chosen. With `on: false`, or with
   * `pace.set`, the waiting messages arrive and time goes on. Only for the store and the register. While the mode is on,
   * `on: true` returns what waits after the requests so far.
   */
  "hand.set": z.object({ on: z.boolean() }),
  /** Hands a waiting message to its receiver. Like the next four, it returns what waits when the nodes have reacted. */
  "hand.deliver": waitingMessage,
  /** Drops a waiting message. */
  "hand.drop": waitingMessage,
  /** Duplicates a waiting message, so that it waits twice. */
  "hand.duplicate": waitingMessage,
  /** Delivers the oldest message until none waits. A message to a node that is down or cut off is lost. */
  "hand.deliverAll": z.object({}),
  /** Lets the nodes' time pass until a new message waits, a request ends, or `ms` are over. By default, 30 s. */
  "hand.passTime": z.object({ ms: z.number().int().min(1).max(passMsMax).optional() }),
  /** Ends a `hand.deliverAll`, `hand.passTime` or `hand.continue` that is in progress. */
  "hand.cancel": z.object({}),
  /** Lists the steps of a demonstration, by default the live one. `problem` says why they cannot be repeated. */
  "hand.steps": z.object({ from: sessionOrScenario.optional() }),
  /**
   * Starts a new cluster, and repeats a demonstration up to `step`: by default all of the live one. If the new cluster
   * equals the recording, it replaces the live one, and its messages wait. Otherwise the live cluster goes on.
   */
  "hand.continue": z.object({
    from: sessionOrScenario.optional(),
    step: z.number().int().min(0).optional(),
    allowCode: allowCodeSchema,
  }),
  /** Waits for the response to a request that `hand.continue` has repeated, by its `number`. */
  "hand.answer": z.object({ request: z.number().int().min(1) }),
} as const;

/** What a message says, in the user's terms. */
export interface MessageContent {
  /** "copy", "ack", "vote?" */
  readonly words: string;
  readonly key?: string;
  /** The id of the client's request that it serves. */
  readonly request?: string;
  /** The values of the key that it carries, with long ones cut. Empty for a key that is absent or deleted. */
  readonly values?: readonly string[];
}

export interface WaitingMessage extends MessageContent {
  /** Never used twice in a cluster. */
  readonly id: number;
  /** "a" to "z", then "aa". It stays while the message waits, and is used again later. */
  readonly label: string;
  /** The field `message` of its "send" event. The copies of a duplicated message have the same. */
  readonly messageId: string;
  /** Its type, such as "REPLICATE". */
  readonly message: string;
  readonly from: string;
  readonly to: string;
  /** Why it cannot be delivered now. */
  readonly obstacle: string | null;
}

export interface HandState {
  /** The oldest first. */
  readonly waiting: readonly WaitingMessage[];
  /** What is under way, and can be cancelled. */
  readonly busy: "deliverAll" | "passTime" | null;
  /** How much time the latest `hand.passTime` has let pass so far. */
  readonly passedMs: number;
}

export interface PassedTime {
  readonly ms: number;
  /** What has stopped the time again. */
  readonly until: "message" | "request" | "limit" | "cancel";
}

/** The step that `hand.continue` is repeating. It is 0 while the new cluster starts. */
export interface Continuing {
  readonly step: number;
  readonly of: number;
}

export interface RepeatedRequest {
  /** Counts from 1, in the order in which they were sent. */
  readonly number: number;
  readonly client?: string;
  readonly op: "put" | "get" | "delete";
  readonly node: string;
  readonly key: string;
  readonly value?: string;
  /** It has no answer yet. */
  readonly isOpen: boolean;
}

type StillWaiting = Pick<HandState, "waiting">;

export interface HandResults {
  "hand.set": StillWaiting;
  "hand.deliver": StillWaiting;
  "hand.drop": StillWaiting;
  "hand.duplicate": StillWaiting;
  "hand.deliverAll": StillWaiting;
  "hand.passTime": StillWaiting & PassedTime;
  "hand.cancel": Record<string, never>;
  "hand.steps": { steps: { number: number; title: string }[]; problem: string | null };
  /** The waiting messages have the labels of the recording. `earlier` is the id of that recording. */
  "hand.continue": StillWaiting & { earlier: string | null; requests: RepeatedRequest[] };
}
