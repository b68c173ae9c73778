/** A few words for each event of a program. They are those of its workload: "broadcast 7", "read: 12 values". */
import { plural } from "../../../text/phrases.ts";
import { withOutcome } from "../../../trace/clients/clients.ts";
import { linesOf, messageText, valueText, asLabel } from "../../../trace/words/words.ts";
import { isRecord, itemsOf } from "../../../events/detail.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { fieldsOf } from "./session.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import { formatRead, formatRequest, formatSteps } from "../../../trace/clients/operation-words.ts";

const asProse: typeof asLabel = { ...asLabel, isCompact: false };

/** It leaves out the key of a register, which the sentence about the request adds. */
export function requestText(request: RecordedEvent): string {
  const f = detailOf(request, "request").type?.replaceAll("_", " ") ?? "request";
  const { txn, from, to, key, msg, message, element, delta, value } = fieldsOf(request);
  if (txn !== undefined) return formatSteps(txn, asLabel);
  if (msg !== undefined) return formatRequest({ f, key: `key ${valueText(key)}`, input: msg }, asProse);
  const change = from === undefined || to === undefined ? undefined : [from, to];
  const input = [change, message, element, delta, value].find((each) => each !== undefined);
  return formatRequest({ f, input }, asLabel);
}

/** What the client was told. */
export function outcomeText(reply: RecordedEvent): string {
  const [fields, { ok, error, length }] = [fieldsOf(reply), detailOf(reply, "reply")];
  if (ok !== true) return error === "timeout" ? "timed out" : "failed";
  const { txn, msgs, offset } = fields;
  const reads = itemsOf(txn).filter((step) => itemsOf(step)[0] === "r");
  if (reads.length > 0) return reads.map((step) => valueText(itemsOf(step)[2])).join(", ");
  if (isRecord(msgs)) return plural(Object.values(msgs).flatMap(itemsOf).length, "message");
  if (offset !== undefined) return `offset ${valueText(offset)}`;
  const name = ["messages", "value", "id", "echo"].find((each) => each in fields);
  if (name === undefined) return reply.op === "get" && length !== undefined ? "many values" : "ok";
  return reply.op === "get" ? formatRead(fields[name]!, asLabel) : valueText(fields[name]);
}

export const operationText = withOutcome(requestText, outcomeText);

/** The type of a message, and as many fields of its body as fit into `most` letters. */
export const sentText = (send: RecordedEvent, most: number): string =>
  messageText({ ...send, detail: fieldsOf(send) }, most);

/** The text of a body with each field on a line, and a space behind each comma. Its values stay as they were sent. */
export function readableBody(body: string): string {
  let depth = 0;
  return body.replace(/"(?:[^"\\]|\\.)*"|\s*([[\]{},:])\s*/g, (whole, sign: string | undefined) => {
    if (sign === undefined) return whole;
    if (sign === "{" || sign === "[") return ++depth === 1 ? `${sign}\n  ` : sign;
    if (sign === "}" || sign === "]") return --depth === 0 ? `\n${sign}` : sign;
    return sign === "," && depth === 1 ? ",\n  " : `${sign} `;
  });
}

/** The words for any event on a lane. `most`: the letters that the body of a message may take. */
export function programText(eventLog: EventLog, event: RecordedEvent, most: number): string {
  const { type, name, message } = event;
  if (type !== "local") return sentText((message && eventLog.send(message)) || event, most);
  if (name === "request") return requestText(event);
  if (name === "reply") return operationText(eventLog, event);
  if (name === "log") return `log: ${linesOf(event)[0] ?? ""}`;
  if (name === "misbehaved") return `misbehaved: ${fieldOf(event, "kind")?.replaceAll("-", " ") ?? "?"}`;
  if (name === "limited")
    return detailOf(event, "limited").isOver === true ? "recording complete again" : "recording limited";
  return name;
}
