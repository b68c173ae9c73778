/** Turns the chosen events into marks: one for each step of a node, in an order in which causes come first. */
import type { RequestId } from "../ids.ts";
import type { RecordedEvent } from "../trace/event.ts";
import { type History, programOrder, timeOrder } from "../trace/history.ts";
import { isReply, requestOf } from "../trace/raft/flow.ts";
import type { Chosen } from "./choose.ts";
import { withoutDetours } from "./detours.ts";
import { isForeign, stepOf } from "./steps.ts";
import type { Mark, MarkKind } from "./types.ts";
import type { Values } from "./values.ts";
import { beliefWords, eventWords, nameWords, outcomeWords, requestWords } from "./words.ts";

/** A mark before it has a place and a clock. */
export interface Step {
  readonly events: readonly RecordedEvent[];
  /** Those among them that the story is about. */
  readonly chosen: RecordedEvent[];
  /** The step before it in its lane, and the one that sent the message that it begins with. */
  before?: Step;
  sender?: Step;
}

export const isRequest = ({ name, type }: RecordedEvent): boolean =>
  type === "local" && (name === "request" || name === "raft-request");

export function stepsOf(history: History, { events, asked, from }: Chosen): readonly Step[] {
  const byEvent = new Map<number, Step>();
  const add = (event: RecordedEvent): Step => {
    let step = byEvent.get(event.id);
    if (step === undefined) {
      step = { events: stepOf(history, event), chosen: [] };
      for (const { id } of step.events) byEvent.set(id, step);
    }
    if (!step.chosen.includes(event)) step.chosen.push(event);
    return step;
  };
  const told = new Set(withoutDetours(history, events));
  for (const event of events) if (told.has(event) || asked.has(event.id)) add(event);
  // A step that a message began is drawn with that message, unless it is gossip.
  for (const {
    events: [first],
    chosen,
  } of new Set(byEvent.values())) {
    const send = sendOf(history, first!);
    const isWanted = first!.op !== "membership" && chosen.some(({ type }) => type !== "send");
    if (send !== undefined && isWanted && send.at >= from) add(send);
  }
  const steps = [...new Set(byEvent.values())].sort((a, b) => timeOrder(a.events[0]!, b.events[0]!));
  for (const lane of Map.groupBy(steps, (step) => step.events[0]!.node).values()) {
    lane.sort((a, b) => programOrder(a.events[0]!, b.events[0]!));
    for (const [index, step] of lane.entries()) {
      const sender = byEvent.get(sendOf(history, step.events[0]!)?.id ?? 0);
      if (index > 0) step.before = lane[index - 1]!;
      if (sender !== undefined && sender !== step) step.sender = sender;
    }
  }
  return causesFirst(steps);
}

export const sendOf = (history: History, { type, message }: RecordedEvent): RecordedEvent | undefined =>
  type === "receive" && message !== undefined ? history.send(message) : undefined;

/** Keeps the order of time, except where a clock that was wrong puts an effect before its cause. */
function causesFirst(steps: readonly Step[]): readonly Step[] {
  const [placed, begun] = [new Set<Step>(), new Set<Step>()];
  const place = (step: Step): void => {
    if (begun.size === begun.add(step).size) return;
    if (step.before !== undefined) place(step.before);
    if (step.sender !== undefined) place(step.sender);
    // Only a file that contradicts itself has a message that is its own cause.
    if (step.sender !== undefined && !placed.has(step.sender)) delete step.sender;
    placed.add(step);
  };
  for (const step of steps) place(step);
  return [...placed];
}

export type Meaning = Pick<Mark, "lead" | "kind" | "label" | "value" | "request">;

/** What a step means to a reader. */
export function meaningOf(history: History, step: Step, chosen: Chosen, values: Values): Meaning {
  const own = step.chosen.toSorted(programOrder);
  const request = own.find(isRequest);
  const id = own.map(requestOf).find((each) => each !== undefined) ?? null;
  const stored = own.findLast((event) => event.name !== "discarded" && values.at(event) !== null);
  const value = stored === undefined ? null : values.at(stored);
  if (request !== undefined && !isForeign(history)) {
    const reply = step.events.find((event) => isReply(event) && requestOf(event) === id);
    return {
      lead: request,
      kind: request.op === "get" ? "read" : "write",
      label: askedWords(request, reply, chosen),
      value: values.written.get(id as RequestId) ?? null,
      request: id,
    };
  }
  if (own[0] === history.lane(own[0]!.node)[0] && own[0]!.name === "start" && history.wholeFrom === null)
    return { lead: own[0]!, kind: "join", label: "joins", value: null, request: null };
  const said = own.findLast((event) => (eventWords(event) ?? beliefWords(event)) !== null);
  const named = own.find((event) => isForeign(history) || chosen.asked.has(event.id));
  const lead = own.find(isReply) ?? said ?? stored ?? named ?? own[0]!;
  const isNamed = isForeign(history)
    ? lead.name !== "message"
    : named !== undefined && id === null && stored === undefined && named.op === "membership";
  const label =
    said !== undefined && !isForeign(history)
      ? (eventWords(said) ?? beliefWords(said))
      : isNamed
        ? nameWords(lead)
        : null;
  return { lead, kind: kindOf(said), label, value, request: id };
}

/** A request that is answered in its own step has no bar, so its label tells the outcome, unless that is a plain ok. */
function askedWords(request: RecordedEvent, reply: RecordedEvent | undefined, { keys }: Chosen): string {
  const words = requestWords(request, keys.length > 1 || request.key !== keys[0]);
  const outcome = reply === undefined ? "ok" : outcomeWords(reply);
  return outcome === "ok" ? words : `${words}: ${outcome}`;
}

const kindOf = (said: RecordedEvent | undefined): MarkKind =>
  said?.name === "start" ? "start" : said?.name === "discarded" ? "discard" : "step";
