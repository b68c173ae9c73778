/** The story of a proof: only its own events, its faults and its lanes, in its own words. */
import { type Chosen, withOtherEnds } from "../../../pictures/story/chosen.ts";
import type { ProofStory, Reword, Tell } from "../../../pictures/story/style.ts";
import { listed } from "../../../text/listed.ts";
import { type Band, bands } from "../../../trace/bands.ts";
import { faultOn } from "../../../explain/causes/undelivered.ts";
import { operationOf } from "../../../trace/clients.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, naturalOrder, programOrder, timeOrder } from "../../../trace/event-log.ts";
import type { Proof, ProofStep } from "../../../trace/proof.ts";
import { detailOf, fieldOf, isLocal } from "../../../trace/typed.ts";
import { workloadIn } from "../trace/session.ts";
import { isReply, isRequest } from "../../../trace/requests.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import type { Stressed } from "../../../pictures/story/picture/sheet.ts";
import { stepOf } from "../../../pictures/story/steps.ts";
import type { Arrow, Bar, Stub } from "../../../pictures/story/types.ts";
import { operationText } from "../trace/words.ts";
import { lackingBands, proofLanesOf } from "./proof-lanes.ts";
import { programOutcome } from "./meaning.ts";

type Step = Omit<ProofStep, "event"> & { readonly event: RecordedEvent };

const lettersMax = 56;
/** How long before a message the open requests of its node are searched for. */
const openMs = 10_000;

const isTimeout = (event: RecordedEvent): boolean =>
  isReply(event) && detailOf(event, "reply").error === "timeout";
const isOfOperation = (event: RecordedEvent): boolean => isRequest(event) || isReply(event);

/** The faults that the steps name, and those that stopped their messages. */
function bandsOf(eventLog: EventLog, steps: readonly Step[]): Band[] {
  const found = steps.flatMap(({ event, role }) => {
    const { id, node, peer, at, message } = event;
    if (role === "dropped" && peer !== undefined) {
      const to = (message && eventLog.lost(message)?.at) ?? at;
      return faultOn(eventLog, { sender: node, receiver: peer, from: at, to }) ?? [];
    }
    const isOfNode = (band: Band) =>
      band.kind === "down" &&
      band.node === fieldOf(event, "node") &&
      band.from <= at &&
      at <= (band.to ?? Infinity);
    return node === labLane ? bands(eventLog).filter((band) => band.event === id || isOfNode(band)) : [];
  });
  return bands(eventLog).filter((band) => found.includes(band));
}

/**
 * Whether a message follows a request or a reply that it may have nothing to do with. It is tied to that operation if
 * it carries its value, or if the node has no other request open.
 */
function isUntied(eventLog: EventLog, { value }: Proof, steps: readonly Step[], step: Step): boolean {
  const { event: send, role, holds = role === "dropped" ? value : null } = step;
  const [first] = send.type === "send" ? stepOf(eventLog, send) : [];
  if (first === undefined || !isOfOperation(first)) return false;
  if (steps.some((other) => other.event.request === first.request && other.holds === holds)) return false;
  return eventLog
    .lane(send.node)
    .slice(...eventLog.span(send.node, send.at - openMs, send.at))
    .some(
      (other) =>
        isRequest(other) &&
        other.request !== first.request &&
        programOrder(other, send) < 0 &&
        (operationOf(eventLog, other).reply?.at ?? Infinity) >= send.at,
    );
}

function chosenOf(eventLog: EventLog, proof: Proof, steps: readonly Step[]): Chosen {
  const own = steps.flatMap(({ event }) =>
    isOfOperation(event) ? Object.values(operationOf(eventLog, event)) : withOtherEnds(eventLog, event),
  );
  const [shown, times] = [
    bandsOf(eventLog, steps),
    [...own, ...steps.map(({ event }) => event)].map(({ at }) => at),
  ];
  const [from, to] = [Math.min(...times, ...shown.map((band) => band.from)), Math.max(...times)];
  const starts = shown.flatMap((band) => {
    const isStart = (event: RecordedEvent) =>
      isLocal(event, "start") && band.from < event.at && event.at <= to;
    return (band.kind === "down" && eventLog.lane(band.node).find(isStart)) || [];
  });
  const events = [...new Set([...own, ...starts])].sort(timeOrder);
  const asked = new Set(events.map(({ id }) => id));
  const hides = ({ node, id }: RecordedEvent) => node !== labLane && !asked.has(id);
  const apart = new Set(
    steps.filter((step) => isUntied(eventLog, proof, steps, step)).map(({ event }) => event.id),
  );
  const whole = { keys: [], until: null, hasEarlier: false, hasLater: false };
  return { ...whole, events, asked, bands: shown, from, to, hides, apart, way: proof };
}

function rewording(steps: readonly Step[]): Reword {
  return (meaning, { chosen }) => {
    const isHere = ({ event }: Step) =>
      event.type === "local"
        ? chosen.includes(event)
        : chosen.some(({ type, message }) => type === "receive" && message === event.message);
    const cause = steps.find((step) => step.note !== undefined && isHere(step))?.note;
    if (cause !== undefined)
      return { ...meaning, ...(isTimeout(meaning.lead) && { kind: "failure" }), cause: shortened(cause, 90) };
    if (isTimeout(meaning.lead)) return { ...meaning, kind: "failure", label: "no reply" };
    // Without messages, nothing else would be said on the lanes.
    if (isReply(meaning.lead) && steps.every(({ event }) => event.type === "local"))
      return { ...meaning, label: `answers ${programOutcome(meaning.lead)}` };
    const own = steps.find(({ event }) => event.type === "local" && chosen.includes(event));
    if (own === undefined || isOfOperation(own.event) || isLocal(own.event, "log")) return meaning;
    const note = meaning.kind === "failure" ? fieldOf(own.event, "text") : undefined;
    return {
      ...meaning,
      label: shortened(own.label, lettersMax) || meaning.label,
      ...(note !== undefined && { note }),
    };
  };
}

/** The arrow of a message that never arrived ends early, so its words name the receivers. Null when others say it all. */
function droppedWords({ label, event }: Step, steps: readonly Step[]): string | null {
  // One label is enough for "3 dropped" and "3 dropped, never sent again".
  if (steps.some((other) => other.event.peer === event.peer && other.label.startsWith(`${label},`)))
    return null;
  const receivers = new Set(steps.flatMap((other) => (other.label === label && other.event.peer) || []));
  const whom = ` for ${listed([...receivers].sort(naturalOrder))}`;
  return shortened(label, lettersMax).replace(/(?= dropped|, under way)/, () => whom);
}

export function proofStoryOf(
  eventLog: EventLog,
  proof: Proof,
  letterRoom: number,
  tell: Tell,
): ProofStory | null {
  const steps = proof.steps.flatMap((step): Step[] => {
    const event = eventLog.event(step.event);
    return event === undefined
      ? []
      : [{ ...step, event: (event.message && eventLog.send(event.message)) || event }];
  });
  if (steps.length === 0) return null;
  const stepOfRequest = (request: string | undefined) =>
    steps.findLast(({ event }) => isOfOperation(event) && event.request === request);
  const barText = (request: string | undefined) => {
    const step = stepOfRequest(request);
    return step === undefined ? "" : shortened(step.label, lettersMax);
  };
  const barRoom = (reply: RecordedEvent) =>
    ((barText(reply.request) || operationText(eventLog, reply)).length + 2) * letterRoom;
  const plain = tell({ ...chosenOf(eventLog, proof, steps), barRoom }, rewording(steps));
  const stress = new Map<Stressed, string>();
  const worded = <Part extends Arrow | Stub>(part: Part, { message }: RecordedEvent): Part => {
    const step = steps.find(({ event }) => event.message === message);
    const { label = "", role } = step ?? {};
    const words = step?.role === "dropped" ? droppedWords(step, steps) : shortened(label, lettersMax);
    const named = {
      ...part,
      ...(label !== "" && { label: words, isNamed: true }),
    };
    const colour = role === "wrong" ? "danger" : (part.value?.tone ?? (role === "context" ? null : "text-2"));
    if (colour !== null) stress.set(named, colour);
    if (
      colour !== null &&
      part.from.kind === "step" &&
      !stress.has(part.from) &&
      part.from.lead.type === "send"
    )
      stress.set(part.from, colour);
    if (part.value !== null && "to" in part) stress.set(part.to, part.value.tone);
    return named;
  };
  const bars = plain.bars.map((bar, index): Bar => {
    const { role } = stepOfRequest(bar.request) ?? {};
    // Words beside a bar need a row of their own, and rows are told apart by their names.
    const client = `${bar.client}${letterRoom === 0 ? " ".repeat(index) : ""}`;
    const named = { ...bar, client, text: barText(bar.request) || bar.text };
    const colour =
      role === "wrong" ? "danger" : (bar.value?.tone ?? (role === "write" ? "value-1" : "value-old"));
    for (const part of [named, bar.asked, bar.answered ?? bar.asked]) stress.set(part, colour);
    return named;
  });
  const lanes = proofLanesOf(plain, proof, workloadIn(eventLog));
  const story = {
    ...plain,
    order: lanes.flatMap(({ nodes }) => nodes),
    bars,
    arrows: plain.arrows.map((arrow) => worded(arrow, arrow.to.events[0]!)),
    stubs: plain.stubs.map((stub) => worded(stub, stub.events[0]!)),
    bands: [...plain.bands, ...lackingBands(plain, lanes, proof, workloadIn(eventLog))],
  };
  for (const mark of plain.marks)
    if (mark.kind === "failure" || mark.cause !== undefined) stress.set(mark, "danger");
  const wrong = bars.findLast((bar) => stress.get(bar) === "danger");
  const before = bars.findLast(({ to }) => (to ?? Infinity) < (wrong?.from ?? -Infinity));
  const rowOf = ({ client }: Bar) => bars.findIndex((bar) => bar.client === client);
  const isNext = before !== undefined && rowOf(before) < rowOf(wrong!) && story.stubs.length === 0;
  return { story, lanes, stress, next: isNext ? [before, wrong!] : null };
}
