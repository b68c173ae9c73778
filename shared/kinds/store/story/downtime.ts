/**
 * The story of a kill or a restart: its time, the key that it follows, and a few marks for what the peers believed. The
 * outline's row does not have these, because the catch-up may come long after it.
 */
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";
import type { NodeId } from "../../../ids.ts";
import type { Down } from "../../../pictures/story/down-faults.ts";
import { latestRequest, subjectOfEvent } from "../../../trace/clients/latest-request.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { bands } from "../../../trace/faults/bands.ts";
import { restartOf } from "../../../trace/faults/restarts.ts";
import { holderOf } from "../../../trace/keys/holdings.ts";
import { actOf } from "../../../trace/outline/acts.ts";
import type { OutlineRow } from "../../../trace/outline/types.ts";
import { noSubject, type Subject } from "../../../trace/search/subject.ts";
import { detectionOf, rejoinOf } from "../trace/recovery/membership.ts";
import { gossipCauses } from "./gossip.ts";
import { recoveredKeyOf } from "./recovered-key.ts";

/** Where the peers disagree, so many of those that hold a belief get a mark. That includes those who passed it on. */
const disagreeingMax = 3;

/** The number of marks that say the same as these changes, once each is drawn with the gossip that caused it. */
function countMarks(eventLog: EventLog, changes: readonly RecordedEvent[]): number {
  const { status } = detailOf(changes[0], "member");
  const relayed = gossipCauses(eventLog, changes).filter(
    (each) => detailOf(each, "member").status === status,
  );
  return new Set([...changes, ...relayed]).size;
}

/** The first peer's event stands for all, if each of the `peers` is among the `agreeing`. */
function marksOf(
  eventLog: EventLog,
  events: readonly RecordedEvent[],
  peers: readonly { readonly node: NodeId }[],
  agreeing = events,
): RecordedEvent[] {
  const isAgreed = peers.every((peer) => agreeing.some(({ node }) => node === peer.node));
  const marked = events.toSorted(timeOrder).slice(0, isAgreed ? 1 : disagreeingMax);
  while (marked.length > 1 && countMarks(eventLog, marked) > disagreeingMax) marked.pop();
  return marked;
}

/** The events for "suspected", "declared dead" and "alive again". `downtime`: see `Subject`. */
export function downtimeBeliefs(eventLog: EventLog, downtime: number): RecordedEvent[] {
  const end = eventLog.event(downtime);
  const detection = end && detectionOf(eventLog, holderOf(end), end, Infinity);
  if (!detection) return [];
  const { peers, suspicions, deaths, back } = detection;
  const restart = back && restartOf(eventLog, back);
  const rejoined = restart?.start ? (rejoinOf(eventLog, restart)?.peers ?? []) : [];
  const doubters = rejoined.filter(({ status }) => status !== "alive");
  return [
    ...marksOf(eventLog, suspicions, peers, [...suspicions, ...deaths]),
    ...marksOf(eventLog, deaths, peers),
    ...marksOf(
      eventLog,
      doubters.flatMap(({ seen }) => seen ?? []),
      doubters,
    ),
  ];
}

/** Any row but that of a kill, a crash, a power cut or a restart stays as it is. */
export function downtimeRow(eventLog: EventLog, row: OutlineRow, followed?: Subject): OutlineRow {
  const event = row.kind === "fault" ? eventLog.event(row.events.at(-1)!) : undefined;
  const act = event && actOf(event);
  const restart = event && restartOf(eventLog, event);
  const down = bands(eventLog).find(
    (band): band is Down =>
      band.kind === "down" &&
      (restart
        ? band.event === restart.ended?.event
        : act?.begins === `down ${band.node}` && act.isUntimed !== true && row.at <= (band.to ?? Infinity)),
  );
  if (down === undefined) return row;
  const beliefs = downtimeBeliefs(eventLog, down.event);
  const subjectOf = ({ key, isStrong }: Pick<Subject, "key" | "isStrong">, to: number): Subject => ({
    key,
    isStrong,
    request: null,
    span: { from: Math.min(down.from, row.at), to },
    downtime: down.event,
  });
  const rowEnd = row.subject.span!.to;
  if (!restart?.start) {
    const to = Math.max(rowEnd, ...beliefs.flatMap(({ at }) => (at < (down.to ?? Infinity) ? at : [])));
    const request = latestRequest(eventLog, to);
    const latest = request === undefined ? noSubject : subjectOfEvent(eventLog, request);
    return { ...row, subject: subjectOf(followed?.key == null ? latest : followed, to) };
  }
  const { start, recovered = start } = restart;
  const chosen = recoveredKeyOf(eventLog, restart);
  const to = Math.max(chosen?.end?.at ?? rowEnd, row.at, recovered.at, ...beliefs.map(({ at }) => at));
  return { ...row, subject: subjectOf(chosen ?? noSubject, to), events: [start.id, ...row.events] };
}
