/** The sentences about the events of real servers. The lab sees them from outside, and says no more than it saw. */
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import { bytesText } from "../../../text/size.ts";
import { messageOfLine } from "../../../text/log-line.ts";
import { duration } from "../../../text/time.ts";
import { operationOf } from "../../../trace/clients/clients.ts";
import { bytesOf, isHeld } from "../../../trace/outside.ts";
import { cut, linesOf, valueText } from "../../../trace/words/words.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { otherLeaders, roleOf } from "./roles.ts";
import { leadersIn, serverOf } from "./session.ts";
import { callerText, requestText, sentText } from "./words.ts";
import { isProof } from "../../../trace/proof.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";

/** "“SET k 1” (31 B)", or only the size. */
function contentOf(send: RecordedEvent): string {
  const [size, count] = [bytesText(bytesOf(send)), detailOf(send, "send").messages ?? 1];
  if (send.name === "DATA") return size;
  const first = sentText({ ...send, detail: { ...send.detail, messages: 1 } });
  return `“${cut(first)}”${count > 1 ? ` and ${plural(count - 1, "more message")}` : ""} (${size})`;
}

const lossReasons: ReadonlyMap<string | undefined, string> = new Map([
  ["blocked", "the link was cut"],
  ["loss", "the link drops a share of its datagrams"],
  ["answer", "the lab lost this answer"],
]);

export const lossOf = (event: RecordedEvent): string =>
  lossReasons.get(detailOf(event, "lost").reason) ?? "its connection ended, or nothing listened";

function messageSentence(event: RecordedEvent, eventLog: EventLog): string {
  const send = eventLog.send(event.message!);
  if (send === undefined)
    return event.type === "lost"
      ? `Bytes from ${event.node} were never delivered to ${event.peer}: ${lossOf(event)}.`
      : `The lab delivered bytes from ${event.peer} to ${event.node}.`;
  const [[delivery], lost] = [eventLog.receives(event.message!), eventLog.lost(event.message!)];
  const [what, held] = [contentOf(send), isHeld(send) ? "held it, and " : ""];
  if (event.type === "lost")
    return `${what} from ${send.node} was never delivered to ${send.peer}: ${lossOf(event)}.`;
  if (event.type === "receive") {
    const waited = isHeld(send) ? `, after holding it for ${duration(event.at - send.at)}` : "";
    return `The lab delivered ${what} from ${send.node} to ${event.node}${waited}.`;
  }
  const fate =
    delivery !== undefined
      ? `The lab ${held}delivered it after ${duration(delivery.at - send.at)}.`
      : lost !== undefined
        ? `The lab ${held}never delivered it: ${lossOf(lost)}.`
        : `The lab ${held}has not delivered it.`;
  return `${send.node} sent ${what} to ${send.peer}. ${fate}`;
}

/** A longer list is counted. */
const listedMax = 12;

function replySentence(reply: RecordedEvent, eventLog: EventLog): string {
  const [{ asked }, server] = [operationOf(eventLog, reply), serverOf(eventLog, reply)];
  const { ok, value = null, size, error, definite } = detailOf(reply, "reply");
  const what = `${asked === undefined ? "a request" : `“${cut(requestText(asked))}”`} of the client at ${reply.node}`;
  const after = asked === undefined ? "" : ` after ${duration(reply.at - asked.at)}`;
  if (ok === true) {
    const answer =
      value === null
        ? reply.op === "get"
          ? "nothing"
          : "ok"
        : Array.isArray(value) && value.length > listedMax
          ? plural(value.length, "value")
          : cut(valueText(value));
    return `${server} responded to ${what}${after}: ${answer}${size === undefined ? "" : " (only the beginning is recorded)"}.`;
  }
  const effect =
    reply.op === "get" ? "" : definite === true ? " It had no effect." : " It may have had an effect.";
  const where = server === reply.node ? "" : ` at ${server}`;
  if (error === "timeout")
    return `There was no response to ${what}${where}, and it timed out${after}.${effect}`;
  return `${what.replace(/^a/, "A")} failed${where}${after}: ${cut(error ?? "no reason is recorded").replace(/\.$/, "")}.${effect}`;
}

function roleSentence(sample: RecordedEvent, eventLog: EventLog): string {
  const role = roleOf(sample);
  if (role === null) return `${sample.node} did not respond when the lab asked for its role.`;
  const others = leadersIn(eventLog, sample.node).includes(role) ? otherLeaders(eventLog, sample) : [];
  const rivals =
    others.length === 0 ? "" : ` By the latest samples, so did ${listed(others.map(({ node }) => node))}.`;
  return `${sample.node} reported the role “${role}”.${rivals}`;
}

function lostAnswerSentence(event: RecordedEvent): string {
  const { request = "a request", as } = detailOf(event, "answer-lost");
  const seen = as === "timeout" ? "heard nothing more on that connection" : "got a reset instead";
  return `${event.node} responded to “${request}” from ${callerText(event)}, and the lab dropped that response. The caller ${seen}, and cannot know what became of its request.`;
}

/** The whole sentence. Null when the general one is enough. */
export function systemSentence(event: RecordedEvent, eventLog: EventLog): string | null {
  const { name, node, message } = event;
  if (node === labLane) return isProof(event) ? (fieldOf(event, "text") ?? null) : null;
  if (message !== undefined) return messageSentence(event, eventLog);
  if (name === "request") return `The client at ${node} began “${cut(requestText(event))}”.`;
  if (name === "reply") return replySentence(event, eventLog);
  if (name === "answer-lost") return lostAnswerSentence(event);
  if (name === "role") return roleSentence(event, eventLog);
  if (name === "unknown-sender")
    return `An unknown sender sent ${bytesText(bytesOf(event))} to ${node}.${fieldOf(event, "held") === true ? " The lab held them." : ""}`;
  if (name === "log")
    return `${node} logged: ${cut(detailOf(event, "log").note ?? linesOf(event).map(messageOfLine).join(" ⏎ "))}`;
  return name === "misbehaved" || name === "limited" ? (fieldOf(event, "text") ?? null) : null;
}

/** What the lab does not know about an event of this kind. Null when there is nothing to add. */
export function caveatOf({ type, name }: RecordedEvent): string | null {
  if (type === "send" || type === "receive")
    return "“Delivered” means that the lab has written the bytes to the server's socket. Nobody knows when the server read them.";
  if (name === "role")
    return "A role is a sample of what the node believes. The role changed at some time since the previous sample, and two nodes may both believe that they lead.";
  if (name === "log") return "A log line reaches the lab late, so its place on the lane proves no order.";
  return name === "request" || name === "reply"
    ? "A client is on the same side of a partition as the node at which it is located. Its own traffic has no arrows."
    : null;
}
