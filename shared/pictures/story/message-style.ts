/** The style of a message: what a picture knows about it beyond its name. A kind declares it, for kinds/messages.ts. */
import type { RecordedEvent } from "../../trace/event.ts";

export interface MessageStyle {
  /** The words along its arrow. Null on the plain way of a request. */
  readonly label?: (end: RecordedEvent) => string | null;
  /** A word that is shown only for the request that somebody looks at. */
  readonly errand?: string;
  /** On paper, the label of the step that sends it. */
  readonly senderLabel?: (send: RecordedEvent) => string | null;
  /** The text that a user gave it. */
  readonly text?: (send: RecordedEvent) => string | undefined;
  /**
   * - write: takes a client's value to a replica, which replies with an "ack".
   * - read: asks a replica what it holds, which it replies with "copies".
   * - answer: takes the outcome of a request to the node that the client asked.
   * - handoff: takes writes from a stand-in to their owner.
   */
  readonly role?: "write" | "ack" | "read" | "copies" | "answer" | "handoff";
}
