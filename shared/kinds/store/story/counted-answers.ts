/** The answers that a Raft leader has counted, so that a diagram draws a majority whole and no more. */
import { stepOf } from "../../../trace/steps.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isReply } from "../../../trace/clients/requests.ts";
import { fieldOf } from "../../../events/typed.ts";

/**
 * The earlier answers that have a part in what this one leads to. The repair of one follower's log needs none. After
 * such a repair, the acks that a commit counts answer messages of different steps.
 */
export function countedAnswers(eventLog: EventLog, arrival: RecordedEvent): RecordedEvent[] | undefined {
  const results = stepOf(eventLog, arrival).slice(1);
  const outputs = results.filter((event) => event.type === "send" || isReply(event));
  const isRepair =
    outputs.length > 0 && outputs.every(({ name, peer }) => name === "APPEND" && peer === arrival.peer);
  const commit = results.find(({ name }) => name === "raft-commit");
  if (commit === undefined) return isRepair ? [] : undefined;
  const acks = eventLog
    .lane(arrival.node)
    .filter(({ type, name, id }) => type === "receive" && name === arrival.name && id < arrival.id)
    .filter(
      (ack) =>
        fieldOf(ack, "group") === fieldOf(arrival, "group") &&
        fieldOf(ack, "term") === fieldOf(arrival, "term"),
    )
    .filter((ack) => Number(fieldOf(ack, "match")) >= Number(fieldOf(commit, "index")));
  return [...Map.groupBy(acks, ({ peer }) => peer).values()].map(([first]) => first!);
}
