/** Describes each event in one sentence, for reading and for screen readers. */
import { isSimulatedLab } from "../cluster.ts";
import { siblingsNote } from "../keys/describe-version.ts";
import { text } from "../../events/detail.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { listed } from "../../text/listed.ts";
import type { EventLog } from "../event-log.ts";
import { isWritten } from "../imported/imported.ts";
import { readerOf } from "../../kinds/readers.ts";
import { labSentence } from "./lab-sentences.ts";
import { duration } from "../../text/time.ts";
import { gapOf, gapSentence, hiddenEnd } from "../gaps.ts";
import { isRestated } from "../state/present.ts";
import { isSketched, sketchSentence } from "../imported/sketched.ts";
import { shownClient } from "../clients/names.ts";
import { versionOf } from "../keys/versions.ts";
import { reasonOf } from "./words.ts";
import { writtenSentence } from "../imported/written.ts";
import { detailOf, fieldOf, typed } from "../../events/typed.ts";
import { waitsByHand } from "../hand.ts";

import { plural } from "../../text/phrases.ts";

export { stepText } from "./lab-sentences.ts";

export function sentenceOf(event: RecordedEvent, eventLog: EventLog): string {
  if (isSketched(eventLog)) return sketchSentence(event, eventLog);
  if (isWritten(event)) return writtenSentence(event, eventLog);
  const gap = event.op === "lab" && event.name === "gap" ? gapOf(eventLog, event) : undefined;
  if (gap !== undefined) return gapSentence(gap);
  const reader = readerOf(eventLog);
  const observed = reader.seesInside ? null : reader.sentence(event, eventLog);
  if (observed !== null) return observed;
  if (event.op === "lab")
    return reader.labSentence?.(event, eventLog) ?? labSentence(event, isSimulatedLab(eventLog));
  const about = event.key === undefined ? "" : ` for key ${event.key}`;
  const peer = event.peer ?? "a node not yet known";
  const chosen = reader.chosenName?.(event);
  const name = chosen ? `“${chosen}”` : event.name;
  const explained = (sentence: string) =>
    `${sentence} ${reader.sentence(event, eventLog) ?? payloadSentence(event)}`.trimEnd();
  switch (event.type) {
    case "send":
      return explained(`${event.node} sent ${name}${about} to ${peer}${fateOf(event, eventLog)}.`);
    case "receive":
      return explained(`${event.node} received ${name}${about} from ${peer}${latencyOf(event, eventLog)}.`);
    case "lost":
      return `${name}${about} from ${event.node} to ${peer} was lost: ${reasonOf(event)}.`;
    case "local":
      return `${isRestated(event) ? "At an earlier time, which is not recorded: " : ""}${reader.sentence(event, eventLog) ?? localSentence(event, eventLog)}`;
    default:
      return event.type satisfies never;
  }
}

function fateOf(send: RecordedEvent, eventLog: EventLog): string {
  if (send.message === undefined) return "";
  const receives = eventLog.receives(send.message);
  if (receives.length > 1) return `, which arrived ${receives.length} times`;
  if (receives.length === 1) return "";
  const hidden = hiddenEnd(eventLog, send);
  if (hidden !== null) return `; it may have arrived ${hidden}`;
  if (waitsByHand(eventLog, send, null)) return ", and it still waits";
  const lost = eventLog.lost(send.message);
  return lost === undefined ? ", and no arrival is recorded" : `, but it was lost: ${reasonOf(lost)}`;
}

function latencyOf(receive: RecordedEvent, eventLog: EventLog): string {
  const send = receive.message === undefined ? undefined : eventLog.send(receive.message);
  if (send !== undefined) return `, ${duration(receive.at - send.at)} after it was sent`;
  const hidden = hiddenEnd(eventLog, receive);
  return hidden === null ? "" : `; it was sent ${hidden}`;
}

function localSentence(event: RecordedEvent, eventLog: EventLog): string {
  const { node, key, op } = event;
  const { name, detail } = typed(event);
  switch (name) {
    case "start":
      return `${node} started${clockNote(detail.clock)}.`;
    case "recovered":
      return `${node} loaded its state from its disk in ${duration(detail.ms ?? 0)}. ${(detail.lines ?? []).join(" ")}`.trim();
    case "present":
      return `${node} told the lab its present state, because earlier events are not recorded.`;
    case "stop":
      return `${detail.failure ?? `${node} stopped gracefully.`} ${detail.voteWarning ?? ""}`.trim();
    case "request":
      return `${shownClient(eventLog, event) ?? "A client"} asked ${node} to ${op} ${key ?? "a key"}${valueOf(event)}${coordinated(event)}.${sessionNote(event, eventLog)}`;
    case "reply": {
      const values = valuesFound(event);
      if (values !== null)
        return `${node} responded to the client: ${describeFound(key ?? "the key", values)}.`;
      if (detail.ok === true)
        return `${node} responded to the client: ${op} ${key ?? ""} done${siblingsNote(event)}.`;
      const { error } = detail;
      return `${node} responded to the client: ${op} ${key ?? ""} failed${error === undefined ? "" : ` (${error.replaceAll("_", " ")})`}.`;
    }
    case "stored":
      return `${node} stored ${versionText(event) ?? "a version"} for ${key ?? "a key"}.`;
    case "queue": {
      const rejected = detail.rejected ? `, and it rejected ${plural(detail.rejected, "request")}` : "";
      return `In the last second, up to ${plural(detail.longest ?? 0, "request")} waited in the queue of ${event.node}${rejected}.`;
    }
    case "stranger":
      return `${node} refused a connection from ${detail.from ?? "a stranger"}: ${detail.reason ?? "no reason given"}.`;
    default:
      return `${node}: ${event.name}${key === undefined ? "" : ` ${key}`}.`;
  }
}

/** “milk” (version 2:A); null when the event has no version. */
function versionText(event: RecordedEvent): string | null {
  const version = versionOf(event);
  if (version === null) return null;
  const value = text(fieldOf(event, "value"));
  return `${value === null ? "no value" : `“${value}”`} (version ${version})`;
}

function payloadSentence(message: RecordedEvent): string {
  const version = versionText(message);
  return version === null ? "" : `It carries ${version}.`;
}

function clockNote(clock: string | undefined): string {
  if (clock === "restored") return " with the clock it had stored";
  if (clock === "lost") return " without its clock, so the node's clock starts again at 1";
  return "";
}

function sessionNote(request: RecordedEvent, eventLog: EventLog): string {
  const session = readerOf(eventLog).sessionOf?.(eventLog, request) ?? null;
  return session === null ? "" : ` The client's causal session ${session}.`;
}

function coordinated(event: RecordedEvent): string {
  const { consistency, coordinator } = detailOf(event, "request");
  if (consistency === "strong") return ", with strong consistency";
  if (coordinator === undefined) return "";
  return coordinator === event.node ? ", with itself as coordinator" : `, to be forwarded to ${coordinator}`;
}

/** The values that a client read. Null for any other event, and when the trace does not contain them. */
export function valuesFound(event: RecordedEvent): readonly string[] | null {
  if (event.op !== "get" || detailOf(event, "reply").ok !== true) return null;
  // An imported reply may list numbers. The schema would drop them, and the read would seem to have found nothing.
  const values = event.detail?.["values"];
  return Array.isArray(values) ? values.map(String) : null;
}

function describeFound(key: string, values: readonly string[]): string {
  if (values.length === 0) return `there is no ${key}`;
  const quoted = listed(values.map((value) => `“${value}”`));
  return values.length === 1 ? `${key} is ${quoted}` : `${key} has ${values.length} values, ${quoted}`;
}

function valueOf(event: RecordedEvent): string {
  const value = text(detailOf(event, "request").value);
  return event.op === "put" && value !== null ? ` = “${value}”` : "";
}
