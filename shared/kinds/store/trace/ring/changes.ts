/**
 * The joins and leaves of a session, each from its first event to its last.
 *
 * A node joins when it is added, or starts again after it has left. It leaves when it is stopped or removed. The start
 * of a cluster is not a join, because no key had an owner before. Nor is the refill of a lost disk, which moves no arc.
 * A second attempt after a change that was aborted is a change of its own.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { memoise } from "../../../../memoise.ts";
import type { Mutable } from "../../../../mutable.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { listOf } from "../../../../trace/event-list.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { isDown } from "../../../../trace/faults/processes.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import { detailOf, isLab, isLocal } from "../../../../events/typed.ts";
import { isAborted, type MemberChange } from "../../ring/change.ts";
import { type ModelMove, refillAfter, ringNodes } from "../owners.ts";

export interface RecordedChange extends MemberChange {
  readonly beganAt: TimeMs;
  /** From then on, the arcs belong to their new owners. */
  readonly switchedAt: TimeMs | null;
  /** When it was complete, failed or was given up. A cleanup comes later. */
  readonly endedAt: TimeMs | null;
  /** The time of its newest event, which may be a cleanup. */
  readonly lastAt: TimeMs;
  /** Of a leave that has failed: the node's "stop". */
  readonly failure?: RecordedEvent;
}

/** The moves that a node is carrying out. */
export const openMoves = ({ moves, nodes }: SessionModel): ModelMove[] =>
  [...moves.values()].filter(({ phase, node, isOfEarlierLife }) => {
    const status = nodes.get(node)?.status ?? "removed";
    if (isOfEarlierLife) return false;
    return phase !== "done" && phase !== "given up" && status !== "paused" && !isDown(status);
  });

const hasFailed = (event: RecordedEvent): boolean => detailOf(event, "stop").failure !== undefined;

const isOfChange = (event: RecordedEvent) =>
  isLocal(event, "move", "cleaned-up") || isLab(event, "node-added", "node-removed") || hasFailed(event);

const eventsIn = memoise((eventLog: EventLog) =>
  listOf(eventLog, (event) => isOfChange(event) || isLocal(event, "start", "stop")),
);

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

type OpenChange = Mutable<RecordedChange>;

/** As far as they have come at the model's moment, in the order in which they began. */
export function changesUntil(eventLog: EventLog, model: SessionModel): RecordedChange[] {
  const founders = model.replication?.founders ?? detailOf(eventLog.lab[0], "cluster").nodes ?? [];
  const changes: OpenChange[] = [];
  const latestOf = (node: NodeId) => changes.findLast((change) => change.node === node);
  for (const event of eventsIn(eventLog)()) {
    const { at, name } = event;
    if (at > model.at) break;
    const cleaned = name === "cleaned-up" ? cleanedAfter(changes, at) : undefined;
    if (cleaned !== undefined) cleaned.lastAt = at;
    if (name === "start" || name === "stop") endLeave(latestOf(event.node), event);
    const named = namedBy(event);
    if (named === null) continue;
    let change = latestOf(named.node);
    const isGivenUp = detailOf(event, "move").phase === "given up";
    if (change?.kind !== named.kind || (isAborted(change) && !isGivenUp)) {
      const isMember = change === undefined ? founders.includes(named.node) : keepsPlace(change);
      if (named.kind === "join" && (isMember || isGivenUp)) continue;
      if (change?.kind === "join" && change.switchedAt === null) abort(change, "given up", at);
      changes.push((change = { ...named, beganAt: at, switchedAt: null, endedAt: null, lastAt: at }));
    }
    // A node that has lost its disk believes that it is new, until it hears that it still has its place.
    if (change.kind === "leave" || change.endedAt === null) advance(change, event);
  }
  return changes
    .map((change): RecordedChange =>
      change === latestOf(change.node) && isWaiting(change, model) ? { ...change, setback: "waits" } : change,
    )
    // A node that is removed in the middle of its join has no arcs to give away.
    .filter(({ kind, node }, index) => {
      const before = changes.findLast((each, at) => at < index && each.node === node);
      return kind === "join" || before?.kind !== "join" || before.switchedAt !== null;
    });
}

const keepsPlace = ({ kind, switchedAt }: RecordedChange): boolean => kind === "leave" && switchedAt === null;

function advance(change: OpenChange, event: RecordedEvent): void {
  const { at, name } = event;
  const { phase, isOnRing } = detailOf(event, "move");
  const hasSwitched = isOnRing === (change.kind === "join");
  if (hasSwitched || name === "node-removed") change.switchedAt ??= at;
  if (phase === "done") change.endedAt ??= at;
  change.lastAt = at;
  if (change.kind === "join" && phase === "given up" && isOnRing === false) {
    // The node may have entered without anybody hearing of it.
    change.switchedAt = null;
    abort(change, "given up", at);
  }
}

/** A leave does not outlast the process that carries it out. `event` is a start or a stop of the node that leaves. */
function endLeave(change: OpenChange | undefined, event: RecordedEvent): void {
  if (change?.kind !== "leave" || change.endedAt !== null) return;
  if (hasFailed(event)) {
    change.failure = event;
    abort(change, "failed", event.at);
  } else if (change.switchedAt !== null) change.endedAt = event.at;
  else if (event.name === "start") abort(change, "given up", event.at);
}

function abort(change: OpenChange, setback: "failed" | "given up", at: TimeMs): void {
  if (change.endedAt !== null) return;
  change.setback = setback;
  change.endedAt = change.lastAt = at;
}

function isWaiting({ kind, node, endedAt }: RecordedChange, { nodes, moves }: SessionModel): boolean {
  const status = nodes.get(node)?.status ?? "removed";
  if (endedAt !== null || status === "removed" || (status !== "paused" && !isDown(status))) return false;
  // The report of its end may lie in a gap of the recording.
  const own = moves.get(`${node} ${node}`);
  return own === undefined || (own.kind === kind && own.phase !== "done");
}

/** The change to which an event belongs: an addition, a removal, a move, a handover, a cleanup or a failed stop. */
export function changeBehind(
  eventLog: EventLog,
  model: SessionModel,
  event: RecordedEvent,
): RecordedChange | undefined {
  if (!isOfChange(event) && !isLocal(event, "handover")) return undefined;
  const begun = changesUntil(eventLog, model).filter(({ beganAt }) => beganAt <= event.at);
  if (event.name === "cleaned-up") return cleanedAfter(begun, event.at);
  if (hasFailed(event)) return begun.findLast(({ failure }) => failure?.id === event.id);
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

/** The other nodes on the ring when the change switched or was aborted. Until then, those that are on it now. */
export function othersOf(eventLog: EventLog, model: SessionModel, change: RecordedChange): NodeId[] {
  const nodes = new Set(ringNodes(model));
  const since = change.switchedAt ?? change.endedAt ?? Infinity;
  const later = switched(changesUntil(eventLog, model)).filter(({ switchedAt }) => switchedAt! > since);
  for (const { kind, node } of later.toReversed()) {
    if (kind === "leave") nodes.add(node);
    else nodes.delete(node);
  }
  nodes.delete(change.node);
  return [...nodes];
}
