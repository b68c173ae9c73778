/**
 * One client request and everything it caused: which nodes were asked, when each answered, what was lost, and which
 * answers completed it.
 *
 * Only events with the request's id are used, so the picture is the same for live and recorded sessions. The
 * coordinator lists in its reply whose answers counted, because only it knows which ring it used. In older sessions
 * without this list, an owner's answer counts when it reached the coordinator before the reply left.
 */
import type { Key, NodeId, RequestId, TimeMs } from "../../../ids.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, programOrder } from "../../../trace/event-log.ts";
import { beginsStrong } from "../../../trace/clients/requests.ts";
import { eventsOfRequest } from "../../../trace/search/subjects.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";

/** The messages of a request, and the answer to each. */
const answers = {
  FORWARD: "FORWARD_REPLY",
  REPLICATE: "REPLICATE_ACK",
  READ: "READ_REPLY",
} as const;

/** One node that another one asked for this request. */
export interface Leg {
  readonly kind: "forward" | "copy" | "read" | "repair" | "hint";
  readonly from: NodeId;
  readonly to: NodeId;
  /** Set when the node was asked instead of this owner, which could not be reached. */
  readonly hintFor: NodeId | null;
  /** Ids of events; null for what did not happen, or not yet. */
  readonly sent: number;
  readonly arrived: number | null;
  readonly stored: number | null;
  readonly answered: number | null;
  readonly lost: number | null;
  readonly lostReason: string | null;
  readonly sentAt: TimeMs;
  readonly arrivedAt: TimeMs | null;
  readonly answeredAt: TimeMs | null;
  /** Whether its answer arrived before the coordinator replied. */
  readonly inTime: boolean;
  /** Whether the answer also counted towards the quorum. */
  readonly counted: boolean;
  /** Id of the event that refused the question because the ring had moved; null otherwise. */
  readonly refused: number | null;
}

export interface RequestFlow {
  readonly request: RequestId;
  readonly op: "put" | "get" | "delete";
  readonly key: Key;
  /** The node the client spoke to. */
  readonly node: NodeId;
  readonly coordinator: NodeId;
  readonly owners: readonly NodeId[];
  readonly began: RecordedEvent;
  readonly legs: readonly Leg[];
  /** The coordinator's own part, which needs no message. Null when it is not an owner, or has stored nothing. */
  readonly own: { readonly event: number; readonly counted: boolean } | null;
  readonly hints: readonly { readonly holder: NodeId; readonly target: NodeId; readonly event: number }[];
  /** When the coordinator knew the outcome; null until then. */
  readonly decided: RecordedEvent | null;
  readonly reply: {
    readonly at: TimeMs;
    readonly ok: boolean;
    readonly error: string | null;
    /** The request had been carried out before under the same token, and was not repeated. */
    readonly repeated: boolean;
  } | null;
}

/** Returns null when the history does not have the beginning of the request, or when it is strong (raft/flow.ts). */
export function flowOf(eventLog: EventLog, request: RequestId): RequestFlow | null {
  const events = eventsOfRequest(eventLog, request);
  const began = events.find(({ name, type }) => name === "request" && type === "local");
  if (began === undefined || began.key === undefined || beginsStrong(began)) return null;
  const { node, key, op } = began;
  if (op !== "put" && op !== "get" && op !== "delete") return null;
  const reply = events.find((event) => event.name === "reply" && event.node === node);
  const coordinator = coordinatorOf(events, began, reply);
  const decided =
    coordinator === node
      ? reply
      : events.find(
          (event) => event.name === "FORWARD_REPLY" && event.type === "send" && event.node === coordinator,
        );
  const isBefore = (event: RecordedEvent) => decided === undefined || programOrder(event, decided) < 0;
  const owners = (detailOf(began, "request").replicas ?? []) as readonly NodeId[];
  const voters = detailOf(reply, "reply").answered ?? null;
  const legs = legsOf(events, voters ?? owners, decided, isBefore);
  return {
    request,
    op,
    key,
    node,
    coordinator,
    owners,
    began,
    legs,
    own: ownPart(events, { op, coordinator, owners: voters ?? owners }, isBefore),
    hints: events
      .filter(({ name }) => name === "hint-kept")
      .map((event) => ({
        holder: event.node,
        target: (detailOf(event, "hint-kept").target ?? "") as NodeId,
        event: event.id,
      })),
    decided: decided ?? null,
    reply: reply === undefined ? null : replyOf(reply, events),
  };
}

/**
 * The node that asked the owners: the one whose answer was passed on, or the first node itself if it answered without
 * another. Before the reply: the last node that took the request over, or the one that the request names.
 */
function coordinatorOf(
  events: readonly RecordedEvent[],
  began: RecordedEvent,
  reply: RecordedEvent | undefined,
): NodeId {
  const answered = events.findLast(
    (event) =>
      event.name === "FORWARD_REPLY" &&
      event.type === "receive" &&
      event.node === began.node &&
      (reply === undefined || programOrder(event, reply) < 0),
  );
  // If the node went on after the answer, it was refused there.
  const wentOn =
    answered !== undefined &&
    reply !== undefined &&
    events.some(
      (event) =>
        event.node === began.node &&
        (event.name === "stored" || event.type === "send") &&
        programOrder(event, answered) > 0 &&
        programOrder(event, reply) < 0,
    );
  if (detailOf(reply, "reply").ok === true) return wentOn ? began.node : (answered?.peer ?? began.node);
  const asked = events.findLast(({ name, type }) => name === "FORWARD" && type === "receive");
  const named = detailOf(began, "request").coordinator as NodeId | undefined;
  return asked?.node ?? named ?? began.node;
}

function legsOf(
  events: readonly RecordedEvent[],
  voters: readonly string[],
  decided: RecordedEvent | undefined,
  isBefore: (event: RecordedEvent) => boolean,
): Leg[] {
  const legs: Leg[] = [];
  for (const sent of events) {
    if (sent.type !== "send" || sent.peer === undefined || !Object.hasOwn(answers, sent.name)) continue;
    const name = sent.name as keyof typeof answers;
    const ends = events.filter((event) => event.message === sent.message);
    const arrived = ends.find(({ type }) => type === "receive");
    const lost = ends.find(({ type }) => type === "lost");
    const back = arrived === undefined ? null : answerTo(events, arrived, answers[name]);
    const refused = back?.name === "STALE" ? back : undefined;
    const answered = refused === undefined ? (back ?? undefined) : undefined;
    const stored =
      arrived === undefined
        ? undefined
        : events.find(
            (event) =>
              event.name === "stored" && event.node === sent.peer && programOrder(event, arrived) > 0,
          );
    const hintFor = (fieldOf(sent, "hintFor") ?? fieldOf(sent, "insteadOf") ?? null) as NodeId | null;
    const kind = kindOf(name, sent, hintFor);
    const isAsked = kind !== "forward" && kind !== "repair";
    const inTime =
      kind !== "forward" && answered !== undefined && decided !== undefined && isBefore(answered);
    legs.push({
      kind,
      from: sent.node,
      to: sent.peer,
      hintFor,
      sent: sent.id,
      arrived: arrived?.id ?? null,
      stored: stored?.id ?? null,
      answered: answered?.id ?? null,
      lost: lost?.id ?? null,
      lostReason: detailOf(lost, "lost").reason ?? null,
      sentAt: sent.at,
      arrivedAt: arrived?.at ?? null,
      answeredAt: answered?.at ?? null,
      inTime,
      counted: inTime && isAsked && voters.includes(sent.peer),
      refused: refused?.id ?? null,
    });
  }
  return legs;
}

/**
 * The arrival of the first answer of a node. A node may be asked again before its first answer arrives, and it answers
 * every copy of a message that the network has duplicated.
 */
function answerTo(
  events: readonly RecordedEvent[],
  arrived: RecordedEvent,
  name: string,
): RecordedEvent | undefined {
  const said = events.filter(
    (event) =>
      event.type === "send" &&
      (event.name === name || event.name === "STALE") &&
      event.node === arrived.node &&
      event.peer === arrived.peer &&
      programOrder(event, arrived) > 0,
  );
  return events
    .filter((event) => event.type === "receive" && said.some(({ message }) => message === event.message))
    .sort(programOrder)[0];
}

function kindOf(name: keyof typeof answers, sent: RecordedEvent, hintFor: string | null): Leg["kind"] {
  if (name === "FORWARD") return "forward";
  if (name === "READ") return "read";
  if (hintFor !== null) return "hint";
  return sent.op === "get" ? "repair" : "copy";
}

/** For a write: the coordinator's own copy. For a read: the coordinator read its own copy at the beginning. */
function ownPart(
  events: readonly RecordedEvent[],
  { op, coordinator, owners }: Pick<RequestFlow, "op" | "coordinator"> & { owners: readonly string[] },
  isBefore: (event: RecordedEvent) => boolean,
): RequestFlow["own"] {
  if (!owners.includes(coordinator)) return null;
  const event =
    op === "get"
      ? events.find(({ name, node }) => name === "READ" && node === coordinator)
      : events.find((each) => storesWrite(each) && each.node === coordinator);
  return event === undefined ? null : { event: event.id, counted: isBefore(event) };
}

/** For an event of a write: false if it only stores what the read before the write has found. */
export const storesWrite = (event: RecordedEvent): boolean =>
  event.name === "stored" && detailOf(event, "stored").reason !== "read repair";

function replyOf(reply: RecordedEvent, events: readonly RecordedEvent[]): NonNullable<RequestFlow["reply"]> {
  const { ok = false, error = null } = detailOf(reply, "reply");
  return { at: reply.at, ok, error, repeated: events.some(({ name }) => name === "repeated") };
}
