/**
 * Deltas between peers: a message may leave out what an earlier one on its connection has carried. The receiver makes it
 * whole again, so no core sees a delta. A connection loses and reorders nothing, and each new one begins without a past.
 *
 * A node names its format in the handshake, and gets deltas only from peers with the same.
 */
import type { Envelope, Tagged } from "../../../shared/node/types.ts";

/** Gets the bodies of one connection in order. Returns the body itself when there is nothing to change. */
export type Recode = (body: Tagged) => Tagged;

export interface MessageDeltas {
  /** From 1. */
  readonly format: number;
  /** All that it returns must be sent. A new writer may take its place at any time, with the same reader. */
  writer(): Recode;
  /** The reader throws FrameError for a delta that it cannot apply. */
  reader(): Recode;
}

export function recoded(envelope: Envelope, recode: Recode | undefined): Envelope {
  const body = recode?.(envelope.body) ?? envelope.body;
  return body === envelope.body ? envelope : { ...envelope, body };
}
