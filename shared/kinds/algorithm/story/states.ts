/** The fields of an algorithm's node that a slide can show: those of its state and of its disk. */
import type { NodeId } from "../../../ids.ts";
import { type NodeState, none, type StateField, tupleText } from "../../../pictures/story/states.ts";
import type { Detail, Json } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isLocal } from "../../../events/typed.ts";
import { snapshotAfter } from "../trace/states.ts";

/** The line of a card has only one value, so the outermost list needs no brackets. */
const textOf = (value: Json): string =>
  Array.isArray(value) ? value.map(tupleText).join(", ") || none : tupleText(value);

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
