/** The values that the lanes of programs show. A program's state is unknown, so a band says what has reached its node. */
import type { NodeId, RequestId } from "../../../ids.ts";
import type { Chosen } from "../../../pictures/story/chosen.ts";
import { operationOf } from "../../../trace/clients/clients.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { bands } from "../../../trace/faults/bands.ts";
import { valueText } from "../../../trace/words/words.ts";
import { fieldsOf, workloadIn } from "../trace/session.ts";
import { valueLabel } from "../../../pictures/story/labels.ts";
import type { Value } from "../../../pictures/story/types.ts";
import type { Change, Values } from "../../../pictures/story/values.ts";
import { isRequest } from "../../../trace/clients/requests.ts";

const tones = ["value-1", "value-2", "value-3", "value-4", "value-5", "value-6"] as const;

/** The value that a request writes to a register, or reads from it. */
function registerValueOf(eventLog: EventLog, asked: RecordedEvent): string | undefined {
  const { reply = asked } = operationOf(eventLog, asked);
  const value = fieldsOf(asked)["to"] ?? fieldsOf(asked)["value"] ?? fieldsOf(reply)["value"];
  return value === undefined ? undefined : valueText(value);
}

export function programValues(eventLog: EventLog, { way, events }: Chosen): Values {
  const hasRegisters = workloadIn(eventLog) === "lin-kv";
  const ofRequests = new Map(
    (hasRegisters ? events.filter(isRequest) : []).map((asked) => [asked, registerValueOf(eventLog, asked)]),
  );
  // The followed value gets the first colour.
  const ids = [...new Set([way?.value, ...ofRequests.values()])].filter((id) => id != null);
  const valueOf = (id: string): Value => ({
    id,
    text: valueLabel(id),
    tone: tones[ids.indexOf(id) % tones.length]!,
  });
  const held = new Map<RecordedEvent, Value>();
  const carried = new Map<number, Value>();
  const written = new Map<RequestId, Value>();
  if (way?.value != null) {
    const value = valueOf(way.value);
    held.set(way.request, value);
    if (way.request.request !== undefined) written.set(way.request.request, value);
    for (const send of way.sends) {
      carried.set(send.id, value);
      const [arrival] = eventLog.receives(send.message!);
      if (arrival !== undefined) held.set(arrival, value);
    }
  }
  // A program forgets everything when its process ends.
  const ends = bands(eventLog).flatMap((band) =>
    band.kind === "down" ? eventLog.withIds([band.event]).map((end) => ({ ...end, node: band.node })) : [],
  );
  const all = [...held.keys(), ...ends].sort(timeOrder).map((event): Change => {
    const value = held.get(event);
    return { event, values: value === undefined ? [] : [value] };
  });
  return {
    changes: Map.groupBy(all, ({ event }): NodeId => event.node),
    written,
    carried: ({ id }) => carried.get(id) ?? null,
    at(event) {
      const id = ofRequests.get(event);
      return held.get(event) ?? (id === undefined ? null : valueOf(id));
    },
  };
}
