/** What a step means to a reader: its sign, its words, and the event that stands for it. */
import type { RecordedEvent } from "../../trace/event.ts";
import { type History, programOrder } from "../../trace/history.ts";
import { isReply, isRequest, requestOf } from "../../trace/requests.ts";
import { isSketched } from "../../trace/sketched.ts";
import { runsAlgorithm } from "../../kinds/algorithm/trace/session.ts";
import type { Chosen } from "./chosen.ts";
import type { NodeStep } from "./marks.ts";
import { isForeign } from "./steps.ts";
import type { MarkKind, Meaning } from "./types.ts";
import type { Values } from "./values.ts";
import { beliefLabel, eventLabel, nameLabel, outcomeLabel, requestLabel } from "./labels.ts";
import { writtenMeaning } from "./written.ts";
import { algorithmMeaning } from "../../kinds/algorithm/story/meaning.ts";
import { runsProgram } from "../../kinds/program/trace/session.ts";
import { programMeaning } from "../../kinds/program/story/meaning.ts";
import { runsSystem } from "../../kinds/system/trace/session.ts";
import { systemMeaning } from "../../kinds/system/story/meaning.ts";

const kinds: Readonly<Record<string, MarkKind>> = { start: "start", discarded: "discard" };

const labelOf = (event: RecordedEvent): string | null => eventLabel(event) ?? beliefLabel(event);

export function meaningOf(history: History, step: NodeStep, chosen: Chosen, values: Values): Meaning {
  if (runsAlgorithm(history)) return algorithmMeaning(history, step, chosen, values);
  if (runsProgram(history)) return programMeaning(history, step, values);
  if (runsSystem(history)) return systemMeaning(history, step, values);
  const own = step.chosen.toSorted(programOrder);
  const first = own[0]!;
  const request = own.map(requestOf).find((each) => each !== undefined) ?? null;
  if (isForeign(history)) return writtenMeaning(history, step.events);
  if (
    first.name === "start" &&
    first === history.lane(first.node)[0] &&
    history.wholeFrom === null &&
    !isSketched(history)
  )
    return { lead: first, kind: "join", label: "joins", value: null, request };
  const asked = own.find(isRequest);
  if (asked !== undefined) {
    const value = (request && values.written.get(request)) ?? null;
    return {
      lead: asked,
      kind: asked.op === "get" ? "read" : "write",
      label: requestMarkLabel(asked, step, chosen),
      value,
      request,
    };
  }
  const stored = own.findLast((event) => event.name !== "discarded" && values.at(event) !== null);
  const said = own.findLast((event) => labelOf(event) !== null);
  const pointedAt = own.find(({ id }) => chosen.asked.has(id));
  return {
    lead: own.find(isReply) ?? said ?? stored ?? pointedAt ?? first,
    kind: kinds[said?.name ?? ""] ?? "step",
    label: said !== undefined ? labelOf(said) : pointedAt?.op === "membership" ? nameLabel(pointedAt) : null,
    value: stored === undefined ? null : values.at(stored),
    request,
  };
}

/** A request that is answered in its own step has no bar, so its label tells the outcome, unless that is a plain ok. */
function requestMarkLabel(request: RecordedEvent, { events }: NodeStep, { keys }: Chosen): string {
  const text = requestLabel(request, keys.length > 1 || request.key !== keys[0]);
  const reply = events.find((event) => isReply(event) && requestOf(event) === requestOf(request));
  const outcome = reply === undefined ? "ok" : outcomeLabel(reply);
  return outcome === "ok" ? text : `${text}: ${outcome}`;
}
