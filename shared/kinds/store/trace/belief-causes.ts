/**
 * Why a node changed a suspicion, or refuted one. It adopts a claim that a message carries. Otherwise it suspects a
 * member when its own probe has failed, and declares it dead when no refutation has come in time.
 */
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import { type EventLog, lowerBound, programOrder } from "../../../trace/event-log.ts";
import { isRestated } from "../../../trace/state/present.ts";
import { stepOf } from "../../../trace/steps.ts";

type BeliefCause =
  /** "nack": the last helper of its probe has reported that it got no response either. */
  | { readonly kind: "rumour" | "nack"; readonly receive: RecordedEvent }
  | { readonly kind: "probe" | "timeout"; readonly receive?: undefined };

/** Whether a node begins or ends to suspect a member, declares it dead, or refutes such a claim about itself. */
export function changesSuspicion(event: RecordedEvent): boolean {
  const { status, previous } = detailOf(event, "member");
  return event.name === "refute" || [status, previous].some((is) => is === "suspect" || is === "dead");
}

/** The member that an event "member" or "refute" is about. */
export const memberOf = (change: RecordedEvent): string => detailOf(change, "member").about ?? change.node;

/** Whether a message has the claim that an event "member" adopts, or that an event "refute" refutes. */
export function hasClaimFor(message: RecordedEvent | undefined, change: RecordedEvent): boolean {
  const claims = fieldOf(message, "rumours") ?? detailOf(message, "JOIN", "JOIN_REPLY").members ?? [];
  const { was } = detailOf(change, "refute");
  if (was !== undefined) return claims.some((claim) => claim.startsWith(`${change.node} ${was} `));
  const { about, status, incarnation } = detailOf(change, "member");
  // A death in a list of members is taken as a suspicion.
  const statuses = status === "suspect" ? [status, "dead"] : [status];
  return statuses.some((each) => claims.includes(`${about} ${each} ${incarnation}`));
}

/** False where the recording lacks the event before this one, which may be the receive that began its step. */
function followsRecordedEvent(eventLog: EventLog, event: RecordedEvent): boolean {
  const lane = eventLog.lane(event.node);
  const before = lane[lowerBound(lane, (other) => programOrder(other, event) < 0) - 1];
  return before?.life === event.life && before.seq === event.seq - 1;
}

/** Null where the recording does not tell, and for a belief that a new process reads from its disk. */
export function causeOfBelief(eventLog: EventLog, change: RecordedEvent): BeliefCause | null {
  if (isRestated(change)) return null;
  const first = stepOf(eventLog, change)[0]!;
  const receive = first.type === "receive" ? first : undefined;
  if (receive !== undefined && hasClaimFor(receive, change)) return { kind: "rumour", receive };
  if (receive === undefined && !followsRecordedEvent(eventLog, first)) return null;
  const { status, previous } = detailOf(change, "member");
  if (status === "dead" && previous === "suspect") return { kind: "timeout" };
  if (status !== "suspect" || previous !== "alive") return null;
  return receive?.name === "NACK" ? { kind: "nack", receive } : { kind: "probe" };
}
