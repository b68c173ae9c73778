/** Tells the reader of a diagram what it does not show. */
import type { SessionPart } from "../../contract/transfer.ts";
import { readerOf } from "../../kinds/readers.ts";
import { duration } from "../../text/time.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { coneCaveat, isHeartbeat } from "../../trace/outside.ts";
import { laneName } from "../../trace/imported/sketched.ts";

const counted = (count: number): string => `${count.toLocaleString("en")} event${count === 1 ? "" : "s"}`;

function observedKindOf(event: RecordedEvent): string {
  if (event.message !== undefined) return isHeartbeat(event) ? "heartbeats" : "further messages";
  return event.name === "log" ? "log lines" : event.request === undefined ? "starts" : "further operations";
}

function kindOf({ op, name, request, key }: RecordedEvent): string {
  if (name === "log") return "log lines";
  if (op === "membership") return "gossip";
  if (op === "consensus") return "Raft's own messages";
  return request !== undefined && key !== undefined
    ? "detours of requests"
    : "the cluster's start and maintenance";
}

function conditionsOf(eventLog: EventLog, part: SessionPart): string[] {
  const { key, node, request, from, to, filter = "", events } = part;
  return [
    key !== undefined && `key ${key}`,
    node !== undefined && `the steps and messages of ${laneName(eventLog, node)}`,
    request !== undefined && `request ${request}`,
    from !== undefined && `from ${duration(from)}`,
    to !== undefined && `until ${duration(to)}`,
    filter !== "" && `matches of “${filter}”`,
    events !== undefined && `${counted(events.length)} that were picked`,
  ].filter((text) => text !== false);
}

/** `missing`: the events that were chosen and are not drawn. `folded`: how many more belong to demonstrations. */
export function leftOutSentences(
  eventLog: EventLog,
  part: SessionPart,
  missing: readonly RecordedEvent[],
  folded = 0,
): string[] {
  const conditions = conditionsOf(eventLog, part);
  const { seesInside } = readerOf(eventLog);
  const kinds = [...Map.groupBy(missing, seesInside ? kindOf : observedKindOf)].map(
    ([kind, { length }]) => `${kind} (${counted(length)})`,
  );
  if (folded > 0) kinds.unshift(`the lab's own demonstration writes (${counted(folded)})`);
  return [
    ...(conditions.length === 0 ? [] : [`Only a part of the recording is shown: ${conditions.join(", ")}.`]),
    ...(kinds.length === 0 ? [] : [`Left out: ${kinds.join(", ")}.`]),
    ...(seesInside ? [] : ["Roles are sampled from each node's own reports.", coneCaveat(eventLog)]),
  ];
}

const notFitting = (count: number): string =>
  `${count.toLocaleString("en")} more ${count === 1 ? "event does" : "events do"} not fit`;

export const cutSentence = (count: number): string => `The diagram is truncated here: ${notFitting(count)}.`;

/** For the person who exports. */
export const cutWarning = (count: number): string =>
  `The diagram is truncated: ${notFitting(count)}. Export a shorter time, one key or one request.`;
