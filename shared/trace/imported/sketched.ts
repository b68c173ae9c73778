/**
 * The words of a session that was made from a sketch (../../pictures/sketch/events.ts). Its lanes and messages have written names,
 * and its times mean nothing, so no sentence tells a duration.
 */
import type { NodeId } from "../../ids.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../event-log.ts";
import { hostOf } from "./imported.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";

/** The first event of such a session names its lanes. */
export const opensSketch = (event?: RecordedEvent): boolean =>
  event?.node === labLane && event.name === "sketch";

export const isSketched = ({ lab }: EventLog): boolean => opensSketch(lab[0]);

/** The nodes in the order of the sketch. Empty for any other session. */
export const sketchedLanes = (eventLog: EventLog): readonly NodeId[] =>
  isSketched(eventLog) ? ((detailOf(eventLog.lab[0], "sketch").nodes ?? []) as readonly NodeId[]) : [];

/** The name that a sketch or an imported file has for a lane, or else the id of its node. */
export function laneName(eventLog: EventLog, node: string): string {
  if (isSketched(eventLog))
    return (
      detailOf(eventLog.lab[0], "sketch").names?.[sketchedLanes(eventLog).indexOf(node as NodeId)] ?? node
    );
  const [first] = eventLog.lane(node as NodeId);
  return (first && hostOf(first)) || node;
}

/** The lines of a lane's name, if the sketch breaks any such name. */
export const laneLines = (eventLog: EventLog, node: NodeId): readonly string[] | undefined =>
  detailOf(eventLog.lab[0], "sketch").brokenNames?.[sketchedLanes(eventLog).indexOf(node)]?.split("\n");

/** The lines of the name of an event or its message, if it was written with line breaks. */
export const writtenLines = (event: RecordedEvent): readonly string[] | undefined =>
  fieldOf(event, "textLines");

/** The name that was written for an event or its message, which may be empty. Null in any other session. */
export const writtenName = (eventLog: EventLog, event: RecordedEvent): string | null =>
  isSketched(eventLog) ? (fieldOf(event, "text") ?? null) : null;

/** The name that was written for a send or receive itself, like p1. */
export const endName = (eventLog: EventLog, event: RecordedEvent): string | null =>
  isSketched(eventLog) ? (fieldOf(event, "eventName") ?? null) : null;

export function sketchSentence(event: RecordedEvent, eventLog: EventLog): string {
  const name = endName(eventLog, event);
  return (name === null ? "" : `${name}: `) + describeEvent(event, eventLog);
}

function describeEvent(event: RecordedEvent, eventLog: EventLog): string {
  const { type, name, message } = event;
  const [own, other] = [
    laneName(eventLog, fieldOf(event, "node") ?? event.node),
    laneName(eventLog, event.peer ?? ""),
  ];
  const written = writtenName(eventLog, event);
  const what = written ? `“${written}”` : "a message";
  if (opensSketch(event)) return "This run is a sketch: its events have an order, but no real times.";
  if (type === "receive") return `${own} received ${what} from ${other}.`;
  if (type === "lost") return `${own} sent ${what} to ${other}, but it was lost.`;
  if (type === "send") {
    const hasArrived = message !== undefined && eventLog.receives(message).length > 0;
    return `${own} sent ${what} to ${other}${hasArrived ? "" : ", where it does not arrive"}.`;
  }
  if (name === "broadcast") return `${own} broadcast ${what}.`;
  if (name === "crash" || name === "start") return `${own} ${name === "crash" ? "crashed" : "restarted"}.`;
  return `${own}: ${written || "an event"}`;
}
