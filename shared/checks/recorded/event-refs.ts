/** References from a history to the events of its session. */
import type { NodeId } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import type { EventRef } from "../types.ts";

/** Only the three fields that name an event. */
export const refOf = ({ node, life, seq }: EventRef): EventRef => ({ node, life, seq });

/** A key for a Map, which is the same for an event and for its reference. */
export const refKey = ({ node, life, seq }: EventRef): string => `${node} ${life} ${seq}`;

export const eventAt = (eventLog: EventLog, { node, life, seq }: EventRef): RecordedEvent | undefined =>
  eventLog.lane(node as NodeId).find((event) => event.life === life && event.seq === seq);
