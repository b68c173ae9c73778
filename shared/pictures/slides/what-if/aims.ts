/** What a what-if can aim at in a run, and the names by which a scenario finds it again. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { formatDuration } from "../../../scenario/phrases.ts";
import { messageIn, type OneMessage, type WhatIf } from "../../../scenario/schema/what-if.ts";
import { carriesDataIn } from "../../../trace/data-messages.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { History } from "../../../trace/history.ts";
import { fieldOf } from "../../../trace/typed.ts";

const sendsLike = (history: History, { message, from, to }: Omit<OneMessage, "nth">): RecordedEvent[] =>
  history.all.filter(
    ({ type, name, node, peer }) => type === "send" && name === message && node === from && peer === to,
  );

export const sendNamed = (history: History, named: OneMessage): RecordedEvent | undefined =>
  sendsLike(history, named)[named.nth - 1];

export function nameOfSend(history: History, send: RecordedEvent): OneMessage {
  const like = { message: send.name, from: send.node, to: send.peer! };
  return { ...like, nth: sendsLike(history, like).findIndex(({ id }) => id === send.id) + 1 };
}

/** Only a message that arrives can be dropped or delayed. */
export const canHit = (history: History, send: RecordedEvent): boolean =>
  send.peer !== undefined && history.receives(send.message!).length > 0;

export const isUpAt = (history: History, node: NodeId, moment: TimeMs): boolean =>
  history.lab.findLast(
    (act) =>
      act.at <= moment && ["node-started", "exited"].includes(act.name) && fieldOf(act, "node") === node,
  )?.name === "node-started";

/** The crash of a node right behind everything that happens at this moment. Null when it is down then. */
export function crashAfter(history: History, node: NodeId, moment: TimeMs): WhatIf | null {
  const at = (Math.round((moment - history.first) * 1_000) + 1) / 1_000;
  return isUpAt(history, node, moment) ? { crash: { node, at } } : null;
}

/** The send or the lab's kill by which a what-if shows in its run. Undefined when it has hit nothing. */
export function hitBy(history: History, whatIf: WhatIf): RecordedEvent | undefined {
  if (!("crash" in whatIf)) return sendNamed(history, messageIn(whatIf)!);
  const { node, at } = whatIf.crash;
  if (crashAfter(history, node, history.first + at - 0.0005) === null) return undefined;
  return history.lab.find(
    (act) => act.name === "kill" && fieldOf(act, "node") === node && act.at - history.first > at - 0.0005,
  );
}

const listedMax = 12;

/** For a slide without arrows: the last messages up to its moment, or else the next ones. Gossip only if there is no other. */
export function sendsAround(history: History, from: TimeMs, moment: TimeMs): RecordedEvent[] {
  const all = history.all.filter(
    (event) => event.type === "send" && event.at >= from && canHit(history, event),
  );
  const ofData = all.filter(carriesDataIn(history));
  const sends = ofData.length > 0 ? ofData : all;
  const end = Math.max(listedMax, sends.findLastIndex(({ at }) => at <= moment) + 1);
  return sends.slice(end - listedMax, end);
}

export const describeMessage = ({ message, from, to }: OneMessage): string =>
  `${message} from ${from} to ${to}`;

/** "VOTE from A to B is lost". */
export function describeWhatIf(whatIf: WhatIf): string {
  if ("crash" in whatIf) return `${whatIf.crash.node} crashes`;
  if ("drop" in whatIf) return `${describeMessage(whatIf.drop)} is lost`;
  return `${describeMessage(whatIf.delay)} is ${formatDuration(whatIf.delay.by)} late`;
}
