/**
 * The joins and leaves of a session, each from its first event to its last.
 *
 * A node joins when it is added, or starts again after it has left. It leaves when it is stopped or removed. The start
 * of a cluster is not a join, because no key had an owner before. Nor is the refill of a lost disk, which moves no arc.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { memoise } from "../../../../memoise.ts";
import type { Mutable } from "../../../../mutable.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { listOf } from "../../../../trace/event-list.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import { detailOf, isLab, isLocal } from "../../../../events/typed.ts";
import type { MemberChange } from "../../ring/change.ts";
import { refillAfter, ringNodes } from "../owners.ts";

export interface RecordedChange extends MemberChange {
  readonly beganAt: TimeMs;
  /** From then on, the arcs belong to their new owners. */
  readonly switchedAt: TimeMs | null;
  /** When the node that carries it out reported its end. A cleanup comes later. */
  readonly endedAt: TimeMs | null;
  /** The time of its newest event, which may be a cleanup. */
  readonly lastAt: TimeMs;
}

const isOfChange = (event: RecordedEvent) =>
  isLocal(event, "move", "cleaned-up") || isLab(event, "node-added", "node-removed");

const eventsIn = memoise((eventLog: EventLog) => listOf(eventLog, isOfChange));

/** The join or leave that an event names. */
function namedBy(event: RecordedEvent): MemberChange | null {
  const { node } = detailOf(event, "node-added", "node-removed");
  if (node !== undefined)
    return { kind: event.name === "node-added" ? "join" : "leave", node: node as NodeId };
  const { kind, about } = detailOf(event, "move");
  return kind === "join" || kind === "leave" ? { kind, node: about as NodeId } : null;
}

/** Of these changes, those that have switched, in the order in which they did. */
const switched = <Change extends RecordedChange>(changes: readonly Change[]): Change[] =>
  changes.filter(({ switchedAt }) => switchedAt !== null).sort((a, b) => a.switchedAt! - b.switchedAt!);

/** A cleanup waits until no node joins, so it follows the join that switched last. */
const cleanedAfter = <Change extends RecordedChange>(changes: readonly Change[], at: TimeMs) =>
  switched(changes).findLast(({ kind, switchedAt }) => kind === "join" && switchedAt! <= at);

/** As far as they have come at the model's moment, in the order in which they began. */
export function changesUntil(eventLog: EventLog, model: SessionModel): RecordedChange[] {
  const founders = model.replication?.founders ?? detailOf(eventLog.lab[0], "cluster").nodes ?? [];
  const changes: Mutable<RecordedChange>[] = [];
  for (const event of eventsIn(eventLog)()) {
    const { at, name } = event;
    if (at > model.at) break;
    const cleaned = name === "cleaned-up" ? cleanedAfter(changes, at) : undefined;
    if (cleaned !== undefined) cleaned.lastAt = at;
    const named = namedBy(event);
    if (named === null) continue;
    let change = changes.findLast(({ node }) => node === named.node);
    if (change?.kind !== named.kind) {
      const isMember = change === undefined ? founders.includes(named.node) : change.switchedAt === null;
      if (named.kind === "join" && isMember) continue;
      changes.push((change = { ...named, beganAt: at, switchedAt: null, endedAt: null, lastAt: at }));
    }
    // A node that has lost its disk believes that it is new, until it hears that it still has its place.
    if (change.kind === "join" && change.endedAt !== null) continue;
    const { phase, isOnRing } = detailOf(event, "move");
    // Old recordings have only the phase.
    const hasSwitched =
      isOnRing === undefined
        ? phase === "switching" || phase === "done"
        : isOnRing === (change.kind === "join");
    if (hasSwitched || name === "node-removed") change.switchedAt ??= at;
    if (phase === "done") change.endedAt ??= at;
    change.lastAt = at;
  }
  // A node that is removed in the middle of its join has no arcs to give away.
  return changes.filter(
    ({ node }, index) =>
      changes.findLast((each, at) => at < index && each.node === node)?.switchedAt !== null,
  );
}

/** The change to which an event belongs: an addition, a removal, a move, a handover or a cleanup. */
export function changeBehind(
  eventLog: EventLog,
  model: SessionModel,
  event: RecordedEvent,
): RecordedChange | undefined {
  if (!isOfChange(event) && !isLocal(event, "handover")) return undefined;
  const begun = changesUntil(eventLog, model).filter(({ beganAt }) => beganAt <= event.at);
  if (event.name === "cleaned-up") return cleanedAfter(begun, event.at);
  if (event.name !== "handover") {
    const named = namedBy(event);
    return begun.findLast(({ kind, node }) => kind === named?.kind && node === named.node);
  }
  const isOwn = (each: RecordedEvent) =>
    each.node === event.node && detailOf(each, "move").about === event.node && timeOrder(each, event) < 0;
  if (refillAfter(detailOf(eventsIn(eventLog)().findLast(isOwn), "move")) === "under way") return undefined;
  const possible = begun.filter(({ kind, node }) => (kind === "join") === (node === event.node));
  const open = possible.filter(({ endedAt }) => (endedAt ?? Infinity) >= event.at);
  const parties = [event.node, detailOf(event, "handover").from];
  return open.findLast(({ node }) => parties.includes(node)) ?? open.at(-1) ?? possible.at(-1);
}

/** The other nodes on the ring when the change switched. Until then, those that are on it now. */
export function othersOf(eventLog: EventLog, model: SessionModel, change: RecordedChange): NodeId[] {
  const nodes = new Set(ringNodes(model));
  const since = change.switchedAt ?? Infinity;
  const later = switched(changesUntil(eventLog, model)).filter(({ switchedAt }) => switchedAt! > since);
  for (const { kind, node } of later.toReversed()) {
    if (kind === "leave") nodes.add(node);
    else nodes.delete(node);
  }
  nodes.delete(change.node);
  return [...nodes];
}
