/** What a what-if can aim at in a run, and the names by which a scenario finds it again. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { formatDuration } from "../../../text/settings/phrases.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { messageIn, type OneMessage, type WhatIf } from "../../../scenario/schema/what-if.ts";
import { carriesDataIn } from "../../../trace/order/data-messages.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { fieldOf, isLocal } from "../../../events/typed.ts";
import { messageName } from "../diagram/words.ts";
import { Run } from "../shot.ts";
import { lifetimesOf } from "../../../trace/faults/intervals.ts";

/** Longer than a round trip, than most timeouts of algorithms, and than that of a request. */
export const delaysMs = [100, 1_500, 6_000];

const sendsLike = (
  eventLog: Pick<EventLog, "all">,
  { message, from, to }: Omit<OneMessage, "nth">,
): RecordedEvent[] =>
  eventLog.all.filter(
    ({ type, name, node, peer }) => type === "send" && name === message && node === from && peer === to,
  );

export const sendNamed = (eventLog: Pick<EventLog, "all">, named: OneMessage): RecordedEvent | undefined =>
  sendsLike(eventLog, named)[named.nth - 1];

export function nameOfSend(eventLog: EventLog, send: RecordedEvent): OneMessage {
  const like = { message: send.name, from: send.node, to: send.peer! };
  return { ...like, nth: sendsLike(eventLog, like).findIndex(({ id }) => id === send.id) + 1 };
}

/** Only a message that arrives over the network can be dropped or delayed. */
export const canHit = (eventLog: EventLog, send: RecordedEvent): boolean =>
  send.peer !== undefined && send.peer !== send.node && eventLog.receives(send.message!).length > 0;

export function isUpAt(eventLog: EventLog, node: NodeId, moment: TimeMs): boolean {
  const { start } = lifetimesOf(eventLog).at(node, { at: moment, id: Infinity });
  return start !== undefined && start.at <= moment;
}

/** The crash of a node right behind everything that happens at this moment. Null when it is down then. */
export function crashAfter(eventLog: EventLog, node: NodeId, moment: TimeMs): WhatIf | null {
  const at = (Math.round((moment - eventLog.first) * 1_000) + 1) / 1_000;
  // A node that crashes by itself exits a little later.
  const last = eventLog
    .lane(node)
    .findLast((event) => event.at <= moment && isLocal(event, "start", "crash"));
  return isUpAt(eventLog, node, moment) && last?.name !== "crash" ? { crash: { node, at } } : null;
}

/** The send or the lab's kill by which a what-if shows in its run. Undefined when it has hit nothing. */
export function hitBy(eventLog: EventLog, whatIf: WhatIf): RecordedEvent | undefined {
  if (!("crash" in whatIf)) return sendNamed(eventLog, messageIn(whatIf)!);
  const { node, at } = whatIf.crash;
  if (crashAfter(eventLog, node, eventLog.first + at - 0.0005) === null) return undefined;
  return eventLog.lab.find(
    (act) => act.name === "kill" && fieldOf(act, "node") === node && act.at - eventLog.first > at - 0.0005,
  );
}

const listedMax = 12;

/**
 * The messages that a slide's menu offers: those of the `drawn` ones that can be hit. A slide without arrows offers the
 * last messages up to its moment, or else the next ones, and gossip only if there is no other.
 */
export function sendsOffered(
  scenario: Scenario,
  eventLog: EventLog,
  drawn: readonly RecordedEvent[],
  from: TimeMs,
  moment: TimeMs,
): RecordedEvent[] {
  if (drawn.length > 0) return drawn.filter((send) => canHit(eventLog, send));
  const all = eventLog.all.filter(
    (event) => event.type === "send" && event.at >= from && canHit(eventLog, event),
  );
  const ofData = all.filter(carriesDataIn(eventLog));
  // A lesson's clocks do not count gossip, so drawing it would change their numbers.
  const sends = ofData.length > 0 || scenario.picture?.diagram?.clocks !== undefined ? ofData : all;
  const end = Math.max(listedMax, sends.findLastIndex(({ at }) => at <= moment) + 1);
  return sends.slice(end - listedMax, end);
}

/** In the lesson's words: “yes” from A to B. */
export const describeSend = (scenario: Scenario, eventLog: EventLog, send: RecordedEvent): string =>
  `“${messageName(scenario, eventLog, send)}” from ${send.node} to ${send.peer}`;

/** "A crashes", with "again" if the class has seen it go down before this moment. */
function describeCrash(scenario: Scenario, eventLog: EventLog, node: NodeId, moment: TimeMs): string {
  const { start } = new Run(scenario, eventLog);
  const exits = lifetimesOf(eventLog).exitsOf(node);
  const wasDown = exits.some(({ id, at }) => id > start.id && at < moment);
  return `${node} crashes${wasDown ? " again" : ""}`;
}

/** “yes” from A to B is lost. A message that the run does not have goes by its type. */
export function describeWhatIf(whatIf: WhatIf, scenario: Scenario, eventLog: EventLog): string {
  if ("crash" in whatIf)
    return describeCrash(scenario, eventLog, whatIf.crash.node, eventLog.first + whatIf.crash.at - 0.0005);
  const named = messageIn(whatIf)!;
  const send = sendNamed(eventLog, named);
  const message =
    send === undefined
      ? `${named.message} from ${named.from} to ${named.to}`
      : describeSend(scenario, eventLog, send);
  return "drop" in whatIf ? `${message} is lost` : `${message} is ${formatDuration(whatIf.delay.by)} late`;
}
