/** A session of real servers, as its events tell it (names.ts). No reader needs the system file. */
import { operationOf } from "../../../trace/clients/clients.ts";
import { firstOfLab } from "../../../trace/cluster.ts";
import { isRecord, text, texts } from "../../../events/detail.ts";
import type { NodeId } from "../../../ids.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isHeartbeat, isHeld } from "../../../trace/outside.ts";
import { detailOf, fieldOf, isLocal } from "../../../events/typed.ts";

const infoIn = (eventLog: EventLog) => detailOf(firstOfLab(eventLog), "cluster").system ?? {};

/** The name from its system file. Null for the other kinds. */
export const systemNameIn = (eventLog: EventLog): string | null => text(infoIn(eventLog)["name"]);

const partsIn = (eventLog: EventLog) => [infoIn(eventLog)["parts"]].flat().filter(isRecord);

const partWith = (eventLog: EventLog, node: string) =>
  partsIn(eventLog).find((part) => texts(part["nodes"]).includes(node));

/** The name of the included system that has this node. Empty for a node of the system file itself. */
export const partNameIn = (eventLog: EventLog, node: string): string =>
  text(partWith(eventLog, node)?.["name"]) ?? "";

/** The roles that lead in the part of this node, or without a node in any part. */
export function leadersIn(eventLog: EventLog, node?: string): string[] {
  const own = infoIn(eventLog);
  const parts = node === undefined ? [own, ...partsIn(eventLog)] : [partWith(eventLog, node) ?? own];
  return parts.flatMap((part) => texts(part["leaders"]));
}

/** A request or a reply of a live lab's own load. Its clients are "load at A", "load 2 at A" and so on. */
export const isOfLoad = (event: RecordedEvent): boolean =>
  (event.request !== undefined || event.name === "request-ended") &&
  fieldOf(event, "client")?.startsWith("load ") === true;

/** A line of the log that the system file has chosen. */
export const isNote = (event: RecordedEvent): boolean =>
  isLocal(event, "log") && detailOf(event, "log").note !== undefined;

/** The node that has served the operation of a request or a reply. Their lane is only the client's location. */
export const serverOf = (eventLog: EventLog, event: RecordedEvent): NodeId =>
  (detailOf(operationOf(eventLog, event).reply, "reply").servedBy as NodeId | undefined) ?? event.node;

/** Output that follows within this time is drawn as one step. */
const stepGapMs = 5;

/** Whether the event begins a step. Nobody sees into a server, so a step is only what it sent at once. */
export const beginsSystemStep = (event: RecordedEvent, before: RecordedEvent): boolean =>
  event.type !== "send" ||
  before.type === "local" ||
  isHeartbeat(event) !== isHeartbeat(before) ||
  isHeld(event) !== isHeld(before) ||
  event.at - before.at > stepGapMs;
