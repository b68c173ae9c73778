/** Explains a request that has no reply, because the node that owed it was killed, crashed or is paused. */
import { bands } from "../bands.ts";
import { type Claimed, claiming } from "../claims/sentence.ts";
import type { RecordedEvent } from "../event.ts";
import { blindSpot } from "../gaps.ts";
import type { History } from "../history.ts";
import { eventOf } from "./acts.ts";
import { claimedCause } from "./cause.ts";
import type { Inquiry, Sentence } from "./explanation.ts";
import { obstacleSentences, outageOf } from "./hindrance.ts";

/** The event from which on the node could not answer. Undefined if it still may, or if its reply may be missing here. */
export function interruptionOf(history: History, began: RecordedEvent): RecordedEvent | undefined {
  const band = bands(history).find(
    (each) =>
      (each.kind === "down" || (each.kind === "paused" && each.to === null && history.wholeTo === null)) &&
      each.node === began.node &&
      each.from >= began.at,
  );
  if (
    band === undefined ||
    !history.holds(began.at) ||
    blindSpot(history, began.node, began.at, band.from) !== null
  )
    return undefined;
  return eventOf(history, band.event);
}

export function describeInterruption(
  inquiry: Inquiry,
  began: RecordedEvent,
  end: RecordedEvent,
): { answer: Claimed[]; sentences: Sentence[] } {
  const { node, request } = began;
  const sentences = obstacleSentences(inquiry, outageOf(inquiry.history, node, began, end)).concat(
    obstacleSentences(inquiry, outageOf(inquiry.history, node, end, end)),
  );
  const answer = claimedCause(inquiry.history, sentences, began).map(({ text, claims }) =>
    claiming(`${text.slice(0, -1)}, so the client got no answer.`, ...claims, {
      kind: "none",
      of: { node, name: "reply", request },
      after: began.id,
      before: end.id,
    }),
  );
  return { answer, sentences };
}
