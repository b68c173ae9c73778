/** What an open request to the store still needs. For a strong one, see raft/need.ts. */
import type { NodeId } from "../../../ids.ts";
import { listed } from "../../../text/listed.ts";
import { firstOfLab } from "../../../trace/cluster.ts";
import { number } from "../../../events/detail.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { Need, OpenRequest } from "../../../trace/reader.ts";
import { beginsStrong } from "../../../trace/clients/requests.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import { strongNeedOf } from "./raft/need.ts";

type Words = Omit<Need, "helpful">;

export function needOf(eventLog: EventLog, request: OpenRequest): Need {
  if (beginsStrong(request.began)) return strongNeedOf(eventLog, request);
  return { ...needAt(eventLog, request, request.began), helpful: request.events };
}

/** What the node waits for that got the request at the event `arrival`. */
function needAt(eventLog: EventLog, request: OpenRequest, arrival: RecordedEvent): Words {
  const { node } = arrival;
  const later = request.events.slice(request.events.indexOf(arrival));
  const sends = later.filter((each) => each.node === node && each.type === "send");
  if (
    arrival !== request.began &&
    sends.some(({ name, peer }) => peer === arrival.peer && ["FORWARD_REPLY", "STALE"].includes(name))
  )
    return {
      label: `waits for the result from ${node}`,
      sentence: `${node} has sent its result, which has not reached ${arrival.peer}.`,
    };
  const question = sends.findLast(({ name }) => ["FORWARD", "READ", "REPLICATE"].includes(name));
  if (question === undefined) return { label: "waits", sentence: `${node} has not asked another node yet.` };
  if (question.name !== "FORWARD") return quorumNeed(eventLog, request, question);
  const next = later.find(({ type, message }) => type === "receive" && message === question.message);
  if (next !== undefined) return needAt(eventLog, request, next);
  return {
    label: `waits, forwarded to ${question.peer}`,
    sentence: `${node} has forwarded the request to ${question.peer}, where it has not arrived.`,
  };
}

/** The nodes whose answers of this name the coordinator has counted, itself included. */
function countedBy(
  eventLog: EventLog,
  { began, events }: OpenRequest,
  coordinator: NodeId,
  name: string,
): NodeId[] {
  const { options, replicas = [] } = detailOf(began, "request");
  const isSloppy =
    (options?.["sloppy"] ?? detailOf(firstOfLab(eventLog), "cluster").replication?.["sloppy"]) === true;
  const others = events
    .filter((each) => each.type === "receive" && each.name === name && each.node === coordinator)
    .filter((each) =>
      (fieldOf(each, "hintFor") ?? fieldOf(each, "insteadOf")) === undefined
        ? replicas.includes(each.peer!)
        : isSloppy,
    )
    .map(({ peer }) => peer!);
  return [...new Set([...(isSloppy || replicas.includes(coordinator) ? [coordinator] : []), ...others])];
}

/** `question`: the latest one that the coordinator has sent. */
function quorumNeed(eventLog: EventLog, request: OpenRequest, { node, name, op }: RecordedEvent): Words {
  const { began } = request;
  const { options } = detailOf(began, "request");
  const isWriting = name === "REPLICATE" && op !== "get";
  if (began.op !== "get" && !isWriting)
    return {
      label: "waits, reads first",
      sentence: `${node} reads the key from its owners before it writes.`,
    };
  if (name === "REPLICATE" && !isWriting)
    return {
      label: "waits for read repair",
      sentence: `${node} responds only when enough owners have stored the result of the read.`,
    };
  const [letter, noun, answer] = isWriting
    ? (["w", "acks", "REPLICATE_ACK"] as const)
    : (["r", "responses", "READ_REPLY"] as const);
  const needed = number(options?.[letter]) ?? detailOf(firstOfLab(eventLog), "cluster")[letter] ?? 0;
  const counted = countedBy(eventLog, request, node, answer);
  if (counted.length < needed) {
    const share = `${counted.length} of ${needed} ${noun} (${letter.toUpperCase()} = ${needed})`;
    const who =
      counted.join() === node
        ? ": its own"
        : counted.length === 0
          ? ""
          : `: ${counted.length === 1 ? "that" : "those"} of ${listed(counted)}`;
    return { label: `waits, ${share}`, sentence: `${node} has counted ${share}${who}.` };
  }
  if (!isWriting && options?.["consistency"] === "causal")
    return {
      label: "waits for its session's writes",
      sentence: `The responses so far lack a write that the client's session has seen. ${node} retries after a while.`,
    };
  // While the ring changes, new owners must answer too, and one that is being refilled does not count.
  return { label: `waits for more ${noun}`, sentence: `${node} waits for the ${noun} of further owners.` };
}
