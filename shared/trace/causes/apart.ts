/** Names the fault that kept two concurrent events from knowing of each other. */
import { carriesDataIn } from "../data-messages.ts";
import { labLane, type RecordedEvent } from "../event.ts";
import { gapsBetween } from "../gaps.ts";
import { type History, timeOrder } from "../history.ts";
import { placeOf } from "./explanation.ts";
import { faultOn } from "./hindrance.ts";
import { detailOf } from "../typed.ts";

/** A node passes news on at once, so only this many of its later events are searched for the message. */
const searchedMax = 200;

/**
 * A sentence without a full stop, so that ", so …" can follow: "The network was cut between them". Null when no fault
 * kept the news of the earlier event from the node of the later one.
 */
export const whyApart = (history: History, a: RecordedEvent, b: RecordedEvent): string | null =>
  faultBetween(history, a, b)?.description ?? null;

/** The same with the event that proves it: the beginning of the fault, or the loss of the message. */
export function faultBetween(
  history: History,
  a: RecordedEvent,
  b: RecordedEvent,
): { readonly description: string; readonly event: number } | null {
  if (a.node === b.node || a.node === labLane || b.node === labLane) return null;
  if (gapsBetween(history, a, b).length > 0) return null;
  const [first, second] = timeOrder(a, b) <= 0 ? [a, b] : [b, a];
  const start = placeOf(history, first);
  const news = history
    .lane(first.node)
    .slice(start, start + searchedMax)
    .find((each) => each.type === "send" && each.peer === second.node && carriesDataIn(history)(each));
  const lost = news?.message === undefined ? undefined : history.lost(news.message);
  const isLost = lost !== undefined && lost.at <= second.at;
  const way = { sender: first.node, receiver: second.node, from: first.at, to: isLost ? lost.at : first.at };
  const fault = faultOn(history, way);
  const blame = (description: string) => (fault === undefined ? null : { description, event: fault.event });
  if (fault?.kind === "partition") return blame("The network was cut between them");
  if (fault?.kind === "down" || fault?.kind === "paused")
    return blame(`${fault.node} was ${fault.kind} when ${first.node} could have told it`);
  const link = `from ${first.node} to ${second.node}`;
  if (fault?.kind === "link" && fault.isBlocked) return blame(`The link ${link} was blocked`);
  if (isLost) {
    const fate = detailOf(lost, "lost").reason === "rule" ? "dropped" : "lost";
    return { description: `The message ${link} was ${fate}`, event: lost.id };
  }
  const [arrival] = news?.message === undefined ? [] : history.receives(news.message);
  const isUnderWay = news !== undefined && news.at <= second.at && (arrival?.at ?? Infinity) > second.at;
  return isUnderWay ? blame(`The link ${link} held the message up`) : null;
}
