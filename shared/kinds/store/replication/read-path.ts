/**
 * The reads of a coordinator: it asks the owners, and the merged states of R of them are the answer.
 *
 * With R + W > N, every read meets at least one owner that has the latest acknowledged write. The states are merged,
 * and never chosen by time, so nothing is lost. All owners are asked, so that a slow one does not delay the read.
 *
 * That alone is not linearizable: a read may return a write that is still under way, and the next read may miss it.
 * With blocking read repair, the answer leaves only when a majority of the owners, and at least W and R of them, hold
 * it. So every later read meets one of them. This is the write-back of ABD.
 *
 * A causal read is good when its result descends from the context that its client has seen. See early-reads for reads
 * that are not.
 *
 * Source: DeCandia et al. 2007, "Dynamo", §4.5; Attiya, Bar-Noy, Dolev 1995, "Sharing Memory Robustly in
 * Message-Passing Systems", §3 (ABD).
 */
import { absentKey, type KeyState } from "../../../clock/dotted.ts";
import { emptyClock, merge, type VectorClock } from "../../../clock/vector-clock.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { CoordinatorOptions } from "./coordinator-options.ts";
import { type EarlyRead, EarlyReads } from "./early-reads.ts";
import type { ReplicationEffects } from "./effects.ts";
import { deduplicated } from "./in-flight.ts";
import type { Message } from "./messages.ts";
import { valueRead } from "./operation-log.ts";
import { answer, failure, success, timedOut, tooFewReached } from "./outcomes.ts";
import {
  answerCount,
  isQuorumImpossible,
  type OperationStart,
  openPending,
  PendingList,
  recordAck,
} from "./pending.ts";
import { describeResyncs, holdersNeededBy } from "./quorum.ts";
import { isReachable, fallbacksLeft } from "./reach.ts";
import { type Answer, repairAnswer } from "./read-repair.ts";
import { contextSeen, sessionAllows } from "./session.ts";
import { keepsSiblings } from "./strategies/behaviours.ts";
import type { Placement } from "./types.ts";

interface PendingRead extends EarlyRead {
  answers: Answer[];
  /** 0 without blocking read repair. */
  readonly holdersNeeded: number;
  /** The answer that is being written back. */
  chosen: KeyState | null;
  /** Writes that other owners have purged by agreement. */
  forgotten: VectorClock;
}

export class ReadPath {
  readonly #options: CoordinatorOptions;
  readonly #reads = new PendingList<PendingRead>();
  readonly #early: EarlyReads<PendingRead>;

  constructor(options: CoordinatorOptions) {
    this.#options = options;
    this.#early = new EarlyReads(options.config);
  }

  get deadline(): TimeMs {
    return Math.min(this.#early.deadline, this.#reads.deadline);
  }

  get isIdle(): boolean {
    return this.#reads.isEmpty;
  }

  begin(fx: ReplicationEffects, start: OperationStart): void {
    const { node, view, config } = this.#options;
    const { quorum, placement } = start;
    const failed = placement.owners.filter((owner) => !this.#canAnswer(placement, owner));
    const { r } = quorum;
    const isForWrite = start.resumeWrite !== undefined;
    const isBlocking = config.readRepair === "blocking" && !isForWrite;
    const deadline = isForWrite ? this.#halfTime(start) : this.#endOf(start);
    const read: PendingRead = Object.assign(openPending(start, r, failed, deadline), {
      answers: [],
      holdersNeeded: isBlocking ? holdersNeededBy(quorum) : 0,
      chosen: null,
      forgotten: emptyClock,
      askAt: null,
    });
    const fallbacks = start.isSloppy && failed.length > 0 ? fallbacksLeft(view, node, read).length : 0;
    const atLeast = Math.max(r, read.holdersNeeded);
    if (isQuorumImpossible(read, atLeast - fallbacks)) {
      fx.rare.reached("a request refused for want of owners");
      if (isForWrite) this.#resumeWrite(fx, read);
      else answer(fx, read, tooFewReached(read, atLeast, view));
      return;
    }
    this.#reads.add(read);
    this.#ask(fx, read);
    for (const owner of failed) this.#askFallback(fx, read, owner);
    this.#readOwnCopy(fx, read);
  }

  answered(fx: ReplicationEffects, from: NodeId, message: Message<"READ_REPLY">): void {
    const read = this.#reads.get(message.request);
    if (!read) return fx.rare.reached("a late answer to a read");
    if (message.forgotten) read.forgotten = merge(read.forgotten, message.forgotten);
    const { store, memory } = this.#options;
    const { state, bytes } = deduplicated(message.state, store.get(read.request.key));
    const isRepeated = read.answers.some(({ node }) => node === from);
    if (!isRepeated) memory.retain(read, bytes);
    if (this.#take(read, from, state, message.insteadOf)) this.#settle(fx, read);
  }

  /** `from` holds the state that was written back. */
  acknowledged(fx: ReplicationEffects, from: NodeId, { request }: Message<"REPLICATE_ACK">): void {
    const read = this.#reads.get(request);
    const written = read?.answers.find(({ node }) => node === from);
    if (!read?.chosen || !written) return fx.rare.reached("a late acknowledgement");
    written.state = this.#options.store.merge(read.request.key, written.state, read.chosen);
    this.#settle(fx, read);
  }

  /** Waiting for `peer` is useless. If it still answers, that counts. */
  unreachable(fx: ReplicationEffects, peer: NodeId): void {
    for (const read of this.#reads.all()) {
      const { placement, successful, failed } = read;
      const fallback = read.fallbacks.find(({ node, status }) => node === peer && status === "asked");
      const isOwner = placement.owners.includes(peer) && !failed.includes(peer);
      // An owner that has answered may still fail to store the state that is written back.
      const isMissing = isOwner && (!successful.includes(peer) || this.#isBehind(read, peer));
      if (!fallback && !isMissing) continue;
      if (fallback) {
        fallback.status = "failed";
        this.#askFallback(fx, read, fallback.owner);
      }
      if (isMissing) {
        failed.push(peer);
        if (!successful.includes(peer)) this.#askFallback(fx, read, peer);
      }
      this.#settle(fx, read);
    }
  }

  /** The ring has changed, so reads whose clients wait ask the present owners. */
  placementChanged(fx: ReplicationEffects): void {
    const { view } = this.#options;
    for (const read of this.#reads.all()) {
      const placement = view.placement(read.request.key, read.quorum.n);
      if (read.replied || placement.epoch <= read.placement.epoch) continue;
      fx.rare.reached("a read placed anew");
      const answers = new Set(read.answers.map((each) => each.node));
      read.placement = placement;
      read.successful = placement.owners.filter((owner) => answers.has(owner));
      read.failed = placement.owners.filter(
        (owner) => !answers.has(owner) && !this.#canAnswer(placement, owner),
      );
      this.#ask(fx, read);
      this.#readOwnCopy(fx, read);
    }
  }

  /** This node's own answers may be outdated. The reads ask again when the placement has changed. */
  forgetAnswers(): void {
    for (const read of this.#reads.all())
      Object.assign(read, { answers: [], state: absentKey, chosen: null, successful: [] });
  }

  tick(fx: ReplicationEffects): void {
    for (const read of this.#early.due(fx.now)) this.#askAgain(fx, read);
    for (const read of this.#reads.takeDue(fx)) {
      if (this.#mayKeepWaiting(fx, read)) {
        read.deadline = this.#endOf(read);
        this.#reads.add(read);
        continue;
      }
      if (!read.replied) this.#giveUp(fx, read);
      this.#finish(fx, read);
    }
  }

  #endOf({ since }: OperationStart): TimeMs {
    return since + this.#options.config.requestTimeout;
  }

  /** A read before a write waits for all owners, but only for half of the time-out, so that the write has the rest. */
  #halfTime({ since }: OperationStart): TimeMs {
    return since + this.#options.config.requestTimeout / 2;
  }

  /** True when too few owners have answered a read before a write, and the write's time is not over. */
  #mayKeepWaiting(fx: ReplicationEffects, read: PendingRead): boolean {
    if (read.resumeWrite === undefined || read.replied || answerCount(read) >= read.needed) return false;
    return fx.now < this.#endOf(read);
  }

  /**
   * A node that lost its data takes writes while it is refilled. But it must not answer reads, because it would call
   * its missing keys absent.
   */
  #canAnswer({ rebuilding, entering }: Placement, owner: NodeId): boolean {
    if (entering?.includes(owner)) return false;
    return isReachable(this.#options.view, this.#options.node, owner) && !rebuilding?.includes(owner);
  }

  #ask(fx: ReplicationEffects, read: PendingRead): void {
    const { request, about, placement, quorum, failed, successful } = read;
    const { id, key } = request;
    const { owners: replicas, epoch } = placement;
    const message = { kind: "READ", request: id, key, replicas, n: quorum.n, epoch } as const;
    for (const owner of replicas) {
      if (owner === this.#options.node || failed.includes(owner)) continue;
      if (successful.includes(owner) && read.askAt === null) continue;
      fx.send(owner, message, about);
      if (fx.rare.buggify("a copy or a read sent twice")) fx.send(owner, message, about);
    }
  }

  #askFallback(fx: ReplicationEffects, read: PendingRead, owner: NodeId): void {
    const { node, view, store, hints } = this.#options;
    const { request, about, placement, isSloppy } = read;
    const fallback = isSloppy ? fallbacksLeft(view, node, read)[0] : undefined;
    if (fallback === undefined) return;
    read.fallbacks = [...read.fallbacks, { owner, node: fallback, isSeparateCopy: true, status: "asked" }];
    const { id, key } = request;
    if (fallback === node) {
      this.#take(read, node, hints.mergedWith(key, store.get(key)), owner);
      return;
    }
    const { owners: replicas, epoch } = placement;
    const message = { kind: "READ", request: id, key, replicas, n: read.quorum.n, epoch } as const;
    fx.send(fallback, { ...message, insteadOf: owner }, about);
  }

  #readOwnCopy(fx: ReplicationEffects, read: PendingRead): void {
    const { node, store } = this.#options;
    if (read.placement.owners.includes(node) && !read.failed.includes(node)) {
      this.#take(read, node, store.get(read.request.key));
    }
    this.#settle(fx, read);
  }

  /** Stores an answer. Returns false when this node had answered before. */
  #take(read: PendingRead, node: NodeId, state: KeyState, insteadOf?: NodeId): boolean {
    const { store } = this.#options;
    const { key } = read.request;
    const known = read.answers.find((each) => each.node === node);
    if (known && read.askAt === null) return false;
    if (known) known.state = store.merge(key, known.state, state);
    else read.answers.push(insteadOf === undefined ? { node, state } : { node, state, insteadOf });
    read.state = store.merge(key, read.state, state);
    if (insteadOf === undefined) recordAck(read, node);
    else {
      const fallback = read.fallbacks.find((each) => each.node === node && each.owner === insteadOf);
      if (fallback) fallback.status = "answered";
    }
    return true;
  }

  /** Answers the client as soon as the result is certain. Ends the read when it waits for no other node. */
  #settle(fx: ReplicationEffects, read: PendingRead): void {
    if (!read.replied) this.#tryToAnswer(fx, read);
    if (!read.replied || !isOver(read) || !this.#reads.get(read.request.id)) return;
    this.#reads.delete(read);
    this.#finish(fx, read);
  }

  #tryToAnswer(fx: ReplicationEffects, read: PendingRead): void {
    const { store, operations } = this.#options;
    const atLeast = Math.max(read.needed, read.holdersNeeded);
    if (read.resumeWrite !== undefined) {
      const isReady =
        answerCount(read) >= read.needed && (haveAllAnswered(read) || fx.now >= this.#halfTime(read));
      if (isReady || isQuorumImpossible(read)) this.#resumeWrite(fx, read);
      return;
    }
    if (isQuorumImpossible(read, atLeast)) {
      this.#early.delete(read);
      answer(fx, read, tooFewReached(read, atLeast, this.#options.view));
      return;
    }
    if (answerCount(read) < read.needed || !this.#isAllowed(fx, read)) return;
    if (read.holdersNeeded > 0 && !this.#isWrittenBack(fx, read)) return;
    const state = read.chosen ?? read.state;
    const { id, op, key } = read.request;
    if (!keepsSiblings(store.strategyOf(key))) this.#repairOwnCopy(fx, read, state);
    const found = valueRead(store.behaviour(key).values(state));
    const item = operations.append(id, op, key, found, fx.clock, fx.wall);
    read.hash = item.hash;
    fx.logged(item);
    answer(fx, read, success(read, state, this.#options, fx.clock));
  }

  /** This node takes in what it has found, also when it does not own the key and was not asked itself. */
  #resumeWrite(fx: ReplicationEffects, read: PendingRead): void {
    const { node, store } = this.#options;
    read.replied = true;
    repairAnswer(fx, this.#options, read, { node, state: store.get(read.request.key) }, read.state);
    read.resumeWrite!(fx, read, answerCount(read) >= read.needed);
  }

  /**
   * Merges the result into this node's own copy. The client will send the context of this answer with its next write,
   * and the coordinator must know everything that it covers.
   */
  #repairOwnCopy(fx: ReplicationEffects, read: PendingRead, state: KeyState): void {
    const own = read.answers.find(
      ({ node, insteadOf }) => node === this.#options.node && insteadOf === undefined,
    );
    if (own) repairAnswer(fx, this.#options, read, own, state);
  }

  /** Returns false when the result is older than what the client has seen. The read is then repeated. */
  #isAllowed(fx: ReplicationEffects, read: PendingRead): boolean {
    const { request, state } = read;
    const { key, session } = request;
    const isCausal = request.consistency === "causal" && session !== undefined;
    const forgotten = isCausal ? merge(read.forgotten, this.#options.store.purged(key)) : emptyClock;
    const { view } = this.#options;
    const hasLeft = (each: NodeId) => !view.ring.nodes.includes(each);
    if (!isCausal || sessionAllows(session, key, state, forgotten, hasLeft)) {
      this.#early.delete(read);
      return true;
    }
    noteStale(fx, read);
    if (read.askAt === null) {
      fx.rare.reached("a causal read came too early");
      this.#early.wait(read, fx.now);
    }
    return false;
  }

  #askAgain(fx: ReplicationEffects, read: PendingRead): void {
    if (this.#early.isOverFor(read, fx.now)) {
      this.#reads.delete(read);
      this.#giveUp(fx, read);
      this.#finish(fx, read);
      return;
    }
    read.failed = read.failed.filter((owner) => !this.#canAnswer(read.placement, owner));
    this.#ask(fx, read);
    this.#early.wait(read, fx.now);
    this.#readOwnCopy(fx, read);
  }

  /** True when enough owners hold the answer. Owners that answered with less get it, but only once. */
  #isWrittenBack(fx: ReplicationEffects, read: PendingRead): boolean {
    read.chosen ??= read.state;
    let holders = 0;
    for (const each of read.answers) {
      if (!each.isSent && this.#isBehindChosen(read, each)) {
        fx.rare.reached("a read written back");
        repairAnswer(fx, this.#options, read, each, read.chosen);
      }
      const counts = each.insteadOf !== undefined || read.placement.owners.includes(each.node);
      if (counts && !this.#isBehindChosen(read, each)) holders += 1;
    }
    return holders >= read.holdersNeeded;
  }

  #isBehindChosen({ request, chosen }: PendingRead, { state }: Answer): boolean {
    return chosen !== null && this.#options.store.merge(request.key, state, chosen) !== state;
  }

  #isBehind(read: PendingRead, node: NodeId): boolean {
    return read.answers.some((each) => each.node === node && this.#isBehindChosen(read, each));
  }

  #giveUp(fx: ReplicationEffects, read: PendingRead): void {
    if (read.resumeWrite !== undefined) return this.#resumeWrite(fx, read);
    const { requestTimeout } = this.#options.config;
    const { needed, holdersNeeded, chosen, answers } = read;
    if (read.askAt !== null) {
      fx.rare.reached("a causal read given up");
      noteStale(fx, read);
      const message =
        "No reachable replica has all writes that this session has seen: try again, or wait longer (at most the request timeout). If this continues while all replicas are up, the writes were lost or forgotten long ago: begin a new session.";
      answer(fx, read, failure(read, "not_yet", message));
      return;
    }
    fx.rare.reached("a request timed out");
    const holders = answers.filter((each) => !this.#isBehindChosen(read, each)).length;
    const outcome = chosen
      ? timedOut(read, holders, holdersNeeded, "holders", requestTimeout)
      : timedOut(
          read,
          answerCount(read),
          needed,
          "r",
          requestTimeout,
          describeResyncs(read, this.#options.view),
        );
    answer(fx, read, outcome);
  }

  /**
   * The client has its answer, and all owners have answered or failed. Owners with an older state now get the merged
   * one.
   */
  #finish(fx: ReplicationEffects, read: PendingRead): void {
    this.#early.delete(read);
    this.#options.memory.release(read);
    if (read.skipsRepair === true) return;
    if (this.#options.config.readRepair === "off" || fx.rare.buggify("read repair left out")) return;
    for (const each of read.answers) repairAnswer(fx, this.#options, read, each, read.state);
  }
}

function noteStale(fx: ReplicationEffects, { request: { id, key, session = {} }, state }: PendingRead): void {
  fx.lab?.refusedStale(id, contextSeen(session, key), state);
}

/** True when nobody who was asked may still answer, fallbacks included. */
const haveAllAnswered = (read: PendingRead): boolean =>
  isOver(read) && read.fallbacks.every(({ status }) => status !== "asked");

/** True when all owners have answered or failed. */
function isOver({ placement: { owners }, successful, failed }: PendingRead): boolean {
  if (successful.length === owners.length) return true;
  return failed.length > 0 && owners.every((owner) => successful.includes(owner) || failed.includes(owner));
}
