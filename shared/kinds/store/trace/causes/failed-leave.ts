/** Explains a leave that has failed: the nodes for which it was waiting, and the faults between it and them. */
import { orderToStop } from "../../../../explain/causes/acts.ts";
import { claimedCause, nodeList } from "../../../../explain/causes/cause.ts";
import { explainUndelivered, obstacleOn, obstacleSentences } from "../../../../explain/causes/undelivered.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import { distinct, type Draft, type Inquiry, is } from "../../../../explain/explanation.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf } from "../../../../events/typed.ts";
import type { NodeId } from "../../../../ids.ts";
import { justBefore } from "../../../../trace/search/subject.ts";

/** Null unless the event is the "stop" of a failed leave. An old recording lacks the awaited nodes, and gets no cause. */
export function explainFailedLeave(inquiry: Inquiry, stop: RecordedEvent): Draft | null {
  const { failure, waitingFor = [] } = detailOf(stop, "stop");
  if (failure === undefined) return null;
  const order = orderToStop(inquiry.eventLog, stop.node, stop);
  const obstacles = distinct(
    waitingFor.flatMap((peer) => obstaclesBetween(inquiry, peer as NodeId, order ?? stop, stop)),
  );
  const effect =
    waitingFor.length === 0
      ? claiming(failure, is(stop, { has: { failure } }))
      : claiming(
          `${stop.node} waited for ${nodeList(waitingFor)} to take over its keys or to confirm its leave, and gave up.`,
          is(stop, { mentions: waitingFor }),
        );
  return {
    question: `Why could ${stop.node} not leave?`,
    answer: [...claimedCause(inquiry.eventLog, obstacles, stop), effect],
    sentences: inquiry.inTime([
      ...obstacles,
      ...[order ?? [], stop].flat().map((each) => inquiry.tell(each)),
    ]),
  };
}

/** A leave goes on as soon as messages pass again, so only a fault that lasted to its end is to blame. */
function obstaclesBetween(
  inquiry: Inquiry,
  peer: NodeId,
  order: RecordedEvent,
  stop: RecordedEvent,
): Sentence[] {
  const { eventLog } = inquiry;
  // A script may heal the network at the very time of the failure. The node's own end is not an obstacle either.
  const end = { ...stop, at: justBefore(stop.at) };
  const ways = [
    { sender: stop.node, receiver: peer, fate: "unreachable" },
    { sender: stop.node, receiver: peer, fate: "blocked" },
    { sender: peer, receiver: stop.node, fate: "blocked" },
  ];
  const closed = ways.flatMap((way) =>
    obstacleSentences(inquiry, obstacleOn(eventLog, { ...way, from: end, to: end })),
  );
  if (closed.length > 0) return closed;
  // A rule or a lossy link shows only in the fate of the keys that were sent last.
  const batch = eventLog
    .lane(stop.node)
    .slice(...eventLog.span(stop.node, order.at, stop.at))
    .findLast((event) => event.type === "send" && event.name === "HANDOVER" && event.peer === peer);
  return batch === undefined ? [] : explainUndelivered(inquiry, batch, end);
}
