/** What a step means to a reader: its sign, its words, and the event that stands for it. */
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, programOrder } from "../../trace/event-log.ts";
import { isReply, isRequest, requestOf } from "../../trace/clients/requests.ts";
import { endName, isSketched } from "../../trace/imported/sketched.ts";
import type { Chosen } from "./chosen.ts";
import { withConsistency } from "./consistency.ts";
import { emptyStartLabel } from "./down-faults.ts";
import type { NodeStep } from "./marks.ts";
import { isForeign } from "../../trace/steps.ts";
import type { MarkKind, Meaning } from "./types.ts";
import type { Values } from "./values.ts";
import {
  beliefLabel,
  eventLabel,
  hintsLabel,
  nameLabel,
  outcomeLabel,
  requestLabel,
  type Shortener,
  shortenerOf,
  slideBeliefLabel,
} from "./labels.ts";
import { restartNote } from "./restart-note.ts";
import { writtenMeaning } from "./written.ts";
import { verbOf } from "../../trace/keys/requests.ts";
import { firstStored, stampStored } from "../../trace/keys/write-stamps.ts";

const kinds: Readonly<Record<string, MarkKind>> = { start: "start", discarded: "discard" };

const labelOf = (event: RecordedEvent, shorten?: Shortener): string | null =>
  eventLabel(event, shorten) ?? beliefLabel(event);

export function plainMeaning(eventLog: EventLog, step: NodeStep, values: Values, chosen: Chosen): Meaning {
  const own = step.chosen.toSorted(programOrder);
  const first = own[0]!;
  const request = own.map(requestOf).find((each) => each !== undefined) ?? null;
  if (isForeign(eventLog)) return writtenMeaning(eventLog, step.events);
  if (
    first.name === "start" &&
    first === eventLog.lane(first.node)[0] &&
    eventLog.wholeFrom === null &&
    !isSketched(eventLog)
  )
    return { lead: first, kind: "join", label: "joins", value: null, request };
  const name = endName(eventLog, first);
  if (name !== null) return { lead: first, kind: "step", label: name, value: null, request };
  const asked = own.find(isRequest);
  if (asked !== undefined) {
    const value = (request && values.written.get(request)) ?? null;
    return {
      lead: asked,
      kind: asked.op === "get" ? "read" : "write",
      label: requestMarkLabel(eventLog, asked, chosen),
      value,
      request,
    };
  }
  const stored = own.findLast((event) => event.name !== "discarded" && values.at(event) !== null);
  const said = own.find(({ name }) => name === "start") ?? own.findLast((event) => labelOf(event) !== null);
  const pointedAt = own.find(({ id }) => chosen.asked.has(id));
  const note =
    said?.name === "start" && chosen.isThorough === true ? restartNote(eventLog, said, chosen) : "";
  return {
    lead: own.find(isReply) ?? said ?? stored ?? pointedAt ?? first,
    kind: kinds[said?.name ?? ""] ?? "step",
    label:
      said !== undefined
        ? (emptyStartLabel(eventLog, said) ?? hintsLabel(own) ?? labelOf(said, values.shorten))
        : pointedAt?.op === "membership"
          ? nameLabel(pointedAt)
          : null,
    ...(note !== "" && { note }),
    value: stored === undefined ? null : values.at(stored),
    request,
  };
}

function requestMarkLabel(eventLog: EventLog, request: RecordedEvent, { keys }: Chosen): string {
  const text = requestLabel(request, keys.length > 1 || request.key !== keys[0], shortenerOf(eventLog));
  const stamp = stampStored(firstStored(eventLog, request));
  return withConsistency(eventLog, request, stamp === null ? text : `${text} (stamp ${stamp})`);
}

/** A slide has few words: what clients write and are told, and what applications do. */
export function plainSlideLabel(
  { lead, label }: Meaning,
  { events }: NodeStep,
  hasBars: boolean,
): string | null {
  const reply = events.find(isReply);
  if (isRequest(lead)) {
    if (hasBars || reply === undefined) return !hasBars && lead.op === "get" ? null : label;
    return outcomeLabel(reply) === "ok" ? label : `${label}: ${outcomeLabel(reply)}`;
  }
  if (reply !== undefined && !hasBars && outcomeLabel(reply) !== "ok")
    return `${verbOf(reply.op)}: ${outcomeLabel(reply)}`;
  if (reply?.key !== undefined && !hasBars) return label ?? "ok";
  // The arrow has the name already.
  if (events[0]!.type === "receive" && label === nameLabel(events[0]!)) return null;
  if (lead.op === "membership" && events.some(({ type }) => type !== "local")) return null;
  return lead.name === "member" && label !== null ? slideBeliefLabel(lead) : label;
}
