/**
 * The search for what blocked an eventual request. A node waits for those that it has asked, and a node to which it has
 * forwarded the request waits in turn. So the search follows the waiting, and asks of each missing answer what was in its way.
 */
import type { NodeId } from "../../../../ids.ts";
import { type Inquiry, is, say, type Sentence } from "../../../../trace/causes/explanation.ts";
import { delayOf, namesFault, silenceOf, stallOf } from "../../../../trace/causes/hindrance.ts";
import { claiming } from "../../../../trace/claims/sentence.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { timeOrder } from "../../../../trace/history.ts";
import { eventsOfRequest } from "../../../../trace/subjects.ts";
import type { Leg, RequestFlow } from "../flow.ts";
import { avoidanceOf, unreadinessOf } from "./absence.ts";

export function obstaclesOf(inquiry: Inquiry, flow: RequestFlow, reply: RecordedEvent): Sentence[] {
  const found = waitOf(inquiry, flow, flow.began, reply);
  if (namesFault(inquiry, found)) return found;
  // Nothing was in the way of a missing answer. The time went into those that came, or the ring lacked an owner.
  const delays = eventsOfRequest(inquiry.history, flow.request).flatMap((event) => {
    const send = event.type === "receive" && timeOrder(event, reply) < 0 ? inquiry.sendOf(event) : undefined;
    return send === undefined ? [] : delayOf(inquiry, send, event);
  });
  if (delays.length > 0) return [...found, ...delays];
  const unready = (nodes: readonly NodeId[]) =>
    nodes.flatMap((node) => unreadinessOf(inquiry, node, flow.began, reply));
  const own = unready([flow.node, ...flow.owners]);
  return [...found, ...(own.length > 0 ? own : unready(inquiry.history.lanes))];
}

/** What the node that got the request at `from` was still waiting for at `to`. */
function waitOf(inquiry: Inquiry, flow: RequestFlow, from: RecordedEvent, to: RecordedEvent): Sentence[] {
  const { node } = from;
  const legs = flow.legs.filter(
    (leg) =>
      leg.from === node &&
      leg.kind !== "repair" &&
      leg.sent > from.id &&
      timeOrder({ at: leg.sentAt, id: leg.sent }, to) < 0,
  );
  const latest = new Map(legs.map((leg) => [leg.to, leg]));
  // A node that forwards asks one owner at a time, and needs no other unless that one is passed over.
  const needsAll = legs.at(-1)?.kind !== "forward" || flow.reply?.error === "unavailable";
  const unasked = needsAll ? flow.owners.filter((owner) => owner !== node && !latest.has(owner)) : [];
  return [
    ...(flow.reply === null || flow.reply.error === "timed_out" ? stallOf(inquiry, node, from, to) : []),
    ...[...latest.values()].flatMap((leg) => hindrancesOn(inquiry, flow, leg, to)),
    ...unasked.flatMap((owner) => avoidanceOf(inquiry, owner, from, to.node === node ? to : from)),
  ];
}

const answerNames = ["REPLICATE_ACK", "READ_REPLY", "FORWARD_REPLY", "STALE"];

function hindrancesOn(inquiry: Inquiry, flow: RequestFlow, leg: Leg, needed: RecordedEvent): Sentence[] {
  const [{ history }, { request }] = [inquiry, flow];
  const inTime = (id: number | null) =>
    [history.event(id ?? -1)].find((event) => event && timeOrder(event, needed) < 0);
  const [sent, arrived, refused] = [history.event(leg.sent), inTime(leg.arrived), inTime(leg.refused)];
  if (sent === undefined) return [];
  if (refused !== undefined)
    return [
      say(
        claiming(
          `${leg.to} refused, because the ring had changed.`,
          is(refused, { name: "STALE", peer: leg.to, request }),
        ),
        refused,
      ),
    ];
  const silence = inTime(leg.answered)
    ? []
    : silenceOf(inquiry, sent, needed, { request, name: answerNames });
  if (leg.kind === "forward" && arrived !== undefined) {
    const answer = eventsOfRequest(history, request).find(
      ({ name, type, node }) => name === "FORWARD_REPLY" && type === "send" && node === leg.to,
    );
    return [...silence, ...waitOf(inquiry, flow, arrived, inTime(answer?.id ?? null) ?? needed)];
  }
  const mayHaveGivenUp = silence.length > 0 && needed.node === sent.node && !namesFault(inquiry, silence);
  return [...silence, ...(mayHaveGivenUp ? avoidanceOf(inquiry, leg.to, sent, needed) : [])];
}
