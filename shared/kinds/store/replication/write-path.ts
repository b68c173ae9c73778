/**
 * The writes of a coordinator: it makes one version and sends a copy to each owner.
 *
 * The coordinator merges the write into its own copy and gives it the dot of that event. It then sends the whole state
 * of the key. So an owner that missed earlier writes gets them too, and no state ever has gaps.
 *
 * A write is answered when W owners, and every reachable new owner of a changing ring, have it on disk. It is complete
 * when each owner has acknowledged it, or another node keeps a hint for that owner. An owner gets a hint when it cannot
 * be reached at the start, when it fails later, or when it is silent until the time-out. If a fallback fails, another
 * one replaces it. If there is none, the coordinator keeps the hint itself. So an owner that was away gets all writes
 * of its absence without asking for them, unless a disk is lost meanwhile. Anti-entropy repairs that.
 *
 * If the ring changes before the answer has left, the write gets a new placement. Acknowledgements of earlier owners
 * then count only if they still are owners, and new owners get a copy.
 *
 * Source: DeCandia et al. 2007, "Dynamo", §4.5 and 4.6.
 */
import type { KeyState } from "../../../clock/dotted.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import { sizeOf, stateBytesMax } from "./batch.ts";
import type { CoordinatorOptions } from "./coordinator-options.ts";
import type { ReplicationEffects } from "./effects.ts";
import { inFlightBytes } from "./in-flight.ts";
import type { Message, ReplicationMessage } from "./messages.ts";
import { answer, failure, refused, success, timedOut, tooFewReached } from "./outcomes.ts";
import {
  answerCount,
  copyMessage,
  hasQuorum,
  isQuorumImpossible,
  type OperationStart,
  openPending,
  type Pending,
  PendingList,
  recordAck,
} from "./pending.ts";
import { contextNodesMax, refusal } from "./quorum.ts";
import { unreachableOwners, fallbacksLeft } from "./reach.ts";
import type { ClientRequest, OperationError } from "./types.ts";
import { writeVersion } from "./writing.ts";

const onOldCopy = (node: NodeId): string =>
  `${node} has started on an old copy of its data directory, and is being resynced.`;

export class WritePath {
  readonly #options: CoordinatorOptions;
  readonly #writes = new PendingList<Pending>();

  constructor(options: CoordinatorOptions) {
    this.#options = options;
  }

  get deadline(): TimeMs {
    return this.#writes.deadline;
  }

  get isIdle(): boolean {
    return this.#writes.isEmpty;
  }

  begin(fx: ReplicationEffects, start: OperationStart): void {
    const { node, view, config } = this.#options;
    const { request, quorum, placement } = start;
    const failed = unreachableOwners(view, node, placement);
    const write = openPending(start, quorum.w, failed, start.since + config.requestTimeout);
    if (view.isAsking?.() === true) {
      answer(fx, write, { ok: false, error: refusal("unavailable", onOldCopy(node), placement.owners) });
      return;
    }
    if (this.#lacksOwners(write)) {
      fx.rare.reached("a request refused for want of owners");
      answer(fx, write, refused(write));
      return;
    }
    write.writer = this.#options.writer.nameFor(fx, request.key);
    const written = writeVersion(fx, this.#options.store, write.writer, request);
    if ("error" in written) {
      answer(fx, write, { ok: false, error: { ...written.error, replicas: placement.owners } });
      return;
    }
    write.state = written.state;
    const problem = written.repeated ? null : problemOfSize(write.state);
    if (problem !== null) {
      answer(fx, write, { ok: false, error: { ...problem, replicas: placement.owners } });
      return;
    }
    if (written.repeated) write.repeated = true;
    else this.#store(fx, write);
    this.#writes.add(write);
    if (write.replyTo !== null) this.#retain(write);
    this.#broadcast(fx, write);
    for (const owner of failed) this.#hint(fx, write, owner);
    this.#acknowledgedBy(fx, write, node);
  }

  /** `from` has made the copy durable, or keeps it as a hint if it is a fallback. */
  acknowledged(fx: ReplicationEffects, from: NodeId, { request, hintFor }: Message<"REPLICATE_ACK">): void {
    const write = this.#writes.get(request);
    if (!write) return fx.rare.reached("a late acknowledgement");
    if (hintFor === undefined) return this.#acknowledgedBy(fx, write, from);
    const fallback = write.fallbacks.find(({ owner, node }) => owner === hintFor && node === from);
    if (!fallback || fallback.status === "answered") return;
    fallback.status = "answered";
    this.#settle(fx, write);
  }

  /** Waiting for `peer` is useless. If it still answers, that counts. */
  unreachable(fx: ReplicationEffects, peer: NodeId): void {
    for (const write of this.#writes.all()) {
      const fallback = write.fallbacks.find(({ node, status }) => node === peer && status === "asked");
      const isMissing = this.#missing(write).includes(peer) && !write.failed.includes(peer);
      if (!fallback && !isMissing) continue;
      if (fallback) {
        fx.rare.reached("a stand-in failed");
        fallback.status = "failed";
        this.#hint(fx, write, fallback.owner);
      }
      if (isMissing) {
        write.failed.push(peer);
        this.#hint(fx, write, peer);
      }
      this.#settle(fx, write);
    }
  }

  /** The ring has changed, so writes whose clients wait get a new placement. */
  placementChanged(fx: ReplicationEffects): void {
    const { node, view } = this.#options;
    for (const write of this.#writes.all()) {
      if (write.replied) continue;
      const placement = view.placement(write.request.key, write.quorum.n);
      if (placement.epoch <= write.placement.epoch) continue;
      fx.rare.reached("a write placed anew");
      const holders = [...write.successful, ...write.nonOwnerAcks];
      write.placement = placement;
      write.successful = placement.owners.filter((owner) => holders.includes(owner));
      write.nonOwnerAcks = holders.filter((holder) => !placement.owners.includes(holder));
      write.failed = unreachableOwners(view, node, placement).filter((owner) => !holders.includes(owner));
      this.#broadcast(fx, write);
      for (const owner of write.failed) if (!this.#isHinted(write, owner)) this.#hint(fx, write, owner);
      this.#acknowledgedBy(fx, write, node);
    }
  }

  /** The states of the writes in flight may be outdated, and their dots reused, so they are not sent again. */
  abandon(fx: ReplicationEffects): void {
    const message = `${onOldCopy(this.#options.node)} The write may have happened; read the key before you try again.`;
    for (const write of this.#writes.all()) {
      if (!write.replied) answer(fx, write, failure(write, "quorum_not_met", message));
      this.#writes.delete(write);
      this.#options.memory.release(write);
    }
  }

  tick(fx: ReplicationEffects): void {
    for (const write of this.#writes.takeDue(fx)) {
      if (!write.replied) {
        fx.rare.reached("a request timed out");
        const count = Math.min(answerCount(write), write.needed);
        const needed = write.needed + pendingOwnersAwaited(write);
        const waited = this.#options.config.requestTimeout;
        answer(fx, write, timedOut(write, count, needed, "w", waited));
      }
      this.#hintSilentOwners(fx, write);
      this.#options.memory.release(write);
      if (!this.#options.config.hints || this.#isOver(write)) continue;
      this.#retain(write);
      write.deadline = fx.now + this.#options.config.requestTimeout;
      this.#writes.add(write);
    }
  }

  #lacksOwners(write: Pending): boolean {
    const { node, view, config } = this.#options;
    const { isSloppy, failed, needed } = write;
    if (failed.length === 0 || !isSloppy || !config.hints) return isQuorumImpossible(write);
    return isQuorumImpossible(write, needed - fallbacksLeft(view, node, write).length);
  }

  #store(fx: ReplicationEffects, write: Pending): void {
    const { node, store, operations } = this.#options;
    const { request, about, placement, state } = write;
    const { id, op, key } = request;
    const { owners: replicas, epoch: term } = placement;
    store.replace(fx, key, state, about, { op, origin: node, replicas, term });
    const item = operations.append(id, op, key, valueWritten(request), fx.clock, fx.wall);
    write.hash = item.hash;
    fx.logged(item);
  }

  #broadcast(fx: ReplicationEffects, write: Pending): void {
    const message = copyMessage(write, write.state, this.#options.node);
    for (const to of write.placement.owners) this.#sendCopy(fx, write, to, message);
    for (const to of write.placement.pending) this.#sendCopy(fx, write, to, message);
  }

  #sendCopy(fx: ReplicationEffects, write: Pending, to: NodeId, message: ReplicationMessage): void {
    const { about, failed, successful, nonOwnerAcks } = write;
    if (
      to === this.#options.node ||
      failed.includes(to) ||
      successful.includes(to) ||
      nonOwnerAcks.includes(to)
    )
      return;
    fx.send(to, message, about);
    if (fx.rare.buggify("a copy or a read sent twice")) fx.send(to, message, about);
  }

  #acknowledgedBy(fx: ReplicationEffects, write: Pending, node: NodeId): void {
    if (
      !recordAck(write, node) &&
      write.placement.pending.includes(node) &&
      !write.nonOwnerAcks.includes(node)
    ) {
      write.nonOwnerAcks = [...write.nonOwnerAcks, node];
      write.failed = write.failed.filter((other) => other !== node);
    }
    this.#settle(fx, write);
  }

  /** Chooses a node that keeps this write for `owner`. */
  #hint(fx: ReplicationEffects, write: Pending, owner: NodeId): void {
    const { node, view, config } = this.#options;
    if (!config.hints) return;
    const fallback = fallbacksLeft(view, node, write)[0];
    if (fallback === undefined || fallback === node) {
      this.#keepHint(fx, write, owner, fallback === node);
      return;
    }
    write.fallbacks = [...write.fallbacks, { owner, node: fallback, isSeparateCopy: true, status: "asked" }];
    fx.send(fallback, { ...copyMessage(write, write.state, node), hintFor: owner }, write.about);
  }

  #keepHint(fx: ReplicationEffects, write: Pending, owner: NodeId, isSeparateCopy: boolean): void {
    const { node, hints } = this.#options;
    hints.keep(fx, owner, write.request.key, write.state, write.about);
    write.fallbacks = [...write.fallbacks, { owner, node, isSeparateCopy, status: "answered" }];
  }

  /**
   * The time is over, so each silent owner gets a hint. Fallbacks that were asked and are silent are not waited for any
   * longer.
   */
  #hintSilentOwners(fx: ReplicationEffects, write: Pending): void {
    if (!this.#options.config.hints) return;
    for (const owner of this.#missing(write)) {
      const fallback = write.fallbacks.find((each) => each.owner === owner && each.status !== "failed");
      if (!fallback) this.#hint(fx, write, owner);
      else if (fallback.status === "asked") {
        fx.rare.reached("a stand-in was silent");
        fallback.status = "failed";
        this.#keepHint(fx, write, owner, false);
      }
    }
  }

  /** Answers the client as soon as the result is certain. Removes the write when it waits for no other node. */
  #settle(fx: ReplicationEffects, write: Pending): void {
    if (!write.replied) {
      if (hasQuorum(write) && pendingOwnersAwaited(write) === 0) this.#succeed(fx, write);
      else if (isQuorumImpossible(write)) answer(fx, write, tooFewReached(write));
      else return;
    }
    if (!this.#isOver(write)) return this.#retain(write);
    this.#writes.delete(write);
    this.#options.memory.release(write);
  }

  /** No client of this node waits for the write, so the host does not count it. */
  #retain(write: Pending): void {
    if (write.retainedBytes === 0) this.#options.memory.retain(write, inFlightBytes(write.request.value));
  }

  #succeed(fx: ReplicationEffects, write: Pending): void {
    // If another owner has answered, the copies have left, so this node's own is durable. A hint may be newer.
    const isDurable = write.successful.length > 1 && write.fallbacks.length === 0;
    answer(fx, write, success(write, write.state, this.#options, fx.clock), isDurable);
  }

  /** Owners and new owners that have not acknowledged the write. */
  #missing({ placement, successful, nonOwnerAcks }: Pending): NodeId[] {
    const missing = placement.owners.filter((owner) => !successful.includes(owner));
    for (const node of placement.pending) if (!nonOwnerAcks.includes(node)) missing.push(node);
    return missing;
  }

  #isHinted({ fallbacks }: Pending, owner: NodeId): boolean {
    return fallbacks.some((each) => each.owner === owner && each.status !== "failed");
  }

  #isOver(write: Pending): boolean {
    const { placement, successful, nonOwnerAcks, failed, fallbacks } = write;
    const isCalm = failed.length === 0 && fallbacks.length === 0;
    if (isCalm && successful.length < placement.owners.length) return false;
    if (isCalm && placement.pending.every((node) => nonOwnerAcks.includes(node))) return true;
    const isCovered = (missing: NodeId) =>
      this.#options.config.hints
        ? fallbacks.some(({ owner, status }) => owner === missing && status === "answered")
        : failed.includes(missing);
    return this.#missing(write).every(isCovered);
  }
}

/** The number of reachable new owners that have not acknowledged the write. */
function pendingOwnersAwaited({ placement, nonOwnerAcks, failed }: Pending): number {
  let count = 0;
  for (const node of placement.pending)
    if (!nonOwnerAcks.includes(node) && !failed.includes(node)) count += 1;
  return count;
}

/**
 * Returns null when the state is small enough to be stored and sent. A single version always is, unless its client made
 * up a huge context.
 */
function problemOfSize(state: KeyState): OperationError | null {
  const { context, versions } = state;
  if (Object.keys(context).length > contextNodesMax) {
    const message =
      "The context names nodes that never wrote this key, more than it can remember; read the key and send back the context you get.";
    return refusal("bad_context", message);
  }
  if (versions.length === 1 || sizeOf(state) <= stateBytesMax) return null;
  const message = `The key has ${versions.length - 1} concurrent versions, and has no room for more: to replace them, read it and write with the context you get.`;
  return refusal("too_large", message);
}

const valueWritten = ({ op, value }: ClientRequest) => (op === "delete" ? null : (value ?? ""));
