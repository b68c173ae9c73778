/**
 * The messages that make up a majority of Raft. Only the last of them is in the step that wins an election, commits a
 * write or confirms a read. Drawn alone, it would look as if two nodes were enough.
 */
import { withOtherEnds } from "../../../pictures/story/chosen.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound, programOrder } from "../../../trace/event-log.ts";
import { isRestated } from "../../../trace/state/present.ts";
import { requestOf } from "../../../trace/clients/requests.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import { strongFlowOf } from "../trace/raft/flow.ts";

/** The votes that each winner got since its candidacy. `elections` are in the order of time. */
export function winningVotes(eventLog: EventLog, elections: readonly RecordedEvent[]): RecordedEvent[] {
  return elections.flatMap((won) => {
    const { role, term, group } = detailOf(won, "raft-role");
    if (role !== "leader" || isRestated(won)) return [];
    const isOfTerm = (event: RecordedEvent) =>
      fieldOf(event, "term") === term && fieldOf(event, "group") === group;
    const first = elections.find((event) => event.node === won.node && isOfTerm(event))!;
    const lane = eventLog.lane(won.node);
    const placeOf = (event: RecordedEvent) => lowerBound(lane, (other) => programOrder(other, event) < 0);
    return lane
      .slice(placeOf(first), placeOf(won))
      .filter((event) => event.type === "receive" && isOfTerm(event))
      .filter((event) => detailOf(event, "VOTE_REPLY").granted === true);
  });
}

/** The answers that a strong request waited for, each with its question. `began`: its first event. */
export function awaitedMessages(eventLog: EventLog, began: RecordedEvent): RecordedEvent[] {
  return (strongFlowOf(eventLog, requestOf(began)!)?.steps ?? [])
    .filter(
      ({ first, last, isLate }) => first.name === "READ_INDEX" || (last !== undefined && isLate !== true),
    )
    .flatMap(({ first, last }) => [...withOtherEnds(eventLog, first), ...withOtherEnds(eventLog, last)]);
}
