/** Compares the quorums of a stale read and of the write that it missed, as their replies recorded them. */
import type { Operation } from "../../../../checks/types.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf } from "../../../../events/typed.ts";
import { nodeList } from "../../../../explain/causes/cause.ts";
import { isReply } from "../../../../trace/clients/requests.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import type { Access } from "../../checks/fresh-reads.ts";
import { describeCommonReplicas } from "../../trace/causes/common-replica.ts";
import type { Subject } from "./subject.ts";
import { dataCallsOf } from "./writes.ts";

/** Empty unless both replies name their replicas: a run may have no events, and a strong key has no such quorums. */
export function describeQuorums(subject: Subject, write: Access, read: Access): string[] {
  const [written, asked] = [eventsOf(subject, write.operation), eventsOf(subject, read.operation)];
  const [began, reply] = [asked[0], asked.find(isReply)];
  const { answered: writers = [] } = detailOf(written.find(isReply), "reply");
  const { answered: readers = [] } = detailOf(reply, "reply");
  if (began === undefined || reply?.key === undefined || writers.length === 0 || readers.length === 0)
    return [];
  const quorums = `The write was acknowledged by ${nodeList(writers)}, and the read was served by ${nodeList(readers)}.`;
  const common = readers.filter((node) => writers.includes(node));
  if (common.length === 0) return [`${quorums} The quorums do not overlap.`];
  const miss = { key: reply.key, dot: write.dot!, began, reply };
  return [
    `${quorums} The quorums overlap in ${nodeList(common)}.`,
    ...describeCommonReplicas(subject.eventLog, common, miss).map(({ words }) => words),
  ];
}

function eventsOf(subject: Subject, operation: Operation): readonly RecordedEvent[] {
  const request = dataCallsOf(subject).find((call) => call.operation === operation)?.record.answer?.request;
  return request === undefined ? [] : eventsOfRequest(subject.eventLog, request);
}
