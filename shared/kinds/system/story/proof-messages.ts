/**
 * What an instance of an application has asked its database during an operation of a proof. The lab cannot see which
 * request has caused a message, so these are the messages of that time that have the operation's key as a text of SQL.
 */
import type { NodeId } from "../../../ids.ts";
import { withOtherEnds } from "../../../pictures/story/chosen.ts";
import type { Arrow } from "../../../pictures/story/types.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { detailOf } from "../../../trace/typed.ts";
import type { ProofOperation } from "../trace/between.ts";
import { lostAnswersTo } from "../trace/lost-answers.ts";
import { serverOf } from "../trace/session.ts";

/** More would hide the operations, and are most likely those of other requests. */
const messagesMax = 6;

const textOf = (send: RecordedEvent): string => detailOf(send, "send").text ?? "";

/** Both ends of each message. A lost answer has only the event that says so. */
export function messagesAbout(eventLog: EventLog, { asked, reply }: ProofOperation): RecordedEvent[] {
  if (asked.key === undefined || asked.op === "get" || reply === undefined) return [];
  const node = serverOf(eventLog, reply);
  const sends = [...eventLog.between(asked.at, reply.at)].filter(
    (event) =>
      event.type === "send" &&
      (event.node === node || event.peer === node) &&
      textOf(event).includes(`'${asked.key!}'`),
  );
  if (sends.length > messagesMax) return [];
  return sends.flatMap((send) => {
    const ends = withOtherEnds(eventLog, send);
    if (send.node === node || ends.some(({ type }) => type === "receive")) return ends;
    return lostAnswersTo(eventLog, [node], send.at, reply.at).find((lost) => lost.node === send.node) ?? [];
  });
}

/** Whether the node has sent the same statement before. */
export const isRepeat = (send: RecordedEvent, messages: readonly RecordedEvent[]): boolean =>
  send.name !== "COMPLETE" &&
  messages.some((other) => other.node === send.node && other.at < send.at && textOf(other) === textOf(send));

/** The lane of a database lies between those of two instances, so that no arrow crosses a lane. */
export function withHubBetween(nodes: readonly NodeId[], arrows: readonly Arrow[]): readonly NodeId[] {
  const hub = arrows[0]?.to.node;
  if (hub === undefined || arrows.some(({ from, to }) => from.node !== hub && to.node !== hub)) return nodes;
  return nodes.filter((node) => node !== hub).toSpliced(1, 0, hub);
}
