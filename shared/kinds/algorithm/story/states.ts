/** The fields of an algorithm's node that a slide can show: those of its state and of its disk. */
import type { NodeId } from "../../../ids.ts";
import { type NodeState, none, type StateField } from "../../../pictures/story/states.ts";
import { isRecord } from "../../../trace/detail.ts";
import type { Detail, Json } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isLocal } from "../../../trace/typed.ts";
import { snapshotAfter } from "../trace/states.ts";

/** A record is written like a tuple in a paper: (1, milk). */
function textOf(value: Json): string {
  if (Array.isArray(value)) return value.map(textOf).join(", ") || none;
  if (isRecord(value)) return `(${Object.values(value).map(textOf).join(", ")})`;
  if (value === null || value === "") return none;
  return typeof value === "string" ? value : JSON.stringify(value);
}

const fieldsIn = (record: Detail, isDurable: boolean): [string, StateField][] =>
  Object.entries(record).map(([name, value]) => [name, { value: textOf(value), isDurable }]);

export const algorithmStates = (eventLog: EventLog, node: NodeId): NodeState[] =>
  eventLog
    .lane(node)
    .filter((event) => isLocal(event, "state"))
    .map((event) => {
      const { state, disk } = snapshotAfter(eventLog, event)!;
      return { event, fields: new Map([...fieldsIn(disk, true), ...fieldsIn(state, false)]) };
    });
