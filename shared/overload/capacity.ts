/** The capacity of the nodes as a setting: its schema and its words. ../node/request-queue.ts applies it. */
import { z } from "zod";
import type { DetailOf } from "../events/typed.ts";
import type { Capacity } from "../node/request-queue.ts";
import { withCommas } from "../text/phrases.ts";

export const queueMax = 2_000;

export const capacitySchema = z.strictObject({
  rate: z.number().min(0.1).max(10_000).describe("Client requests per second that each node admits."),
  queue: z
    .int()
    .min(0)
    .max(queueMax)
    .default(queueMax)
    .describe("The most requests that wait at a node. It rejects further ones with 503 `busy`."),
});

/** Null for the event that removes the limit. */
export const capacityIn = ({ rate, queue = queueMax }: DetailOf<"capacity">): Capacity | null =>
  rate === undefined ? null : { rate, queue };

export const describeQueue = (queue: number): string =>
  queue === 0 ? "no queue" : `queue of ${withCommas(queue)}`;

export const describeRate = (rate: number): string => `capacity ${rate} requests/s per node`;

/** "capacity 20 requests/s per node, queue of 10". */
export const describeCapacity = (capacity: Capacity | null): string =>
  capacity === null
    ? "no capacity limit"
    : `${describeRate(capacity.rate)}, ${describeQueue(capacity.queue)}`;

export const capacityCaveat = "Capacity is a model of a busy server, not CPU load.";

export const hotKeyCaveat =
  "Capacity is charged only where a request enters, so a hot key overloads no replica.";
