/** Explains a request that has no reply, because the node that owed it was killed, crashed or is paused. */
import { bands } from "../../trace/faults/bands.ts";
import { claiming, type Sentence } from "../claims/sentence.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { blindSpot } from "../../trace/gaps.ts";
import type { EventLog } from "../../trace/event-log.ts";
import type { OutlineRow } from "../../trace/outline/types.ts";
import { isReply, isRequest, isFailureNote, isUnanswered } from "../../trace/clients/requests.ts";
import { fieldOf } from "../../events/typed.ts";
import { eventOf } from "./acts.ts";
import { queueSentences } from "./attempts.ts";
import { claimedCause } from "./cause.ts";
import { type Draft, type Inquiry, is } from "../explanation.ts";
import { obstacleSentences, outageOf, stallOf } from "./undelivered.ts";

/** The event from which on the node could not answer. Undefined if it still may, or if its reply may be missing here. */
export function interruptionOf(eventLog: EventLog, began: RecordedEvent): RecordedEvent | undefined {
  const band = bands(eventLog).find(
    (each) =>
      (each.kind === "down" || (each.kind === "paused" && each.to === null && eventLog.wholeTo === null)) &&
      each.node === began.node &&
      each.from >= began.at,
  );
  if (
    band === undefined ||
    !eventLog.holds(began.at) ||
    blindSpot(eventLog, began.node, began.at, band.from) !== null
  )
    return undefined;
  return eventOf(eventLog, band.event);
}

export function describeInterruption(
  inquiry: Inquiry,
  began: RecordedEvent,
  end: RecordedEvent,
): { answer: Sentence[]; sentences: Sentence[] } {
  const { node, request } = began;
  const sentences = obstacleSentences(inquiry, outageOf(inquiry.eventLog, node, began, end)).concat(
    obstacleSentences(inquiry, outageOf(inquiry.eventLog, node, end, end)),
  );
  const answer = claimedCause(inquiry.eventLog, sentences, began).map(({ words, claims }) =>
    claiming(`${words.slice(0, -1)}, so the client got no response.`, ...claims, {
      kind: "none",
      of: { node, name: "reply", request },
      after: began.id,
      before: end.id,
    }),
  );
  return { answer, sentences };
}

/** For any kind of node: a request whose client got no answer, even if its node has not recorded it, or answered later. */
export function explainUnanswered(
  inquiry: Inquiry,
  { kind, title, status, at, events: ids }: OutlineRow,
): Draft | null {
  const { eventLog } = inquiry;
  const events = ids.flatMap((id) => eventLog.event(id) ?? []);
  const [began] = events;
  if (kind !== "request" || status === "ok" || began === undefined || isReply(began)) return null;
  const node = began.op === "lab" ? (fieldOf(began, "node") ?? "The node") : began.node;
  const end = events.find(isFailureNote) ?? interruptionOf(eventLog, began) ?? began;
  const sentAt = Math.min(at, end.at - (fieldOf(end, "ms") ?? 0));
  const from =
    events.find((each) => each.at <= sentAt) ?? eventLog.lab.findLast((each) => each.at <= sentAt) ?? end;
  const faults = [...stallOf(inquiry, node, from, end), ...stallOf(inquiry, node, end, end)];
  const [cause] = claimedCause(eventLog, faults, began);
  const queued = queueSentences(eventLog, node, { from: sentAt, to: end.at }, events.find(isRequest));
  if (isFailureNote(end) && cause === undefined && queued.length > 0) {
    const sentences = [inquiry.tell(end), ...queued];
    return { question: `Why did “${title}” fail?`, answer: sentences, sentences };
  }
  if (isFailureNote(end) && (cause === undefined || !isUnanswered(end))) {
    const sentences = inquiry.inTime([...faults, ...events.map((each) => inquiry.tell(each))]);
    // The explainer of the node's kind knows more about a request that has arrived.
    if (began === end)
      return { question: `Why did “${title}” fail?`, answer: [inquiry.tell(end)], sentences };
  }
  if (cause === undefined) return null;
  const outcome = status === "pending" ? "is still waiting" : "got no response";
  const late = events
    .filter((each) => isReply(each) && fieldOf(each, "ok") === true)
    .map((reply) => claiming(`${node} executed the request anyway.`, is(reply, { node, has: { ok: true } })));
  return {
    question: `Why did “${title}” get no response?`,
    answer: [claiming(`${cause.words.slice(0, -1)}, so the client ${outcome}.`, ...cause.claims), ...late],
    sentences: inquiry.inTime([...faults, ...events.map((each) => inquiry.tell(each))]),
  };
}
