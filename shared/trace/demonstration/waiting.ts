/** The messages that waited to be chosen at a moment of a recording. */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import type { LabEventDetails } from "../../events/names.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import { listOf } from "../event-list.ts";
import type { EventLog } from "../event-log.ts";
import { linkOf } from "../faults/network.ts";
import { modelAt } from "../state/model.ts";

type Recorded = LabEventDetails["waiting"];
type Link = Pick<Recorded, "from" | "to">;

/** Why a waiting message cannot be delivered. */
export interface Obstacle {
  /** The `reason` of its event "lost", if it is delivered all the same. */
  readonly reason: string;
  readonly sentence: string;
}

export function obstacleOf({ from, to }: Link, isReceiverUp: boolean, isCut: boolean): Obstacle | null {
  if (!isReceiverUp)
    return { reason: "unreachable", sentence: `${to} is down: restart it, or drop the message.` };
  if (!isCut) return null;
  return {
    reason: "blocked",
    sentence: `The link from ${from} to ${to} is blocked: heal it, or drop the message.`,
  };
}

const isChange = (event: RecordedEvent): boolean =>
  event.node === labLane && isLab(event, "waiting", "waiting-ended");
const changesIn = oncePer((eventLog: EventLog) => listOf(eventLog, isChange));

/** In the order in which they came. Null means the end of the event log. Recordings of 0.8.0 have none. */
export function waitingAt(
  eventLog: EventLog,
  at: TimeMs | null,
): (Recorded & { readonly obstacle: string | null })[] {
  const waiting = new Map<number | undefined, Recorded>();
  for (const event of changesIn(eventLog)()) {
    if (event.at > (at ?? Infinity)) break;
    const { id } = detailOf(event, "waiting", "waiting-ended");
    if (event.name === "waiting") waiting.set(id, event.detail as Recorded);
    else waiting.delete(id);
  }
  if (waiting.size === 0) return [];
  const { nodes, links, partition } = modelAt(eventLog, at);
  return Array.from(waiting.values(), (message) => {
    const status = nodes.get(message.to as NodeId)?.status;
    const link = linkOf(message);
    const isCut = links.get(link)?.["blocked"] === true || partition?.cut.includes(link) === true;
    const isUp = status === "running" || status === "paused";
    return { ...message, obstacle: obstacleOf(message, isUp, isCut)?.sentence ?? null };
  });
}
