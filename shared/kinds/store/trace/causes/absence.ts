/**
 * Why a node took no part in a request although no message to it failed: it was believed dead, was not known yet, or was
 * entering or leaving the ring. Each of these outlasts the fault that caused it, so the fault is looked for in the past.
 */
import type { NodeId } from "../../../../ids.ts";
import { bands } from "../../../../trace/faults/bands.ts";
import { actsOn, eventOf, orderToStop } from "../../../../explain/causes/acts.ts";
import { inOrder, type Inquiry, is, say } from "../../../../explain/explanation.ts";
import { obstacleOn, obstacleSentences, outageOf } from "../../../../explain/causes/undelivered.ts";
import type { Claim } from "../../../../explain/claims/claim.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { blindSpot } from "../../../../trace/gaps.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { detailOf, isLab, isLocal } from "../../../../events/typed.ts";
import { actsSinceEarlierLife } from "./lost-copy.ts";
import { explainSuspicion } from "./suspicion.ts";
import { isProcessStart } from "../../../../trace/faults/processes.ts";

/** Why a node did not count on another one between two of its events of a request, as far as its beliefs tell. */
export function avoidanceOf(
  inquiry: Inquiry,
  avoided: string,
  from: RecordedEvent,
  to: RecordedEvent,
): Sentence[] {
  const [{ eventLog }, { node }] = [inquiry, to];
  const belief = inquiry.before(to).find((each) => {
    const { about, status } = detailOf(each, "member");
    return isLocal(each, "start") || (about === avoided && (isGone(status) || timeOrder(each, from) < 0));
  });
  if (belief === undefined || blindSpot(eventLog, node, belief.at, to.at) !== null) return [];
  const unchanged: Claim = {
    kind: "none",
    of: { node, name: "member", has: { about: avoided } },
    after: belief.id,
    before: from.id,
  };
  if (belief.name === "start") {
    const unmet = say(
      claiming(`${node} started, and had not heard of ${avoided} when it needed that node.`, unchanged),
      belief,
    );
    const aftermath = {
      opening: `${node} had not heard since its start whether `,
      node: avoided,
      state: "alive",
    };
    const cut = obstacleOn(eventLog, { sender: avoided, receiver: node, from: belief, to: from });
    return [
      ...lastOutageOf(inquiry, node, belief),
      ...obstacleSentences(inquiry, cut),
      { ...unmet, aftermath },
    ];
  }
  return isGone(detailOf(belief, "member").status) ? originOf(inquiry, belief, from, unchanged) : [];
}

/** Why a node believed that another one was gone, at the event `from` or soon after it. */
function originOf(
  inquiry: Inquiry,
  belief: RecordedEvent,
  from: RecordedEvent,
  unchanged: Claim,
): Sentence[] {
  const [{ eventLog }, { node }] = [inquiry, belief];
  const { about: avoided = "", status = "dead" } = detailOf(belief, "member");
  const isEarlier = timeOrder(belief, from) < 0;
  const words = `${node} believed that ${avoided} ${status === "left" ? "had left" : "was dead"}, and did not ${isEarlier ? "ask" : "wait for"} it.`;
  const believed = say(
    claiming(words, is(belief, { node, has: { about: avoided, status } }), unchanged),
    belief,
  );
  const moment = isEarlier ? from : belief;
  const obstacle =
    outageOf(eventLog, avoided, moment, moment) ??
    obstacleOn(eventLog, { sender: node, receiver: avoided, from: moment, to: moment, fate: "blocked" });
  if (obstacle !== undefined) return [...obstacleSentences(inquiry, obstacle), believed];
  if (status === "left") return [...departureOf(inquiry, avoided, belief, moment), believed];
  const { sentences } = explainSuspicion(inquiry, belief);
  const hasStarted = actsOn(eventLog, avoided, moment).some(
    (act) => isProcessStart(act) || isLab(act, "connected"),
  );
  if (!hasStarted || blindSpot(eventLog, avoided, moment.at, moment.at) !== null)
    return [...sentences, believed];
  const claims: Claim[] = [...believed.claims, { kind: "running", node: avoided, at: moment.id }];
  const aftermath = { opening: `${node} wrongly believed that `, node: avoided, state: "dead" };
  return [...sentences, { ...believed, claims, aftermath }];
}

const isGone = (status: string | undefined): boolean => status === "dead" || status === "left";

/** What had last ended the process of a node before an event, or the wipe of its disk since then. */
export function lastOutageOf(inquiry: Inquiry, node: string, event: RecordedEvent): Sentence[] {
  const { eventLog } = inquiry;
  const band = bands(eventLog).findLast(
    (each) => each.kind === "down" && each.node === node && each.from <= event.at,
  );
  const end = band && eventOf(eventLog, band.event);
  if (end === undefined) return [];
  const wipe = actsOn(eventLog, node, event).findLast((act) => isLab(act, "wipe") && act.at >= end.at);
  return wipe === undefined
    ? obstacleSentences(inquiry, outageOf(eventLog, node, end, end))
    : [inquiry.tell(wipe, inOrder(wipe, event))];
}

/** The order to stop that a node was following, or had followed, at one of two events. */
function departureOf(inquiry: Inquiry, node: string, from: RecordedEvent, to: RecordedEvent): Sentence[] {
  const { eventLog } = inquiry;
  const order = orderToStop(eventLog, node, to) ?? orderToStop(eventLog, node, from);
  if (order === undefined) return [];
  return [
    inquiry.tell(order, inOrder(order, to)),
    ...obstacleSentences(inquiry, outageOf(eventLog, node, order, to)),
  ];
}

const moveStates = {
  join: "still joining the ring",
  leave: "leaving the ring",
  rebuild: "still resyncing",
} as const;

const isOver = (move: RecordedEvent): boolean =>
  ["done", "given up"].includes(detailOf(move, "move").phase ?? "done");

/** The ways in which a node can start on damaged files. */
const recoveries = ["rebuild", "truncate", "salvage"];

/** The acts that damaged a node's files before the process of this event, if that process has found damage. */
function damageBehind(inquiry: Inquiry, event: RecordedEvent): Sentence[] {
  const lane = inquiry.eventLog.lane(event.node);
  const hasFoundDamage = lane.some(
    (each) =>
      each.life === event.life &&
      detailOf(each, "start-decision").reasons?.some((reason) => recoveries.includes(reason)) === true,
  );
  if (!hasFoundDamage) return [];
  return actsSinceEarlierLife(inquiry.eventLog, event)
    .filter((act) => isLab(act, "damage") || detailOf(act, "disk").rot !== undefined)
    .map((act) => inquiry.tell(act, inOrder(act, event)));
}

/** Why a node had no settled place on the ring at some time between two events. */
export function unreadinessOf(
  inquiry: Inquiry,
  node: NodeId,
  from: RecordedEvent,
  to: RecordedEvent,
): Sentence[] {
  const { eventLog } = inquiry;
  const departure = departureOf(inquiry, node, from, to);
  if (departure.length > 0) return departure;
  const move = eventLog
    .lane(node)
    .findLast(
      (each) =>
        each.at <= to.at && detailOf(each, "move").about === node && (each.at < from.at || !isOver(each)),
    );
  const { kind } = detailOf(move, "move");
  if (move === undefined || kind === undefined || isOver(move)) return [];
  // A move ends with its process. If the next one goes on with it, it says so.
  if (eventLog.lane(node).some((each) => each.life > move.life && each.at <= from.at)) return [];
  const moving = inquiry.tell(move, is(move, { has: { about: node, kind } }));
  const damage = kind === "rebuild" ? damageBehind(inquiry, move) : [];
  return [
    ...(kind === "leave" || damage.length > 0 ? damage : lastOutageOf(inquiry, node, move)),
    { ...moving, aftermath: { node, state: moveStates[kind] } },
  ];
}
