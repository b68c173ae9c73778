/** A few words for each event of real servers: "put k = 1", "get k: 1", "SET k 1", "212 B". */
import { bytesText } from "../../../text/size.ts";
import { messageOfLine } from "../../../text/log-line.ts";
import { withOutcome } from "../../../trace/clients/clients.ts";
import { linesOf, asLabel } from "../../../trace/words/words.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { bytesOf } from "../../../trace/outside.ts";
import { roleOf } from "./roles.ts";
import { detailOf } from "../../../events/typed.ts";
import { formatRead, formatRequest, formatSteps } from "../../../trace/clients/operation-words.ts";

/** A shorter error of a read stands for its answer. */
const errorLettersMax = 20;

export function requestText(event: RecordedEvent): string {
  const { op, key } = event;
  const { f = op, value = null } = detailOf(event, "request");
  if (f === "txn" && key === undefined && Array.isArray(value)) return formatSteps(value, asLabel);
  return formatRequest({ f, key, input: value ?? undefined }, asLabel);
}

export function answerText(reply: RecordedEvent): string {
  const { op } = reply;
  const { ok, value = null, size, error, definite } = detailOf(reply, "reply");
  if (error === "timeout") return "timed out";
  if (ok !== true && definite === true) return "refused";
  if (ok !== true && op !== "get") return "not known";
  if (ok !== true) return error !== undefined && error.length <= errorLettersMax ? error : "failed";
  if (op !== "get") return value === false ? "no" : "ok";
  return size === undefined ? formatRead(value, asLabel) : "a long answer";
}

/** Names the node that has served a reply, if that is not the client's location. */
function viaText(event: RecordedEvent): string {
  const { servedBy: server = event.node } = detailOf(event, "reply");
  return server === event.node ? "" : ` (via ${server})`;
}

/** What the client was told. */
export const outcomeText = (reply: RecordedEvent): string => `${answerText(reply)}${viaText(reply)}`;

export const operationText = withOutcome(requestText, outcomeText);

/** The name that a decoder has found, or else the size. */
export const sentName = (send: RecordedEvent): string =>
  send.name === "DATA" ? bytesText(bytesOf(send)) : send.name;

/** The same with the decoder's line. */
export function sentText(send: RecordedEvent): string {
  const { text: line = null, messages = 1 } = detailOf(send, "send");
  const [name, more] = [sentName(send), messages - 1];
  const said = line === null ? name : line.toUpperCase().startsWith(name) ? line : `${name} ${line}`;
  return more > 0 ? `${said}, and ${more} more` : said;
}

/** Who has waited for a lost answer. */
export function callerText(event: RecordedEvent): string {
  const { caller, ofClient } = detailOf(event, "answer-lost");
  if (ofClient !== true) return caller ?? "an unknown sender";
  return caller === undefined ? "a client" : `the client at ${caller}`;
}

const warnings: ReadonlyMap<string, string> = new Map([
  ["bypass", "talks past the lab"],
  ["ended", "ended by itself"],
  ["restarted", "ended, and restarts"],
]);

/** The words for any event on a lane. */
export function systemText(eventLog: EventLog, event: RecordedEvent): string {
  const { type, name, message } = event;
  if (type !== "local") {
    const send = message && eventLog.send(message);
    return send === undefined ? name : sentText(send);
  }
  if (name === "request") return requestText(event);
  if (name === "reply") return operationText(eventLog, event);
  if (name === "role") return roleOf(event) ?? "no answer";
  if (name === "log") return `log: ${detailOf(event, "log").note ?? messageOfLine(linesOf(event)[0] ?? "")}`;
  if (name === "answer-lost") return `answer lost: ${detailOf(event, "answer-lost").request}`;
  if (name === "unknown-sender") return "from an unknown sender";
  if (name === "limited")
    return detailOf(event, "limited").isOver === true ? "recording complete again" : "recording limited";
  const { kind } = detailOf(event, "misbehaved");
  return kind === undefined ? name : (warnings.get(kind) ?? kind.replaceAll("-", " "));
}
