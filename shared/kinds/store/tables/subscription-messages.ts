/**
 * The messages of subscriptions over a WebSocket: each is one JSON text. A connection carries any number of
 * subscriptions. The client names them, and each message carries the name of its subscription.
 *
 * A client remembers the position of the last `commit` or `progress` that it has handled, and the name of the `log`. It
 * sends both when it comes back. Then it gets every later commit once, or an error that says why that is impossible.
 */
import { z } from "zod";
import { keyRangeSchema } from "./key-range.ts";
import type { Delivery, SubscriptionErrorCode } from "./subscriptions.ts";
import type { Position } from "../../../node/tables/types.ts";

const id = z.string().min(1).max(100);

export const subscriberMessageSchema = z.discriminatedUnion("kind", [
  z.strictObject({
    kind: z.literal("subscribe"),
    id,
    module: z.string(),
    table: z.string().optional(),
    keys: keyRangeSchema.optional(),
    after: z.union([z.literal("now"), z.int().min(0)]),
    log: z.string().max(200).optional(),
  }),
  z.strictObject({ kind: z.literal("unsubscribe"), id }),
]);
/** Messages from the client. */
export type SubscriberMessage = z.infer<typeof subscriberMessageSchema>;

/** Messages to the client. */
export type PublisherMessage =
  /** Confirms the subscription: commits after this position follow, from the log with this name. */
  | { readonly kind: "subscribed"; readonly id: string; readonly after: Position; readonly log: string }
  | ({ readonly kind: "commit"; readonly id: string } & Delivery)
  /**
   * Sent now and then: nothing up to this position concerned the subscription. So a client that comes back does not
   * have to begin far back.
   */
  | { readonly kind: "progress"; readonly id: string; readonly position: Position }
  | { readonly kind: "unsubscribed"; readonly id: string }
  /** The subscription is over, or was refused. `id` is null when the message could not be read. */
  | {
      readonly kind: "error";
      readonly id: string | null;
      readonly code:
        | SubscriptionErrorCode
        | "damaged"
        | "bad_message"
        | "id_in_use"
        | "no_such_subscription"
        | "too_many";
      readonly message: string;
    };
