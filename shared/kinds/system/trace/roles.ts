/** The roles of real servers over time. Each is a sample of what its node believes, so two nodes may lead at once. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { bands, bandsAt, stopsLink } from "../../../trace/faults/bands.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { lastingList } from "../../../trace/outside.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { leadersIn, partNameIn } from "./session.ts";

export interface RoleSpan {
  readonly node: NodeId;
  readonly role: string;
  /** The name of the node's included system. Only leaders of the same one are rivals. */
  readonly part: string;
  readonly isLeader: boolean;
  /** The sample with which it begins. */
  readonly event: RecordedEvent;
  readonly from: TimeMs;
  /** Null while it lasts. */
  readonly to: TimeMs | null;
  /** The sample of a node that took the lead later, while this one still led. */
  readonly rival: RecordedEvent | null;
}

/** Nodes are sampled one after the other, so a shorter overlap without a cut between them may be a clean change. */
const overlapMs = 300;

export const samplesIn = lastingList((event) => isLocal(event, "role"));

/** Null: the node did not answer. */
export const roleOf = (event: RecordedEvent): string | null => detailOf(event, "role").role ?? null;

const isCut = (eventLog: EventLog, link: string, at: TimeMs): boolean =>
  bandsAt(eventLog, at).some((band) => stopsLink(band, link, at));

/** In the order in which they began. A node that is down or does not answer has none. */
export function roleSpans(eventLog: EventLog): RoleSpan[] {
  const downs = bands(eventLog).filter((band) => band.kind === "down");
  const spans = [...Map.groupBy(samplesIn(eventLog), ({ node }) => node)]
    .flatMap(([node, samples]) => {
      const [leaders, part] = [leadersIn(eventLog, node), partNameIn(eventLog, node)];
      return samples.flatMap((event, index) => {
        const role = roleOf(event);
        const down = downs.find((band) => band.node === node && band.from >= event.at);
        const end = Math.min(samples[index + 1]?.at ?? Infinity, down?.from ?? Infinity);
        const to = end === Infinity ? null : end;
        return role === null
          ? []
          : { node, role, part, isLeader: leaders.includes(role), event, from: event.at, to };
      });
    })
    .sort((a, b) => a.from - b.from);
  const leading = spans.filter(({ isLeader }) => isLeader);
  return spans.map((span) => {
    const overlaps = ({ node, part, from }: (typeof spans)[number]) =>
      span.part === part &&
      span.from < from &&
      from < (span.to ?? Infinity) &&
      (from + overlapMs <= (span.to ?? eventLog.last) || isCut(eventLog, `${node}>${span.node}`, from));
    const rival = span.isLeader && leading.find(overlaps);
    return { ...span, rival: rival ? rival.event : null };
  });
}

/** The nodes that believed at a moment that they lead. */
export const leadersAt = (eventLog: EventLog, at: TimeMs): RoleSpan[] =>
  roleSpans(eventLog).filter(({ isLeader, from, to }) => isLeader && from <= at && at < (to ?? Infinity));

export const otherLeaders = (
  eventLog: EventLog,
  { node, at }: Pick<RecordedEvent, "node" | "at">,
): RoleSpan[] =>
  leadersAt(eventLog, at).filter((span) => span.node !== node && span.part === partNameIn(eventLog, node));
