/** The colours of a story of real servers. Lanes show roles, because nobody knows what a server holds. */
import type { NodeId } from "../../../ids.ts";
import type { Chosen } from "../../../pictures/story/chosen.ts";
import { operationOf } from "../../../trace/clients/clients.ts";
import { detailOf } from "../../../events/typed.ts";
import { valueText } from "../../../trace/words/words.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isRequest } from "../../../trace/clients/requests.ts";
import { roleOf, roleSpans, samplesIn } from "../trace/roles.ts";
import { isOfLoad } from "../trace/session.ts";
import { shortened, valueLabel } from "../../../pictures/story/labels.ts";
import type { ValueTone } from "../../../pictures/story/tones.ts";
import type { Value } from "../../../pictures/story/types.ts";
import type { Change, Values } from "../../../pictures/story/values.ts";
import { lifetimesOf } from "../../../trace/faults/intervals.ts";

/** Blue is a leader, and red one that still leads after another has begun to. */
const tones = ["value-2", "value-1", "value-4", "value-5"] as const;

function roleChanges(
  eventLog: EventLog,
  { until, labelTones, leftOut, isRoomy, turnsAtMarks }: Chosen,
): Map<NodeId, Change[]> {
  const valueOf = (id: string, tone: ValueTone, isRivalled = false): Value => ({
    id,
    // Where there is room, the band says that a role is only what its node believes.
    text: `${isRoomy === true && isRivalled ? "thinks it is " : ""}${shortened(id, 32)}`,
    tone: labelTones?.get(id) ?? tone,
  });
  const changes = roleSpans(eventLog).flatMap(({ node, role, isLeader, event, rival }): Change[] =>
    [
      { event, values: [valueOf(role, isLeader ? "value-3" : "value-old")] },
      // Nothing happens at a node when its rival begins to lead.
      ...(rival === null || turnsAtMarks === true
        ? []
        : [{ event: { ...rival, node }, values: [valueOf(`still ${role}`, "danger", true)] }]),
    ].map((change) => (leftOut?.has(event.id) === true ? { ...change, values: [] } : change)),
  );
  const lifetimes = lifetimesOf(eventLog);
  const ends = [
    ...samplesIn(eventLog).filter((sample) => roleOf(sample) === null),
    ...eventLog.lanes.flatMap((node) => lifetimes.exitsOf(node).map((exit) => ({ ...exit, node }))),
  ];
  const all = [...changes, ...ends.map((event) => ({ event, values: [] }))]
    .filter(({ event }) => event.at <= (until ?? Infinity))
    .sort((a, b) => a.event.at - b.event.at);
  return Map.groupBy(all, ({ event }) => event.node);
}

/** The value that a request writes to a key, or reads from it. */
function registerValueOf(eventLog: EventLog, asked: RecordedEvent): string | undefined {
  const { reply } = operationOf(eventLog, asked);
  // A failure is red, and leaves the few colours to the others.
  if (detailOf(reply, "reply").ok === false && isOfLoad(asked)) return undefined;
  const { value = null } = detailOf(asked.op === "get" ? reply : asked, "request", "reply");
  return asked.key === undefined || value === null || Array.isArray(value) ? undefined : valueText(value);
}

export function systemValues(eventLog: EventLog, chosen: Chosen): Values {
  const ofRequests = new Map(
    chosen.events.filter(isRequest).map((asked) => [asked, registerValueOf(eventLog, asked)]),
  );
  const ids = [...new Set(ofRequests.values())].filter((id) => id !== undefined);
  return {
    changes: roleChanges(eventLog, chosen),
    written: new Map(),
    at(event) {
      const id = ofRequests.get(event);
      if (id === undefined) return null;
      const tone = chosen.labelTones?.get(id) ?? tones[ids.indexOf(id) % tones.length]!;
      return { id, text: valueLabel(id), tone };
    },
  };
}
