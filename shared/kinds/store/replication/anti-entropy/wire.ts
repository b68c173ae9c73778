/** Sends the messages of an exchange. Their size is calculated once, when they are sent. */
import type { NodeId } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import { internal } from "../../../../node/outbox.ts";
import type { AntiEntropyMessage } from "./messages.ts";

type WithoutBytes<Message> = Message extends unknown ? Omit<Message, "bytes"> : never;
export type Unsized = WithoutBytes<AntiEntropyMessage>;

/** Returns the number of bytes, counted as characters of JSON. */
export function sendSized(fx: ReplicationEffects, to: NodeId, message: Unsized): number {
  const bytes = JSON.stringify(message).length;
  fx.send(to, { ...message, bytes }, internal);
  return bytes;
}
