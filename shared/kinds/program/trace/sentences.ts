/** The sentences about the events of programs. */
import { duration } from "../../../text/time.ts";
import { clientOf, operationOf } from "../../../trace/clients/clients.ts";
import { cut, linesOf, valueText } from "../../../trace/words/words.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { fieldsOf } from "./session.ts";
import { outcomeText, requestText } from "./words.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";

function askedText(request: RecordedEvent): string {
  const { key, msg } = fieldsOf(request);
  const about = key === undefined || msg !== undefined ? "" : ` for key ${cut(valueText(key))}`;
  return `“${cut(requestText(request))}”${about}`;
}

function replySentence(reply: RecordedEvent, eventLog: EventLog): string {
  const [{ asked }, client] = [operationOf(eventLog, reply), clientOf(reply)];
  const { error = null, body } = detailOf(reply, "reply");
  const what = asked === undefined ? "a request" : askedText(asked);
  const after = asked === undefined ? "" : ` after ${duration(reply.at - asked.at)}`;
  if (error === "timeout" && body === undefined)
    return `${reply.node} did not respond to ${what}, and ${client} timed out${after}.`;
  const other =
    asked === undefined || asked.node === reply.node
      ? ""
      : ` The client had sent the request to ${asked.node}.`;
  const outcome = error === null ? cut(outcomeText(reply)) : `error ${error}`;
  return `${reply.node} responded to ${what} from ${client}${after}: ${outcome}.${other}`;
}

/** For a message, it follows the general sentence. Null when that is enough. */
export function programSentence(event: RecordedEvent, eventLog: EventLog): string | null {
  const { type, name, node, message } = event;
  if (type !== "local") {
    const fields = fieldsOf((message && eventLog.send(message)) || event);
    return Object.keys(fields).length === 0 ? null : `It says ${cut(valueText(fields))}.`;
  }
  if (name === "request") return `${clientOf(event)} sent ${askedText(event)} to ${node}.`;
  if (name === "reply") return replySentence(event, eventLog);
  if (name === "log") return `${node} logged: ${cut(linesOf(event).join(" ⏎ "))}`;
  return name === "misbehaved" || name === "limited" ? (fieldOf(event, "text") ?? null) : null;
}
