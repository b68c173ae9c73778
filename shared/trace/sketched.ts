/**
 * The words of a session that was made from a sketch (../pictures/sketch/events.ts). Its lanes and messages have written names,
 * and its times mean nothing, so no sentence tells a duration.
 */
import type { NodeId } from "../ids.ts";
import { labLane, type RecordedEvent } from "./event.ts";
import type { History } from "./history.ts";
import { hostOf } from "./imported.ts";
import { detailOf, fieldOf } from "./typed.ts";

/** The first event of such a session names its lanes. */
export const opensSketch = (event?: RecordedEvent): boolean =>
  event?.node === labLane && event.name === "sketch";

export const isSketched = ({ lab }: History): boolean => opensSketch(lab[0]);

/** The nodes in the order of the sketch. Empty for any other session. */
export const sketchedLanes = (history: History): readonly NodeId[] =>
  isSketched(history) ? ((detailOf(history.lab[0], "sketch").nodes ?? []) as readonly NodeId[]) : [];

/** The name that a sketch or an imported file has for a lane, or else the id of its node. */
export function laneName(history: History, node: string): string {
  if (isSketched(history))
    return detailOf(history.lab[0], "sketch").names?.[sketchedLanes(history).indexOf(node as NodeId)] ?? node;
  const [first] = history.lane(node as NodeId);
  return (first && hostOf(first)) || node;
}

/** The name that was written for an event or its message, which may be empty. Null in any other session. */
export const writtenName = (history: History, event: RecordedEvent): string | null =>
  isSketched(history) ? (fieldOf(event, "text") ?? null) : null;

export function sketchSentence(event: RecordedEvent, history: History): string {
  const { type, name, message } = event;
  const [own, other] = [
    laneName(history, fieldOf(event, "node") ?? event.node),
    laneName(history, event.peer ?? ""),
  ];
  const written = writtenName(history, event);
  const what = written ? `“${written}”` : "a message";
  if (opensSketch(event)) return "This run is a sketch: its events have an order, but no real times.";
  if (type === "receive") return `${own} received ${what} from ${other}.`;
  if (type === "lost") return `${own} sent ${what} to ${other}, but it was lost.`;
  if (type === "send") {
    const hasArrived = message !== undefined && history.receives(message).length > 0;
    return `${own} sent ${what} to ${other}${hasArrived ? "" : ", where it does not arrive"}.`;
  }
  if (name === "broadcast") return `${own} broadcast ${what}.`;
  if (name === "crash" || name === "start") return `${own} ${name === "crash" ? "crashed" : "restarted"}.`;
  return `${own}: ${written || "an event"}`;
}
