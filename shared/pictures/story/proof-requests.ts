/**
 * The story of a proof that only names events, as those of the store and the register do. It has their requests with
 * the messages that served them, the faults meanwhile, and what each node held.
 */
import type { Key, RequestId } from "../../ids.ts";
import { styleOf } from "../../kinds/stories.ts";
import { plural } from "../../text/phrases.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { isReply, isRequest, requestOf } from "../../trace/requests.ts";
import { eventsOfRequest } from "../../trace/subjects.ts";
import { isLocal } from "../../trace/typed.ts";
import { choose } from "./choose.ts";
import { withOtherEnds } from "./chosen.ts";
import type { Stressed } from "./picture/sheet.ts";
import { chosenOnly, lanesInUse } from "./proof-parts.ts";
import { stepOf } from "./steps.ts";
import { storyOf, valuesOf } from "./story.ts";
import type { ProofStory, Reword } from "./style.ts";
import type { Bar, Story, Value, ValueBand } from "./types.ts";
import { noValues } from "./values.ts";

export interface Named {
  /** In the order of time. */
  readonly events: readonly RecordedEvent[];
  /** The events at which a node loses a value and gets nothing in its place. */
  readonly losses: ReadonlyMap<RecordedEvent, Value>;
  /** The request that the checker blames. */
  readonly blamed?: RequestId | undefined;
  /** The names of the clients, where they are known. */
  readonly clients?: ReadonlyMap<RequestId, string> | undefined;
}

/** More events than these never fit, and more requests neither. */
const eventsMax = 120;
const requestsMax = 8;
/** Among more messages than these, those that matter are hard to find. */
const messagesMax = 14;
const letterRooms = [0.25, 0.4, 0] as const;

const keysOf = (events: readonly RecordedEvent[]): Key[] => [
  ...new Set(events.flatMap(({ key }) => key ?? [])),
];
const requestsOf = (events: readonly RecordedEvent[]) => [
  ...new Set(
    events.filter((event) => isRequest(event) || isReply(event)).flatMap((event) => requestOf(event) ?? []),
  ),
];
const endsOf = (eventLog: EventLog, request: RequestId) =>
  eventsOfRequest(eventLog, request).filter((event) => isRequest(event) || isReply(event));

/**
 * The proof with both ends of each request. A proof without a read is about what became of its writes. So it also gets
 * the steps at which nodes lost them, and the writes that took their place.
 */
export function completed(
  eventLog: EventLog,
  proof: readonly RecordedEvent[],
): Pick<Named, "events" | "losses"> {
  const [requests, [key]] = [requestsOf(proof), keysOf(proof)];
  const isAboutWrites = key !== undefined && !proof.some(({ op }) => op === "get");
  const { changes, written } = isAboutWrites ? valuesOf(eventLog, key, null) : noValues;
  const wanted = new Set(requests.map((request) => written.get(request)?.id));
  const losses = [...changes.values()].flatMap((all) =>
    all.flatMap(({ event, values }, index) => {
      const isGone = ({ id }: Value) => wanted.has(id) && !values.some((value) => value.id === id);
      const gone = all[index - 1]?.values.find(isGone);
      return gone === undefined ? [] : [{ event, gone, successors: values.map(({ id }) => id) }];
    }),
  );
  const successors = new Set(losses.flatMap((loss) => loss.successors));
  const later = [...written].flatMap(([request, { id }]) => (successors.has(id) ? request : []));
  const ends = [...requests, ...later].flatMap((request) => endsOf(eventLog, request));
  return {
    events: [...new Set([...proof, ...ends, ...losses.map(({ event }) => event)])].sort(timeOrder),
    losses: new Map(
      losses.flatMap(({ event, gone, successors: { length } }) => (length === 0 ? [[event, gone]] : [])),
    ),
  };
}

/** Ever shorter ways to tell the proof. `history` ends with its last event. */
export function* storiesOfRequests(eventLog: EventLog, named: Named): Generator<ProofStory[]> {
  const { events: proof } = named;
  const requests = requestsOf(proof);
  const told = choose(eventLog, { keys: keysOf(proof), isWhole: true }).events;
  const telling = (events: readonly RecordedEvent[], leftOut?: string) =>
    letterRooms
      .slice(requests.length === 0 ? -1 : 0)
      .map((letterRoom) => ({ ...storyOfEvents(eventLog, events, named, letterRoom), leftOut }));
  const steps = proof.flatMap((event) => withOtherEnds(eventLog, event));
  // Nothing tells what belongs to an event that is not a part of a request, so all that came before it does.
  const served = told.filter(
    (event) =>
      requests.length === 0 ||
      requests.includes(requestOf(event)!) ||
      (isLocal(event, "start") && timeOrder(proof[0]!, event) < 0) ||
      spreads(eventLog, event, named),
  );
  // A step is drawn with the message that began it, and with all that it did to the key.
  const causes = steps.flatMap((event) =>
    stepOf(eventLog, event).filter(
      (each, index) =>
        each.op !== "membership" && (index === 0 || (each.type === "local" && each.key === event.key)),
    ),
  );
  const all = [...served, ...causes]
    .flatMap((event) => withOtherEnds(eventLog, event))
    .filter((event) => !isLate(eventLog, event));
  if (new Set(all).size <= eventsMax && requests.length <= requestsMax) {
    const changing = all.filter((event) => event.op === "get" || !isIdle(eventLog, event));
    const isCrowded = new Set(all.filter(({ type }) => type === "send")).size > messagesMax;
    if (!isCrowded || changing.length === all.length) yield telling([...steps, ...all]);
    if (changing.length < all.length) yield telling([...steps, ...changing], "some messages left out");
  }
  const parts = [...Map.groupBy(steps, (event) => requestOf(event) ?? event.message ?? event.id).values()];
  for (let count = Math.min(parts.length, requestsMax); count > 0; count--) {
    const earlier = parts.length - count;
    const words =
      earlier === 0 ? "only the steps of the proof" : `${plural(earlier, "earlier step")} left out`;
    yield telling(parts.slice(earlier).flat(), words);
  }
}

/** Whether a value that the proof writes gets to a node here without its request, as by a repair. */
function spreads(eventLog: EventLog, event: RecordedEvent, { events }: Named): boolean {
  if (event.name !== "stored" || event.key === undefined || requestOf(event) !== undefined) return false;
  const values = valuesOf(eventLog, event.key, null);
  const id = values.at(event)?.id;
  return id !== undefined && requestsOf(events).some((request) => values.written.get(request)?.id === id);
}

/** Whether the event is an end of a message that arrived and stored nothing, as an acknowledgement does. */
function isIdle(eventLog: EventLog, { message }: RecordedEvent): boolean {
  const [arrival] = message === undefined ? [] : eventLog.receives(message);
  return arrival !== undefined && !stepOf(eventLog, arrival).some((event) => isLocal(event, "stored"));
}

/** Such a message has no part in the proof if the client already had its answer. */
function isLate(eventLog: EventLog, event: RecordedEvent): boolean {
  const reply = event.request && endsOf(eventLog, event.request).findLast(isReply);
  return (
    reply !== undefined &&
    isIdle(eventLog, event) &&
    timeOrder(reply, eventLog.receives(event.message!)[0]!) < 0
  );
}

/** `letterRoom`: the room on the axis for a letter of a bar. With none, the words stand beside their bars. */
function storyOfEvents(
  eventLog: EventLog,
  events: readonly RecordedEvent[],
  named: Named,
  letterRoom: number,
): ProofStory {
  const { events: proof, blamed, clients } = named;
  const plain = plainStoryOf(eventLog, events, named, letterRoom);
  const stress = new Map<Stressed, string>();
  for (const mark of proof.flatMap(({ id }) => plain.markOf.get(id) ?? []))
    stress.set(mark, mark.kind === "discard" ? "danger" : (mark.value?.tone ?? "text"));
  const bars = plain.bars.map((bar, index, all): Bar => {
    const name = clients?.get(bar.request) ?? "client";
    const isCrowded = all
      .slice(0, index)
      .some(({ to, request }) => (clients?.get(request) ?? "client") === name && (to ?? Infinity) > bar.from);
    // Rows are told apart by their names.
    const own = {
      ...bar,
      client: name + " ".repeat(letterRoom === 0 || isCrowded ? index : 0),
    };
    const colour = bar.request === blamed ? "danger" : (bar.value?.tone ?? "value-old");
    for (const part of [own, bar.asked, bar.answered ?? bar.asked]) stress.set(part, colour);
    return own;
  });
  const wrong = bars.find(({ request }) => request === blamed);
  for (const part of [...plain.arrows, ...plain.stubs]) {
    const isAnswer = "to" in part && part.to === wrong?.answered;
    const isProof = "to" in part && proof.includes(part.to.events[0]!);
    if (isAnswer) stress.set(part, "danger");
    else if (part.value !== null || isProof) stress.set(part, part.value?.tone ?? "text");
  }
  const stubs = plain.stubs.filter(({ fate, value }) => fate !== "under way" || value !== null);
  const story = { ...plain, bars, stubs, bands: [...plain.bands, ...emptyBands(plain)] };
  const before = bars.findLast(({ to }) => (to ?? Infinity) < (wrong?.from ?? -Infinity));
  const rowOf = ({ client }: Bar) => bars.findIndex((bar) => bar.client === client);
  // The words of a bar without a length stand where the arrow would be.
  const isNext = before !== undefined && wrong!.from !== wrong!.to && rowOf(before) < rowOf(wrong!);
  return { story, lanes: lanesInUse(story), stress, next: isNext ? [before, wrong!] : null };
}

function plainStoryOf(
  eventLog: EventLog,
  events: readonly RecordedEvent[],
  { events: proof, losses }: Named,
  letterRoom: number,
): Story {
  const style = styleOf(eventLog);
  const chosen = chosenOnly(eventLog, events, keysOf(proof));
  // A value that a node got during a fault must not seem older than that fault.
  const from = Math.min(chosen.from, ...chosen.bands.map((band) => band.from));
  const reword: Reword = (meaning, step) => {
    const label = style.slideLabel(meaning, step, true, eventLog);
    const gone = step.events.map((event) => losses.get(event)).find((value) => value && !value.isTombstone);
    if (gone === undefined) return { ...meaning, label };
    return label === null
      ? { ...meaning, label: `loses ${gone.text}` }
      : { ...meaning, label, note: `without ${gone.text}` };
  };
  const tell = (barRoom?: (reply: RecordedEvent) => number) =>
    storyOf(eventLog, { ...chosen, from, newFrom: eventLog.all[0]!, ...(barRoom && { barRoom }) }, reword);
  const { bars } = tell();
  const lettersOf = (reply: RecordedEvent) =>
    bars.find(({ request }) => request === requestOf(reply))?.text.length ?? 0;
  return tell((reply) => (lettersOf(reply) + 2) * letterRoom);
}

/** A node that has never had the followed key says so, since that is why a read finds nothing there. */
function emptyBands({ key, bands, marks, faults, order }: Story): ValueBand[] {
  if (key === null || bands.length === 0) return [];
  const values = [{ id: "", text: "nothing", tone: "value-old" } as const];
  const others = [...bands, ...marks.filter(({ value }) => value !== null), ...faults];
  return order
    .filter((node) => !others.some((other) => "node" in other && other.node === node))
    .map((node) => ({ node, values, from: -Infinity, to: null, since: -Infinity }));
}
