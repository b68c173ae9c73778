/** The labels that say why in a proof about real servers. They say only what the recorded bytes prove. */
import type { NodeId } from "../../../ids.ts";
import { operationOf } from "../../../trace/clients.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { detailOf } from "../../../trace/typed.ts";
import type { Between } from "../trace/between.ts";
import type { Write } from "../trace/missed.ts";

type Cause = readonly [at: RecordedEvent | undefined, text: string];

/** By the events at which they stand. `writes`: the words for what the read has missed. */
export function causesOf(
  eventLog: EventLog,
  between: Between,
  write: Write,
  read: RecordedEvent,
  writes: string,
): ReadonlyMap<RecordedEvent | undefined, string> {
  const { isOutOfReach, reader, successor } = between;
  const ofWrite = earlyAcknowledgement(eventLog, between, write);
  if (successor !== undefined) {
    const { event, from, role } = successor;
    const isEarlier = ofWrite.length > 0 && from < write.asked.at;
    return new Map([
      ...ofWrite,
      [event, isEarlier ? `takes over as ${role}` : `becomes ${role} without ${writes}`],
    ]);
  }
  const alone = hearsNothing(eventLog, reader, read) ? `${reader} answers alone` : null;
  if (isOutOfReach)
    return new Map([
      [
        read,
        `${alone === null ? `${reader} could not have known` : `${alone}: it cannot know`} of ${writes}`,
      ],
    ]);
  return new Map(ofWrite.length === 0 || alone === null ? ofWrite : [...ofWrite, [read, alone]]);
}

function earlyAcknowledgement(eventLog: EventLog, { lacking, reader }: Between, { reply }: Write): Cause[] {
  const { ok, value } = detailOf(reply, "reply");
  // A refused cas answers "false".
  if (ok !== true || value === false) return [];
  if (lacking.length > 0 && lacking.length === eventLog.lanes.length - 1)
    return [[reply, "acknowledged, but no other node has it"]];
  return lacking.includes(reader) ? [[reply, `acknowledged before ${reader} has it`]] : [];
}

/** Whether no bytes were delivered to the node during the operation of this reply. */
function hearsNothing(eventLog: EventLog, node: NodeId, reply: RecordedEvent): boolean {
  const { asked = reply } = operationOf(eventLog, reply);
  const during = eventLog.lane(node).slice(...eventLog.span(node, asked.at, reply.at));
  return during.every(({ type }) => type !== "receive");
}
