/**
 * How far the newest news about a member has spread: that it is alive, suspected, dead or gone, and which nodes heard
 * of it when.
 *
 * Of two claims, the one with the higher incarnation is newer; with equal incarnations, the worse status is. SWIM
 * decides in the same way (Das et al. 2002, section 4.2). A node that believes an older claim has not heard the news
 * yet.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { Belief } from "./fold.ts";
import type { EventLog } from "../event-log.ts";
import type { MemberStatus } from "../../events/names.ts";
import { isRestated } from "./present.ts";
import { eventsOfMember } from "../search/subjects.ts";
import { detailOf } from "../../events/typed.ts";

export interface News {
  readonly about: NodeId;
  readonly status: MemberStatus;
  /** The nodes that have heard it, in this order, without the member itself. */
  readonly heard: readonly { readonly node: NodeId; readonly at: TimeMs }[];
}

const severity: Readonly<Record<MemberStatus, number>> = { alive: 0, suspect: 1, dead: 2, left: 3 };

type Claim = Omit<Belief, "since">;

function claimOf(event: RecordedEvent): Claim {
  const { status = "alive", incarnation = 0 } = detailOf(event, "member");
  return { status, incarnation };
}

const compare = (a: Claim, b: Claim) =>
  a.incarnation - b.incarnation || severity[a.status] - severity[b.status];

/** Returns null while no node has said anything about the member, and when the news spread unrecorded. */
export function newsOf(eventLog: EventLog, about: NodeId, at: TimeMs | null): News | null {
  const changes = eventsOfMember(eventLog, about).filter(
    (event) => event.node !== about && (at === null || event.at <= at),
  );
  let newest: Claim | null = null;
  for (const event of changes) {
    const claim = claimOf(event);
    if (newest === null || compare(claim, newest) > 0) newest = claim;
  }
  if (newest === null) return null;
  // Nobody knows when a node heard what it only restates.
  if (changes.some((event) => isRestated(event) && compare(claimOf(event), newest) === 0)) return null;
  const heard = new Map<NodeId, TimeMs>();
  for (const event of changes)
    if (compare(claimOf(event), newest) === 0 && !heard.has(event.node)) heard.set(event.node, event.at);
  return { about, status: newest.status, heard: [...heard].map(([node, since]) => ({ node, at: since })) };
}
