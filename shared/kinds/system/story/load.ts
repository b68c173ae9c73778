/**
 * Chooses what the story tells of a live lab's load. A request each second would push a fault and its consequences out
 * of sight at once. So the whole load is told only in calm times. After a fault or a request by hand, each side of the
 * network has its first successful write, its first failure, and its first read of an old value.
 */
import type { TimeMs } from "../../../ids.ts";
import { bands, bandsAt } from "../../../trace/faults/bands.ts";
import { operationOf } from "../../../trace/clients/clients.ts";
import { listOf } from "../../../trace/event-list.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isReply, isRequest } from "../../../trace/clients/requests.ts";
import { detailOf } from "../../../events/typed.ts";
import { leadersAt } from "../trace/roles.ts";
import { isOfLoad, leadersIn } from "../trace/session.ts";

/** It is calm again this long after the last fault has ended, and after the last request by hand. */
const calmAfterMs = 30_000;
const electionMs = 10_000;
const replacingMs = 4_000;

/** The latest moment up to `at` at which a fault began or ended. */
const turnBefore = (eventLog: EventLog, at: TimeMs): TimeMs =>
  bands(eventLog)
    .flatMap(({ from, to }) => [from, to ?? from])
    .reduce((latest, turn) => (turn <= at ? Math.max(latest, turn) : latest), -Infinity);

/** Equal for the nodes that the faults hinder in the same way. */
function sideOf(eventLog: EventLog, { node, at }: RecordedEvent): string {
  const hindrances = bandsAt(eventLog, at).flatMap((band) =>
    (band.kind === "partition" ? band.cut : band.kind === "link" ? [band.link] : [])
      .filter((link) => link.startsWith(`${node}>`))
      .map((link) => link.slice(node.length)),
  );
  return hindrances.sort().join();
}

/** Tells whether a request or a reply is told with all others of its time. It reads the events in their order. */
export function calmReader(eventLog: EventLog): (event: RecordedEvent) => boolean {
  let byHand = -Infinity;
  return (event) => {
    if (!isRequest(event) && !isReply(event)) return false;
    if (!isOfLoad(event)) {
      byHand = event.at;
      return true;
    }
    const { at } = operationOf(eventLog, event).asked ?? event;
    const latest = Math.max(turnBefore(eventLog, at), byHand <= at ? byHand : -Infinity);
    return at - latest > calmAfterMs && bandsAt(eventLog, at).length === 0;
  };
}

/** Whether the node could reach one that had reported to lead. True in a system without leaders. */
function hasLeader(eventLog: EventLog, { node, at }: RecordedEvent): boolean {
  const cut = bandsAt(eventLog, at).flatMap((band) => (band.kind === "partition" ? band.cut : []));
  return (
    leadersIn(eventLog).length === 0 ||
    leadersAt(eventLog, at).some((leader) => !cut.includes(`${node}>${leader.node}`))
  );
}

/** Tells the outcome of each reply of the load. Null: it is not worth a bar. It reads the events in their order. */
function outcomeReader(eventLog: EventLog): (event: RecordedEvent) => string | null {
  const floors = new Map<string | undefined, number>();
  /** The load writes rising numbers. This is the highest that was acknowledged. */
  let highest = 0;
  return (event) => {
    const { op, request } = event;
    if (isRequest(event)) floors.set(request, highest);
    const asked = isReply(event) ? operationOf(eventLog, event).asked : undefined;
    if (asked === undefined) return null;
    const floor = floors.get(request) ?? 0;
    floors.delete(request);
    const { ok, value, size } = detailOf(event, "reply");
    if (ok !== true) return "failed";
    if (op === "get") {
      const isOld = [value ?? 0].flat().every((read) => Number(read) < floor);
      return isOld && size === undefined ? "old" : null;
    }
    highest = Math.max(highest, Number(detailOf(asked, "request").value) || 0);
    // A write that has waited through an election would cover it. The next one tells the same.
    const isEarly = asked.at - turnBefore(eventLog, asked.at) < electionMs && !hasLeader(eventLog, asked);
    return isEarly ? null : "written";
  };
}

/** Whether a reply says more than the first one with its outcome. `failure`: the failure that is told on their side. */
function replaces(
  eventLog: EventLog,
  reply: RecordedEvent,
  first: RecordedEvent,
  failure: RecordedEvent | undefined,
): boolean {
  if (reply.op === "get") return false;
  const [asked, earlier] = [reply, first].map((each) => operationOf(eventLog, each).asked ?? each);
  // A success shows that the failures are over only if it begins after them.
  if (detailOf(reply, "reply").ok === true)
    return (
      failure !== undefined &&
      earlier!.at < failure.at &&
      failure.at < Math.min(asked!.at, first.at + replacingMs)
    );
  // The failed write of a leader has a message that was held, and a read has none.
  const leads = leadersAt(eventLog, asked!.at).some(({ node }) => node === reply.node);
  return leads && first.op === "get" && reply.at - first.at < replacingMs;
}

/** Returns the replies of the load that are the first with their outcome, on their side and since the latest fault. */
export function firstOutcomes(eventLog: EventLog): () => readonly RecordedEvent[] {
  const [outcomeOf, firsts] = [outcomeReader(eventLog), new Map<string, RecordedEvent>()];
  const replaced = new Set<number>();
  const list = listOf(eventLog, (event) => {
    const outcome = isOfLoad(event) ? outcomeOf(event) : null;
    if (outcome === null) return false;
    const asked = operationOf(eventLog, event).asked!;
    // A fault that begins during a request is the cause of its failure.
    const moment = outcome === "failed" && bandsAt(eventLog, asked.at).length === 0 ? event : asked;
    const side = `${turnBefore(eventLog, moment.at)} ${sideOf(eventLog, moment)}`;
    const [name, failure] = [`${side} ${outcome}`, firsts.get(`${side} failed`)];
    const first = firsts.get(name);
    const isBetter = first !== undefined && replaces(eventLog, event, first, failure);
    if (isBetter) replaced.add(first.id);
    if (first === undefined || isBetter) firsts.set(name, event);
    return firsts.get(name)!.id === event.id;
  });
  return () => list().filter(({ id }) => !replaced.has(id));
}
