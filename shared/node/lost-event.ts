/**
 * The trace event "lost": a message that was dropped on the sender's side, with the reason. It has no stamp, because it
 * is not an event of a node.
 */
import type { NodeId, TimeMs } from "../ids.ts";
import type { Mutable } from "../mutable.ts";
import type { Emitted, Envelope, NodeKind } from "./types.ts";

/**
 * `peer` is null while the receiver is not known. `rule` is the name of the message rule that dropped the message, if
 * it has one. The host puts the event into the sender's lane.
 */
export function lostEvent(
  kind: Pick<NodeKind, "describe">,
  { id, body }: Envelope,
  peer: NodeId | null,
  reason: string,
  at: TimeMs,
  rule: string | null = null,
): Emitted {
  const { op, key, request } = kind.describe(body);
  const event: Mutable<Emitted> = { at, type: "lost", op, name: body.kind, clock: null, message: id };
  if (peer !== null) event.peer = peer;
  if (key !== undefined) event.key = key;
  if (request !== undefined) event.request = request;
  event.detail = rule === null ? { reason } : { reason, rule };
  return event;
}
