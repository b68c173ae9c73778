/**
 * The state of one operation: the nodes that were asked, those that answered or failed, and the fallbacks, with the
 * rules that follow from it.
 *
 * Only owners count towards a quorum. The copy of a fallback is a promise to deliver it, and reads do not ask
 * fallbacks. So under a strict quorum it never counts. A sloppy operation accepts that, and counts the copy instead of
 * the owner's. New owners of a changing ring are asked in addition and never make a quorum smaller.
 */
import { absentKey, type KeyState } from "../../../clock/dotted.ts";
import { none } from "../../../lists.ts";
import type { NodeId, RequestId, TimeMs } from "../../../ids.ts";
import type { About } from "../../../node/types.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { Message } from "./messages.ts";
import type { ClientRequest, Placement, Quorum } from "./types.ts";

interface Fallback {
  /** The owner that could not be reached. */
  readonly owner: NodeId;
  readonly node: NodeId;
  /**
   * False when the coordinator itself keeps the hint because there is no other node. It already has its own copy, so
   * this one does not count as a second.
   */
  readonly isSeparateCopy: boolean;
  status: "asked" | "answered" | "failed";
}

/** The data with which an operation begins. */
export interface OperationStart {
  readonly request: ClientRequest;
  readonly about: About;
  readonly quorum: Quorum;
  readonly placement: Placement;
  readonly isSloppy: boolean;
  /** The node that forwarded the request; null when the client spoke to this node. */
  readonly replyTo: NodeId | null;
  /** When this node got the request. Its time-out counts from then. */
  readonly since: TimeMs;
  /**
   * For a read that this node does for itself, before a write: called instead of sending an answer. `found` is what the
   * owners have, and it is in the store by then. `isEnough` is false when fewer than R of them have answered.
   */
  readonly resumeWrite?: ((fx: ReplicationEffects, found: Pending, isEnough: boolean) => void) | undefined;
  /** For such a read: the other owners get no read repair. */
  readonly skipsRepair?: boolean | undefined;
}

/** An operation that this node coordinates, until each node that was asked has answered, failed, or has a fallback. */
export interface Pending extends OperationStart {
  /** Replaced when the ring changes before the answer has left. */
  placement: Placement;
  /** The number of answers that are needed: R or W. */
  readonly needed: number;
  /** For blocking read repair: the number of owners that must hold the answer before it leaves. */
  readonly holdersNeeded?: number;
  deadline: TimeMs;
  /** Owners that have answered. */
  successful: NodeId[];
  /** Owners and pending owners that cannot be reached. */
  failed: NodeId[];
  fallbacks: readonly Fallback[];
  /** Nodes that have acknowledged a write without being owners: new owners of a changing ring, and former ones. */
  nonOwnerAcks: readonly NodeId[];
  /** True when the client has got its answer. */
  replied: boolean;
  /** For a write, the stored state. For a read, all answers merged. */
  state: KeyState;
  /** The causal hash of the operation, "" until it is logged. */
  hash: string;
  /** For a write: true when an earlier attempt with the same token was already carried out. */
  repeated: boolean;
  /** For a write: the name in its dot. */
  writer: NodeId | null;
  /** Its part of `Memory.retainedBytes`. */
  retainedBytes: number;
}

export const openPending = (
  start: OperationStart,
  needed: number,
  failed: NodeId[],
  deadline: TimeMs,
): Pending => ({
  request: start.request,
  about: start.about,
  quorum: start.quorum,
  isSloppy: start.isSloppy,
  replyTo: start.replyTo,
  since: start.since,
  placement: start.placement,
  needed,
  deadline,
  successful: [],
  failed,
  fallbacks: none,
  nonOwnerAcks: none,
  replied: false,
  state: absentKey,
  hash: "",
  repeated: false,
  writer: null,
  retainedBytes: 0,
  resumeWrite: start.resumeWrite,
  skipsRepair: start.skipsRepair,
});

/** The message that gives `state` to another node. `origin` has coordinated the write. */
export function copyMessage(pending: Pending, state: KeyState, origin: NodeId): Message<"REPLICATE"> {
  const { id, op, key } = pending.request;
  const { owners: replicas, epoch } = pending.placement;
  return { kind: "REPLICATE", request: id, op, key, state, origin, replicas, n: pending.quorum.n, epoch };
}

/** A fallback counts instead of an owner until the owner itself has answered. */
const countsFor = ({ isSeparateCopy, owner }: Fallback, { placement, successful }: Pending) =>
  isSeparateCopy && placement.owners.includes(owner) && !successful.includes(owner);

/** The number of answers that count so far. */
export function answerCount(pending: Pending): number {
  const { successful, isSloppy, fallbacks, placement } = pending;
  if (!isSloppy || fallbacks.length === 0) return successful.length;
  return countIn(pending, placement.owners);
}

/** The nodes whose answers count so far, for the client. */
export function respondents(pending: Pending): readonly NodeId[] {
  const { successful, isSloppy, fallbacks } = pending;
  if (!isSloppy || fallbacks.length === 0) return [...successful];
  const counting = fallbacks.filter((each) => each.status === "answered" && countsFor(each, pending));
  return [...successful, ...counting.map(({ node }) => node)];
}

/**
 * True when W owners have a write. While the ring changes, W owners of each list that a step of the move uses must have
 * it.
 */
export function hasQuorum(pending: Pending): boolean {
  const { needed, placement } = pending;
  if (answerCount(pending) < needed) return false;
  const { others = none } = placement;
  return others.every((list) => countIn(pending, list) >= Math.min(needed, list.length));
}

/** True when so many owners have failed that the others and the possible fallbacks are fewer than `needed`. */
export function isQuorumImpossible(pending: Pending, needed = pending.needed): boolean {
  const { owners, others = none } = pending.placement;
  if (possibleIn(pending, owners) < needed) return true;
  if (pending.request.op === "get") return false;
  return others.some((list) => possibleIn(pending, list) < Math.min(needed, list.length));
}

function possibleIn(pending: Pending, list: readonly NodeId[]): number {
  const { failed, isSloppy, fallbacks } = pending;
  if (failed.length === 0) return list.length;
  let possible = 0;
  for (const node of list) if (!failed.includes(node)) possible += 1;
  if (!isSloppy || fallbacks.length === 0) return possible;
  const counting = fallbacks.filter(
    ({ owner, isSeparateCopy, status }) =>
      isSeparateCopy && status !== "failed" && list.includes(owner) && failed.includes(owner),
  );
  return possible + counting.length;
}

/** How many nodes of `list` have answered. For a sloppy operation, fallbacks are included. */
function countIn(pending: Pending, list: readonly NodeId[]): number {
  const { successful, nonOwnerAcks, isSloppy, fallbacks } = pending;
  const has = (node: NodeId) => successful.includes(node) || nonOwnerAcks.includes(node);
  const counted = list.filter(has).length;
  if (!isSloppy) return counted;
  const counting = fallbacks.filter(
    ({ owner, isSeparateCopy, status }) =>
      isSeparateCopy && status === "answered" && list.includes(owner) && !has(owner),
  );
  return counted + counting.length;
}

/** Records the answer of `owner`. Returns false when it had answered before or is not an owner. */
export function recordAck(pending: Pending, owner: NodeId): boolean {
  if (!pending.placement.owners.includes(owner) || pending.successful.includes(owner)) return false;
  pending.successful.push(owner);
  if (pending.failed.includes(owner)) pending.failed = pending.failed.filter((other) => other !== owner);
  return true;
}

/** The operations under way. All have the same time-out, except those that had to wait before they began. */
export class PendingList<Operation extends Pending> {
  readonly #all = new Map<RequestId, Operation>();
  #deadline: TimeMs = Infinity;

  /** A lower bound of the next time-out. */
  get deadline(): TimeMs {
    return this.#deadline;
  }

  get isEmpty(): boolean {
    return this.#all.size === 0;
  }

  add(operation: Operation): void {
    this.#all.set(operation.request.id, operation);
    this.#deadline = Math.min(this.#deadline, operation.deadline);
  }

  get(id: RequestId): Operation | undefined {
    return this.#all.get(id);
  }

  delete(operation: Operation): void {
    this.#all.delete(operation.request.id);
  }

  all(): Iterable<Operation> {
    return this.#all.values();
  }

  /** Removes and returns the operations whose time is over. */
  takeDue(fx: ReplicationEffects): readonly Operation[] {
    if (this.#deadline === Infinity) return none;
    let isEarly = fx.now < this.#deadline;
    if (isEarly && !fx.rare.buggify("a coordinator gives up early")) return none;
    const due: Operation[] = [];
    let earliest = Infinity;
    for (const operation of this.#all.values()) {
      if (operation.deadline > fx.now && !isEarly) {
        earliest = Math.min(earliest, operation.deadline);
        continue;
      }
      isEarly = false;
      due.push(operation);
      this.delete(operation);
    }
    this.#deadline = earliest;
    return due;
  }
}
