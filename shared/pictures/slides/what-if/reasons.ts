/** Reasons: what the change of a what-if does, and why the answer follows. */
import { kindOutcomeOf } from "../../../kinds/outcomes.ts";
import { carriesDataIn } from "../../../trace/data-messages.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import { isReply, isRequest } from "../../../trace/requests.ts";
import { detailOf, fieldOf } from "../../../trace/typed.ts";
import type { NodeId } from "../../../ids.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { requestLabel } from "../../story/labels.ts";
import { stepOf } from "../../story/steps.ts";
import { messageName } from "../diagram/words.ts";
import { describeCrash, hitBy, nameOfSend, sendNamed } from "./aims.ts";
import type { Comparison } from "./comparison.ts";
import { leadsTo, overtakersOf } from "./coping.ts";
import {
  type Fact,
  firstOf,
  isOver,
  localsOf,
  type SettledRun,
  type Statement,
  stating,
  statingOfWhole,
  withRole,
} from "./facts.ts";
import { isFailedRequest } from "./failed-requests.ts";
import { broadcastOf } from "./rounds.ts";

/** True if all that the headline tells has happened before the change. */
const isSettled = ({ changed, leading, news }: Comparison): boolean =>
  leading.every((fact) => isOver(changed, fact) && !news.includes(fact) && fact.isOfEnd !== true);

/** Between which of its messages in the lesson a node crashes. Of a request that is cut short, only its own sends and the deciding answer count. */
function momentOfCrash(
  { original, changed }: Comparison,
  node: NodeId,
  cutShort?: RecordedEvent,
): Statement[] {
  const { scenario, eventLog, start, lastShared } = original;
  const messages = eventLog
    .lane(node)
    .filter(({ type, peer }) => ["send", "receive"].includes(type) && peer !== node)
    .filter(({ op }) => op !== "consensus" && op !== "membership")
    .filter(
      (event) =>
        cutShort === undefined ||
        (event.request === cutShort.request &&
          (event.type === "send" || stepOf(eventLog, event).some(isReply))),
    );
  const nameOf = ({ message }: RecordedEvent) =>
    `“${messageName(scenario, eventLog, eventLog.send(message!)!)}”`;
  const current = eventLog.lane(node).findLast(({ id }) => id <= lastShared)?.life;
  const last = messages.findLast(
    ({ id, type, life }) => type === "send" && life === current && id > start.id && id <= lastShared,
  );
  // An arrival that leads to nothing, such as an answer beyond a majority, would seem to be missed.
  const later = messages.filter(
    (event) => event.id > lastShared && (event.type === "send" || stepOf(eventLog, event).length > 1),
  );
  // Messages without data count only if the crash interrupts their exchange.
  const carriesData = carriesDataIn(eventLog);
  const next = last === undefined || carriesData(last) ? later.find(carriesData) : later[0];
  if (next === undefined) return [];
  const crash = describeCrash(scenario, eventLog, node, eventLog.event(lastShared)!.at);
  const request = eventLog
    .lane(node)
    .find(
      (event) => isRequest(event) && event.key === undefined && event.id > lastShared && event.id < next.id,
    );
  if (request !== undefined)
    return stating(`${crash} before it is asked to “${requestLabel(request, false, 40)}”.`);
  const receivers = last === undefined ? [] : broadcastOf(eventLog, last).filter(({ peer }) => peer !== node);
  const goal = receivers.length === 1 ? ` to ${receivers[0]!.peer}` : "";
  const clauses = last === undefined ? [] : [`after it has sent ${nameOf(last)}${goal}`];
  // The others may send nothing to a node that they know to be down.
  const same =
    next.type === "receive"
      ? sendNamed(changed.eventLog, nameOfSend(eventLog, eventLog.send(next.message!)!))
      : undefined;
  const missed = same !== undefined && same.op === next.op && same.key === next.key ? same : undefined;
  if (missed !== undefined) clauses.push(`before it gets ${nameOf(next)} from ${next.peer}`);
  if (next.type === "send" && (last === undefined || nameOf(last) !== nameOf(next)))
    clauses.push(`before it sends ${nameOf(next)}`);
  return clauses.length === 0 ? [] : stating(`${crash} ${clauses.join(", and ")}.`, last, missed);
}

const reasonsFor = ({ original, changed }: Comparison, facts: readonly Fact[]): Statement[] =>
  facts.flatMap(({ reasons }) => reasons?.(original) ?? []).filter((reason) => !isOver(changed, reason));

/** Why the answer is another one. */
function newReasons(comparison: Comparison): Statement[] {
  const { differing, cause } = comparison;
  return [...cause, ...reasonsFor(comparison, [...cause, ...differing])];
}

const lastIdIn = ({ events = [] }: Statement): number => Math.max(0, ...events.map(({ id }) => id));

/** No event is told twice. After a long beginning, only the last reason has room, if it does not go back in time. */
function followedBy(first: readonly Statement[], others: readonly Statement[]): Statement[] {
  const ends = first.map(lastIdIn);
  const later = others.filter((other) => lastIdIn(other) === 0 || !ends.includes(lastIdIn(other)));
  if (first.length < 2) return [...first, ...later];
  return [...first, ...later.filter((other) => lastIdIn(other) > Math.max(...ends)).slice(-1)];
}

/** The messages of a node that are under way when it crashes, and that lead to what is `told`. */
function inFlightFrom(
  run: SettledRun,
  node: NodeId,
  kill: RecordedEvent,
  told: readonly Statement[],
): Statement[] {
  const sends = run.eventLog
    .lane(node)
    .filter(
      ({ type, message }) =>
        type === "send" && run.eventLog.receives(message!).some((arrival) => timeOrder(kill, arrival) < 0),
    )
    .filter(carriesDataIn(run.eventLog))
    .filter((send) => leadsTo(run, send, told));
  return sends.length === 0 ? [] : stating(`What ${node} has sent before its crash still arrives.`, ...sends);
}

/** True if, in the lesson, a cut stops all messages from and to the node after this moment. */
function isCutOff({ eventLog }: SettledRun, node: NodeId, { at }: RecordedEvent): boolean {
  const later = eventLog.all.filter((event) => event.at > at && (event.node === node || event.peer === node));
  return (
    later.some((event) => detailOf(event, "lost").reason === "blocked") &&
    later.every(({ type }) => type !== "receive")
  );
}

function reasonsAfterCrash(comparison: Comparison, node: NodeId, kill: RecordedEvent): Statement[] {
  const { original, changed, leading, news, differing, cause } = comparison;
  const crash = describeCrash(changed.scenario, changed.eventLog, node, kill.at);
  if (isSettled(comparison)) return statingOfWhole(`${crash} only after that.`);
  const reasons = newReasons(comparison);
  const restart = changed.eventLog.lab.find(
    (act) => act.id > kill.id && act.name === "restart" && fieldOf(act, "node") === node,
  );
  if (restart !== undefined)
    return [
      // The final state has the node running, and needs these words too.
      { sentence: `${node} is down for a while, and then restarts.`, events: [restart], isOfWhole: true },
      ...firstOf(reasons, reasonsFor(comparison, leading)),
    ];
  // The lesson's run tells only what the first change prevents.
  const isFirst = kill.id === changed.lastShared + 1;
  const moment = isFirst ? momentOfCrash(comparison, node) : [];
  const remark = kindOutcomeOf(changed.scenario.cluster).remarkOnCrash?.(changed, node, kill, original) ?? [];
  if (differing.length > 0) {
    const requests = [...cause, ...differing].filter(({ askedAt }) => askedAt !== undefined);
    // The moment matters only for a request that the crash cuts short.
    if (requests.length > 0) {
      const last = requests[0]!.events!.findLast((event) => !isFailedRequest(event));
      return firstOf(
        reasons,
        isFirst && last?.name === "request" ? momentOfCrash(comparison, node, last) : [],
      );
    }
    const isElection = reasons.some(({ events }) => events?.[0]?.op === "consensus");
    return isElection || reasons.length > 1 ? reasons : firstOf([...moment, ...reasons], remark);
  }
  if (isCutOff(original, node, kill))
    return statingOfWhole(`${node} is cut off from all others anyway, so they do not notice its crash.`);
  const usual = reasonsFor(comparison, leading);
  return firstOf(
    remark,
    [...inFlightFrom(changed, node, kill, [...leading, ...usual]), ...usual],
    leading.some((fact) => news.includes(fact))
      ? moment
      : statingOfWhole(`${crash}, but by then that result needs nothing more from it.`),
  );
}

function reasonsAfterMessage(comparison: Comparison, send: RecordedEvent, lettersMax: number): Statement[] {
  const { original, changed, leading, differing, differences } = comparison;
  const effect = kindOutcomeOf(changed.scenario.cluster).copingWith(changed, send, original);
  const consequence = withRole(differences, undefined)
    .filter((fact) => fact.askedAt === undefined && !leading.includes(fact))
    .slice(0, 1);
  if (differing.length > 0) return firstOf(followedBy(effect, newReasons(comparison)), consequence);
  if (isSettled(comparison)) {
    // What becomes of the message must not seem to explain the answer.
    const sentence = `That result is settled before this message would reach ${send.peer}.`;
    const isOfFigure = effect.length > 0 && changed.scenario.picture?.diagram === undefined;
    const all = [{ sentence, isOfWhole: true, isOfFigure }, ...effect];
    if (all.map((each) => each.sentence).join(" ").length <= lettersMax) return [...all, ...consequence];
  }
  if (effect.length > 0) return [...effect, ...consequence];
  const delay = leadsTo(changed, send, leading)
    ? stating(`${send.peer} still gets the message, only later.`, send)
    : [];
  const others = [...consequence, ...reasonsFor(comparison, leading)].sort(
    (a, b) => lastIdIn(a) - lastIdIn(b),
  );
  return differences.length === 0 ? firstOf(delay, others) : firstOf(others, delay);
}

/** A lesson may crash a node at one of its sends, which the changed run need not have. */
export const missingCrashes = ({ original, changed }: Comparison): Statement[] =>
  localsOf(original, "crash")
    .filter(({ node }) => !changed.eventLog.lab.some((act) => detailOf(act, "exited").node === node))
    .flatMap(({ node }) => statingOfWhole(`Unlike in the lesson, ${node} does not crash.`));

/** A diagram may leave these messages out, so that the receiver seems to wait in silence. */
function overtakingIn({ changed }: Comparison, whatIf: WhatIf): Statement[] {
  const send = "delay" in whatIf ? hitBy(changed.eventLog, whatIf) : undefined;
  if (send === undefined || overtakersOf(changed, send).length === 0) return [];
  return stating(`While a message is late, others from ${send.node} still reach ${send.peer}.`);
}

/**
 * In the order in which they are told. The effect of a change is read from the difference to the lesson's run. With
 * several changes, that does not tell which has had the effect, so only the answer is explained.
 */
export function reasonsOf(
  comparison: Comparison,
  whatIfs: readonly WhatIf[],
  lettersMax: number,
): Statement[] {
  if (whatIfs.length > 1)
    return [
      ...firstOf(newReasons(comparison), reasonsFor(comparison, comparison.leading)),
      ...whatIfs.flatMap((whatIf) => overtakingIn(comparison, whatIf)),
    ];
  const whatIf = whatIfs[0]!;
  const hit = hitBy(comparison.changed.eventLog, whatIf)!;
  if ("crash" in whatIf) return reasonsAfterCrash(comparison, whatIf.crash.node, hit);
  return reasonsAfterMessage(comparison, hit, lettersMax);
}
