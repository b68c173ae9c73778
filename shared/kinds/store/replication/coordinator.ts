/**
 * Quorum replication: every owner of a key keeps a copy, and an operation is done when enough owners have answered.
 *
 * A node takes part in three ways, each in its own file. It coordinates writes (write-path) and reads (read-path) of
 * keys that it owns. It keeps copies for other coordinators (copies). And it forwards requests for keys that it does
 * not own (forwarder). This module passes each request and message to one of these.
 *
 * The coordinator of an operation is one of the owners. For a write, it must not be an owner that is being refilled
 * after it lost its disk: that node might use a dot again, and the other replicas would take the new write for an old
 * one. If no owner can be reached and the request is sloppy, the node that the client spoke to coordinates. That is
 * safe, because it holds all writes of the key that it has made under the name that it uses (./actor).
 *
 * Source: DeCandia et al. 2007, "Dynamo: Amazon's Highly Available Key-value Store", §4.5 to 5.
 */
import { entriesText, merge } from "../../../clock/vector-clock.ts";
import type { MessageId, NodeId, TimeMs } from "../../../ids.ts";
import type { About } from "../../../node/types.ts";
import type { CoordinatorOptions } from "./coordinator-options.ts";
import { Copies } from "./copies.ts";
import { EarlyRequests } from "./early-requests.ts";
import type { ReplicationEffects } from "./effects.ts";
import { Forwarder } from "./forwarder.ts";
import { inFlightBytes } from "./in-flight.ts";
import type { KeyStore } from "./key-store.ts";
import type { Memory } from "./memory.ts";
import type { Message, ReplicationMessage } from "./messages.ts";
import { relay } from "./outcomes.ts";
import type { ReplicationPart } from "./part.ts";
import { respondents, type OperationStart } from "./pending.ts";
import {
  checkRequest,
  quorumNote,
  refusal,
  describePendingOwners,
  describeUnreadWrite,
  tooFewReplicas,
} from "./quorum.ts";
import { nearestFirst } from "./reach.ts";
import { ReadPath } from "./read-path.ts";
import { RecentRequests } from "./recent-requests.ts";
import { isTracedWhole, tracedValue } from "../../../events/traced-value.ts";
import type {
  ClientRequest,
  ClusterView,
  OperationError,
  OperationOutcome,
  Placement,
  ReplicationConfig,
} from "./types.ts";
import { dependsOnValue, lacksContext, overwriteRefusal } from "./without-context.ts";
import { WritePath } from "./write-path.ts";
import {
  withFoundContext,
  contextOutOfReach,
  isKnownHere,
  isTokenKnown,
  mayLoseToItsContext,
  quorumsOverlap,
} from "./writing.ts";

export class Coordinator implements ReplicationPart {
  readonly kinds = [
    "FORWARD",
    "FORWARD_REPLY",
    "REPLICATE",
    "REPLICATE_ACK",
    "READ",
    "READ_REPLY",
    "STALE",
  ] as const;
  readonly #node: NodeId;
  readonly #config: ReplicationConfig;
  readonly #view: ClusterView;
  readonly #store: KeyStore;
  readonly #memory: Memory;
  readonly #awaits: CoordinatorOptions["awaits"];
  readonly #copies: Copies;
  readonly #writes: WritePath;
  readonly #reads: ReadPath;
  readonly #forwarder: Forwarder;
  readonly #early: EarlyRequests;
  readonly #forwarded = new RecentRequests();
  /** Requests that wait until a peer has checked this node's directory. */
  readonly #unchecked: ((fx: ReplicationEffects) => void)[] = [];
  #leaving = false;
  #isStopping = false;

  constructor(options: CoordinatorOptions) {
    this.#node = options.node;
    this.#config = options.config;
    this.#view = options.view;
    this.#store = options.store;
    this.#memory = options.memory;
    this.#awaits = options.awaits;
    this.#copies = new Copies(options);
    this.#writes = new WritePath(options);
    this.#reads = new ReadPath(options);
    this.#forwarder = new Forwarder(options.node, options.config, options.view);
    this.#early = new EarlyRequests(options.view, options.config);
  }

  /** A lower bound of the next time-out. */
  get deadline(): TimeMs {
    return Math.min(
      this.#copies.deadline,
      this.#writes.deadline,
      this.#reads.deadline,
      this.#forwarder.deadline,
      this.#early.deadline,
    );
  }

  /** True when no request of a client or of another node is under way here. */
  get isIdle(): boolean {
    const isWorking = !this.#writes.isIdle || !this.#reads.isIdle || !this.#forwarder.isIdle;
    const isWaiting = !this.#early.isEmpty || this.#unchecked.length > 0;
    return !isWorking && !isWaiting && this.#copies.deadline === Infinity;
  }

  /**
   * From now on, clients are refused with "leaving". Requests under way are finished. A leave may take long, so other
   * nodes may still forward requests for the keys that this node owns.
   */
  leave(): void {
    this.#leaving = true;
  }

  /** Like `leave`, for a node that keeps its place: forwarded requests are refused too, so another owner gets them. */
  stop(): void {
    this.#leaving = true;
    this.#isStopping = true;
  }

  /** Handles a request of a client of this node. */
  request(fx: ReplicationEffects, request: ClientRequest): void {
    const { id, op, key, value, context } = request;
    const about: About = { op, key, request: id };
    const checked = this.#check(fx, request);
    const placement = "error" in checked ? null : this.#view.placement(key, checked.quorum.n);
    const owners = placement?.owners ?? [];
    const coordinator = placement ? this.#coordinatorOf(placement, request) : undefined;
    fx.local("request", about, () => {
      const detail: Record<string, string | boolean | readonly string[]> = {
        coordinator: coordinator ?? this.#node,
        replicas: owners,
      };
      if (value !== undefined) detail[isTracedWhole(value) ? "value" : "digest"] = tracedValue(value);
      if (context !== undefined) detail.context = entriesText(context);
      else if (dependsOnValue(op, this.#store.strategyOf(key))) detail.readsFirst = this.#readsFirst(request);
      if (fx.lab !== undefined && request.token !== undefined) detail.token = request.token;
      return detail;
    });
    if (this.#leaving) fx.reply(id, about, { ok: false, error: this.#leavingError(owners) });
    else if ("error" in checked) fx.reply(id, about, { ok: false, error: checked.error });
    else {
      const start = { request, about, quorum: checked.quorum, placement: placement!, since: fx.now };
      this.#route(fx, start, coordinator);
    }
  }

  receive(fx: ReplicationEffects, from: NodeId, message: ReplicationMessage, about: About): void {
    switch (message.kind) {
      case "FORWARD":
        this.#receiveForward(fx, from, message, about);
        break;
      case "FORWARD_REPLY":
        this.#forwarder.answered(fx, message.request, message.outcome);
        break;
      case "REPLICATE":
        this.#copies.replicate(fx, from, message, about);
        break;
      case "REPLICATE_ACK":
        if (message.op === "get") this.#reads.acknowledged(fx, from, message);
        else if (!this.#isBehind(from, message)) this.#writes.acknowledged(fx, from, message);
        break;
      case "READ":
        this.#copies.read(fx, from, message, about);
        break;
      case "READ_REPLY":
        this.#reads.answered(fx, from, message);
        break;
      case "STALE":
        this.#view.behind?.(message.epoch, from);
        this.#forwarder.stale(message.request, from, message.epoch);
        this.placementChanged(fx);
        break;
      default:
        throw new Error(`${message.kind} is not the coordinator's to receive`);
    }
  }

  /**
   * The network cannot reach `peer`, or membership thinks that it is gone, so waiting for it is useless. An answer that
   * still comes counts. The node may also have carried out its requests, except those in `undelivered`.
   */
  unreachable(fx: ReplicationEffects, peer: NodeId, undelivered: readonly MessageId[]): void {
    this.#writes.unreachable(fx, peer);
    this.#reads.unreachable(fx, peer);
    this.#forwarder.unreachable(fx, peer, undelivered);
  }

  /** The view's epoch has grown, so requests under way get a new placement. */
  placementChanged(fx: ReplicationEffects): void {
    this.#writes.placementChanged(fx);
    this.#reads.placementChanged(fx);
    for (const asked of this.#forwarder.takeStale()) this.#reroute(fx, asked);
    for (const start of this.#early.take()) {
      if (start.replyTo === null) this.#reroute(fx, start);
      else this.#coordinate(fx, { ...start, placement: this.#placementOf(start) });
    }
  }

  /** Must be called when the view does not await the check of this node's directory any more. */
  checked(fx: ReplicationEffects): void {
    for (const resume of this.#unchecked.splice(0)) resume(fx);
  }

  /** This node's keys are from an old copy of its directory. A change of the placement must follow. */
  abandon(fx: ReplicationEffects): void {
    this.#writes.abandon(fx);
    this.#reads.forgetAnswers();
  }

  /** True when the request would take effect before any peer has checked this node's directory (rebalance/old-copy). */
  #awaitsCheck({ op, quorum }: ClientRequest): boolean {
    return this.#view.awaitsCheck?.() === true && (op !== "get" || (quorum?.r ?? this.#config.r) <= 1);
  }

  tick(fx: ReplicationEffects): void {
    this.#forwarder.tick(fx);
    this.#copies.tick(fx);
    this.#writes.tick(fx);
    this.#reads.tick(fx);
    if (fx.now >= this.#early.deadline) for (const start of this.#early.take()) this.#coordinate(fx, start);
  }

  /** True when `from` has records of the ring that this node lacks. It asks for them, and then places its writes anew. */
  #isBehind(from: NodeId, { ringVersions }: Message<"REPLICATE_ACK">): boolean {
    if (!ringVersions) return false;
    const known = this.#view.ringVersions?.() ?? {};
    const theirs = Object.entries(ringVersions);
    if (!theirs.some(([node, version]) => version > (known[node] ?? 0))) return false;
    const epoch = theirs.reduce((sum, [, version]) => sum + version, 0);
    this.#view.behind?.(epoch, from);
    return true;
  }

  #check(fx: ReplicationEffects, request: ClientRequest): ReturnType<typeof checkRequest> {
    const error = this.#memory.refusalOf(request);
    return error === null ? checkRequest(request, this.#config, this.#view.ring.nodes.length, fx) : { error };
  }

  /** Undefined when no node can coordinate. */
  #coordinatorOf(placement: Placement, request: ClientRequest): NodeId | undefined {
    const able = this.#ownersAble(placement, request);
    if (able.includes(this.#node)) return this.#node;
    const { owners } = placement;
    const mayBeFallback = owners.length > 0 && !owners.includes(this.#node) && this.#isSloppy(request);
    return this.#forwarder.choose(able) ?? (mayBeFallback ? this.#node : undefined);
  }

  /** The owners that may coordinate this request. */
  #ownersAble({ owners, rebuilding }: Placement, { op }: ClientRequest): readonly NodeId[] {
    if (rebuilding === undefined || op === "get" || this.#view.isWithoutCluster?.() === true) return owners;
    return owners.filter((owner) => !rebuilding.includes(owner));
  }

  #isSloppy({ sloppy }: ClientRequest): boolean {
    return this.#config.hints && (sloppy ?? this.#config.sloppy) && this.#view.isAsking?.() !== true;
  }

  #placementOf({ request, quorum }: Pick<OperationStart, "request" | "quorum">): Placement {
    return this.#view.placement(request.key, quorum.n);
  }

  #reroute(
    fx: ReplicationEffects,
    { request, about, since }: Pick<OperationStart, "request" | "about" | "since">,
  ): void {
    const quorum = { ...this.#config, ...request.quorum };
    const placement = this.#placementOf({ request, quorum });
    const coordinator = this.#coordinatorOf(placement, request);
    this.#route(fx, { request, about, quorum, placement, since }, coordinator);
  }

  #route(
    fx: ReplicationEffects,
    asked: Omit<OperationStart, "isSloppy" | "replyTo">,
    coordinator: NodeId | undefined,
  ): void {
    const { request, about, quorum, placement, since } = asked;
    const { epoch } = placement;
    const able = this.#ownersAble(placement, request);
    if (coordinator !== this.#node) this.#forwarder.forward(fx, request, about, able, epoch, since);
    else if (this.#awaitsCheck(request)) this.#unchecked.push((later) => this.#reroute(later, asked));
    else if (able.length > 1 && fx.rare.buggify("a request forwarded by an owner")) {
      const others = able.filter((owner) => owner !== this.#node);
      this.#forwarder.forward(fx, request, about, others, epoch, since);
    } else
      this.#coordinate(fx, {
        request,
        about,
        quorum,
        placement,
        since,
        isSloppy: this.#isSloppy(request),
        replyTo: null,
      });
  }

  #coordinate(fx: ReplicationEffects, start: OperationStart): void {
    const { request, placement } = start;
    const mustRead = this.#mustRead(request);
    const coming = this.#early.waitedFor(start, mustRead && quorumsOverlap(start));
    if (coming.length > 0 && !this.#early.isOver(start, fx.now)) {
      fx.rare.reached("a request waits for room on the ring");
      this.#early.add(start);
    } else if (coming.length > 0) {
      const message = describePendingOwners(start, coming, this.#config.requestTimeout, this.#view);
      const error = refusal("quorum_not_met", message, placement.owners);
      const shortfall = tooFewReplicas(request, start.quorum[request.op === "get" ? "r" : "w"] > 1);
      this.#answer(fx, start, { ok: false, error: { ...error, shortfall } });
    } else if (request.op === "get") this.#reads.begin(fx, start);
    else if (!mustRead && isKnownHere(this.#store, request)) this.#writes.begin(fx, start);
    else this.#readBeforeWrite(fx, start);
  }

  /** See ./without-context. */
  #readsFirst(request: ClientRequest): boolean {
    const { op, key } = request;
    return this.#config.readFirst && lacksContext(request) && dependsOnValue(op, this.#store.strategyOf(key));
  }

  /** A retry that this node recognises writes nothing, so it needs no read. */
  #mustRead(request: ClientRequest): boolean {
    return this.#readsFirst(request) && !isTokenKnown(this.#store, request);
  }

  /** Reads the key from all owners in reach first. The write continues when they have answered. */
  #readBeforeWrite(fx: ReplicationEffects, start: OperationStart): void {
    const { request, quorum, placement: asked } = start;
    const { id, op, key, token } = request;
    const readsFirst = this.#readsFirst(request);
    // The read leaves out this node's copy if it is neither an owner nor a fallback node.
    const own = this.#store.get(key).context;
    fx.rare.reached("a write that had to ask first");
    const retainedBytes = start.replyTo === null ? 0 : inFlightBytes(request.value);
    this.#memory.retainedBytes += retainedBytes;
    const resumeWrite: OperationStart["resumeWrite"] = (later, found, isEnough) => {
      this.#memory.retainedBytes -= retainedBytes;
      const placement = this.#view.placement(key, quorum.n);
      const next = {
        ...start,
        placement,
        request: withFoundContext(request, merge(found.state.context, own)),
      };
      const successful = respondents(found);
      const failed = asked.owners.filter((owner) => !successful.includes(owner));
      const mustRead = this.#mustRead(request);
      const isJudged = isEnough || (!mustRead && isKnownHere(this.#store, request));
      const overwrite = isJudged && mustRead ? overwriteRefusal(this.#store, request) : null;
      if (overwrite !== null)
        return this.#answer(later, start, { ok: false, error: { ...overwrite, replicas: asked.owners } });
      // If all owners have answered and none knows the context, waiting does not help: its versions are gone.
      const isEarly = failed.length > 0 && mayLoseToItsContext(this.#store, request);
      if (isJudged && !isEarly) return this.#writes.begin(later, next);
      later.rare.reached(
        isJudged ? "a context that nobody in reach knows" : "a named write that nobody could judge",
      );
      const error = isJudged
        ? refusal("not_yet", contextOutOfReach, asked.owners, failed)
        : {
            ...refusal("quorum_not_met", describeUnreadWrite(request, found), asked.owners, failed),
            shortfall: tooFewReplicas(found.request, found.needed > 1),
          };
      if (!isJudged) later.lab?.answered(id, quorumNote(found));
      this.#answer(later, start, { ok: false, error: { ...error, successful } });
    };
    const r = (readsFirst || token !== undefined) && quorumsOverlap(start) ? quorum.r : 0;
    const reading = { ...start, quorum: { ...quorum, r }, request: { id, op: "get", key } as const };
    // Read repair would spread the values that are being deleted.
    const skipsRepair = readsFirst && op === "delete";
    this.#reads.begin(fx, { ...reading, replyTo: null, resumeWrite, skipsRepair });
  }

  #answer(
    fx: ReplicationEffects,
    { request, about, replyTo }: OperationStart,
    outcome: OperationOutcome,
  ): void {
    if (replyTo === null) fx.reply(request.id, about, outcome);
    else relay(fx, replyTo, request, about, outcome);
  }

  #receiveForward(fx: ReplicationEffects, from: NodeId, message: Message<"FORWARD">, about: About): void {
    const { request, epoch } = message;
    const { id, op, key } = request;
    if (this.#awaitsCheck(request))
      return void this.#unchecked.push((later) => this.#receiveForward(later, from, message, about));
    const busy = this.#memory.refusalOfForwarded(request);
    const checked = busy === null ? this.#check(fx, request) : { error: busy };
    if ("error" in checked || this.#isStopping || (this.#leaving && !this.#owns(key, checked.quorum.n))) {
      const error = "error" in checked ? checked.error : this.#leavingError([]);
      if (this.#forwarded.addIfNew(id)) relay(fx, from, request, about, { ok: false, error });
      return;
    }
    const placement = this.#view.placement(key, checked.quorum.n);
    if (epoch > placement.epoch) this.#view.behind?.(epoch, from);
    const isOwner = placement.owners.includes(this.#node);
    const isAble = this.#ownersAble(placement, request).includes(this.#node);
    if (epoch < placement.epoch && !isAble) {
      fx.rare.reached("a stale request");
      fx.send(from, { kind: "STALE", request: id, op, key, epoch: placement.epoch }, about);
      return;
    }
    if (!this.#forwarded.addIfNew(id)) return fx.rare.reached("a request forwarded twice");
    const { quorum } = checked;
    const decline = (reason: string): void => {
      const error = refusal("unavailable", `${this.#node} ${reason}; ask another node.`, placement.owners);
      relay(fx, from, request, about, { ok: false, error });
    };
    if (!isAble && (isOwner || this.#view.isAsking?.() === true)) {
      fx.rare.reached("a write sent to an owner that is being refilled");
      return decline("has lost its data and is being resynced");
    }
    if (isOwner && this.#leavesToNextOwner(from, { request, quorum, placement })) {
      fx.rare.reached("a request sent to an owner that is starting");
      return decline("is starting, and too few owners have reached it");
    }
    // If the two nodes have different rings for a moment and this one does not own the key, it coordinates
    // nevertheless. That is as safe as for a sloppy request. But its own copy then does not count.
    const isSloppy = this.#isSloppy(request);
    this.#coordinate(fx, { request, about, quorum, placement, isSloppy, replyTo: from, since: fx.now });
  }

  /**
   * A node that returns at a new address is reached by one node after the other, as their DNS caches expire. Until then
   * their answers are lost, so another owner is the better coordinator. The last living owner always tries.
   */
  #leavesToNextOwner(
    from: NodeId,
    { request, quorum, placement }: Pick<OperationStart, "request" | "quorum" | "placement">,
  ): boolean {
    const heard = placement.owners.filter((owner) => !this.#awaits(owner));
    if (heard.length === placement.owners.length || this.#isSloppy(request)) return false;
    if (heard.length >= (request.op === "get" ? quorum.r : quorum.w)) return false;
    const able = nearestFirst(this.#view, from, this.#ownersAble(placement, request));
    return able.slice(able.indexOf(this.#node) + 1).some((owner) => this.#view.status(owner) === "alive");
  }

  #owns(key: ClientRequest["key"], n: number): boolean {
    return this.#view.placement(key, n).owners.includes(this.#node);
  }

  #leavingError(owners: readonly NodeId[]): OperationError {
    const what = this.#isStopping ? "stopping" : "leaving the cluster";
    return refusal("leaving", `${this.#node} is ${what}; ask another node.`, owners);
  }
}
