/**
 * Carries out moves: this node's own, and those of nodes that cannot do it themselves any more.
 *
 * A move takes its next step when enough owners have agreed (./required-owners). While keys are collected, an owner agrees when
 * it has sent all its keys. After the ring has changed, it agrees when it has heard of that. An event says what a move
 * waits for, and for which nodes, whenever that changes. So a move that does not continue says why.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import type { Ring } from "../../ring/ring.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { Message } from "../messages.ts";
import { isReachable } from "../reach.ts";
import { internal } from "../../../../node/outbox.ts";
import type { RebalanceOptions } from "./options.ts";
import { agreementOf, ownersBefore } from "./required-owners.ts";
import { initialProgress, isAhead, type Move, type MoveProgress, phaseAfter } from "./progress.ts";
import {
  canRefill,
  hasData,
  isAbandoning,
  isCollecting,
  isCounted,
  isReturning,
  isEvicted,
  type Phase,
  recordIn,
  type TopologyRecord,
} from "./records.ts";
import type { TopologyBroadcast } from "./topology-broadcast.ts";

export interface MoveDriverOptions extends RebalanceOptions {
  readonly broadcast: TopologyBroadcast;
  /** True when there are no other nodes to look for, or when the search for them is over. */
  readonly hasSearched: () => boolean;
  /** True while this node knows no node with data, and a silent seed may have it. */
  readonly awaitsSeeds: () => boolean;
  /** True when this life has exchanged records with another node, and so knows whether it has missed a purge. */
  readonly hasExchanged: () => boolean;
  readonly raise: (fx: ReplicationEffects, phase: Phase, about: NodeId) => void;
}

export class MoveDriver {
  readonly #options: MoveDriverOptions;
  /** By the node that moves. */
  readonly #moves = new Map<NodeId, Move>();
  /**
   * Sets of nodes that are gone or have lost their data, and that together may have had the only copies of acknowledged
   * writes.
   */
  readonly losses: (readonly NodeId[])[] = [];
  /** Time of the latest tick. */
  #now: TimeMs = 0;

  constructor(options: MoveDriverOptions) {
    this.#options = options;
  }

  /** When waiting for silent nodes ends next; Infinity when no move waits for them. */
  get deadline(): TimeMs {
    let earliest = Infinity;
    if (this.#moves.size === 0) return earliest;
    for (const { waitUntil } of this.#moves.values()) {
      if (waitUntil > this.#now) earliest = Math.min(earliest, waitUntil);
    }
    return earliest;
  }

  get isIdle(): boolean {
    return this.#moves.size === 0;
  }

  /** The progress of the moves. */
  get progress(): readonly MoveProgress[] {
    return [...this.#moves.values()].map(({ progress }) => progress);
  }

  /** True while a move of `about` has not ended, or while not all reachable nodes know that it has. */
  has(about: NodeId): boolean {
    return this.#moves.has(about);
  }

  /** Agreements were given for the earlier ring, so they are dropped when the ring changes. */
  ringChanged(): void {
    const ring = this.#options.placements.ring.name;
    for (const move of this.#moves.values()) {
      if (move.ring === ring) continue;
      move.agreed.clear();
      move.ring = ring;
    }
  }

  /** Records that `from` has sent all its keys, unless that is out of date. */
  agree(fx: ReplicationEffects, from: NodeId, report: Message<"HANDOVER_DONE">): void {
    const { about, version, ring, records } = report;
    const move = this.#moves.get(about);
    if (move?.record.version !== version || move.ring !== ring) return;
    const sender = recordIn(records, from);
    const wasWhole = sender === undefined || hasData(sender);
    if (move.agreed.get(from) === true || move.agreed.get(from) === wasWhole) return;
    move.agreed.set(from, wasWhole);
    move.waitUntil = fx.now + this.#options.config.requestTimeout;
  }

  /** Takes all steps that are possible now. */
  tick(fx: ReplicationEffects): void {
    const { records, node } = this.#options;
    this.#now = fx.now;
    for (const record of records.unfinished)
      if (record.by === node && !isAbandoning(record)) this.#drive(fx, record);
    for (const [about, move] of this.#moves) {
      if (records.get(about) !== move.record) this.#end(fx, move);
    }
  }

  #drive(fx: ReplicationEffects, record: TopologyRecord): void {
    const { placements, config, view, node, handover } = this.#options;
    const { node: about, phase } = record;
    const rings = placements.rings(record);
    const { before, after, coming } = rings;
    const move = this.#moveOf(record);
    if (move.ranges?.before !== before || move.ranges.after !== after || move.ranges.coming !== coming)
      move.ranges = { ...rings, lists: ownersBefore(record, rings, config.n) };
    const { lists } = move.ranges;
    const isCollector = isCollecting(record);
    const hasAgreed = (owner: NodeId) => {
      if (owner === node) return !isCollector || isReturning(record) || handover.isDone(record);
      if (!isCollector) return this.#options.broadcast.knows(owner, move.epoch);
      // An owner whose own rebuild has ended since its report has more to send.
      const wasWhole = move.agreed.get(owner);
      return wasWhole === false ? !hasData(this.#options.records.get(owner)!) : wasWhole === true;
    };
    const agreement = agreementOf(record, lists, config, this.#options.records, hasAgreed, (each) =>
      isReachable(view, node, each),
    );
    const former = phase === "rebuilding" ? this.#options.start.formerOwners(hasAgreed) : [];
    const mayEnd = phase === "rebuilding" && former.length === 0 && agreement.isEnough;
    const required = mayEnd ? this.#options.start.awaitedSuppliers : former;
    const unplaced = this.#options.zoneChanges.awaitedBy(record, (each) => isReachable(view, node, each));
    // The other owners may be enough for the quorums, but only this node can send a write that it alone has.
    const isSending = about === node && phase === "leaving" && !hasAgreed(node);
    const awaited = unplaced.length > 0 ? unplaced : required;
    const { isEnough, missing } = awaited.length === 0 ? agreement : { isEnough: false, missing: awaited };
    if (!isEnough) move.waitUntil = Infinity;
    else if (move.waitUntil === Infinity) move.waitUntil = fx.now + config.requestTimeout;
    const mayBringOldKeys = phase === "joining" && record.holds === "all" && !this.#options.hasExchanged();
    const isOverdue = isEnough && fx.now >= move.waitUntil && !mayBringOldKeys && !isSending;
    // All owners that the node knows may have left, and their successors know whether it has missed a purge.
    const isUnheard = mayBringOldKeys && this.#options.audience().length > 0;
    const isReady = (missing.length === 0 && !isUnheard) || isOverdue;
    const ahead = isCollector ? this.#ahead(move) : [];
    // Nodes that bootstrap a cluster wait for each other, and the last node of a cluster has no node to which it could
    // leave its keys.
    const isAmongNone = (phase === "joining" && before.nodes.length === 0) || after.nodes.length === 0;
    // When no counting node can refill it, a node that does not count yet may still come.
    const isSearching =
      phase === "rebuilding" &&
      !isReturning(record) &&
      !this.#options.hasSearched() &&
      !this.#options.records.all.some(canRefill);
    // The owners are empty nodes that wait for seeds too, so a join among them would form a cluster.
    const isAmongEmpty = phase === "joining" && this.#options.awaitsSeeds();
    if (isReady && ahead.length === 0 && !isAmongNone && !isSearching && !isAmongEmpty) {
      if (isCollector) {
        // The lists of a rebuild name only the other owners, but the node's own copies are lost too.
        const isLost = phase === "rebuilding" && !isReturning(record);
        this.#tracePossibleLoss(fx, isLost ? lists.map((list) => [...list, about]) : lists);
        if (!isReturning(record)) this.#noteIfUnsourced(fx, record, before, lists, hasAgreed);
      }
      this.#options.raise(fx, phaseAfter(phase), about);
    } else if (isReady) this.#trace(fx, move, "waiting", ahead);
    else this.#trace(fx, move, isCollector ? "receiving" : "switching", missing);
  }

  /**
   * A move does not wait for nodes that cannot answer. If a write quorum of them is gone, writes may be lost, and an
   * event says so once.
   */
  #tracePossibleLoss(fx: ReplicationEffects, lists: readonly (readonly NodeId[])[]): void {
    const { records, config } = this.#options;
    const isGone = (node: NodeId) => {
      const record = records.get(node);
      if (record === undefined || record.seeksCluster) return false;
      return isEvicted(record) || (isCounted(record) && !hasData(record));
    };
    const gone = new Set(
      lists.flatMap((list) => {
        const missing = list.filter(isGone);
        return missing.length >= Math.min(config.w, list.length) ? missing : [];
      }),
    );
    const nodes = [...gone].sort();
    if (nodes.length === 0 || this.losses.some((progress) => nodes.every((node) => progress.includes(node))))
      return;
    this.losses.push(nodes);
    fx.local("may-be-lost", internal, { nodes });
  }

  /** See ./unsourced-moves. A range counts only if one of its former owners may still bring its keys. */
  #noteIfUnsourced(
    fx: ReplicationEffects,
    { node: about, version }: TopologyRecord,
    before: Ring,
    lists: readonly (readonly NodeId[])[],
    hasAgreed: (owner: NodeId) => boolean,
  ): void {
    const { node, records, start, witnesses, purges } = this.#options;
    const isSource = (owner: NodeId): boolean =>
      hasAgreed(owner) &&
      hasData(records.get(owner)!) &&
      !(owner === node ? start.isPartial : witnesses.hasGoneBack(owner));
    const unsourced = lists.filter(
      (list) => !list.some(isSource) && list.some((owner) => !isEvicted(records.get(owner)!)),
    );
    if (unsourced.length === 0) return;
    const without = [...new Set([about, ...unsourced.flat()])].sort();
    purges.addUnsourced(fx, { about, version, ring: before.nodes, without });
  }

  #moveOf(record: TopologyRecord): Move {
    const { records, placements } = this.#options;
    const known = this.#moves.get(record.node);
    if (known?.record === record) return known;
    const move: Move = {
      record,
      ring: placements.ring.name,
      epoch: records.epoch,
      agreed: new Map(),
      progress: initialProgress(record),
      ranges: null,
      waitUntil: Infinity,
      endedAt: null,
    };
    this.#moves.set(record.node, move);
    return move;
  }

  /**
   * The moves in reach for which this one must wait. A leaving node also waits for nodes that may know of such a move:
   * two that exit together would take along the keys that they have handed to each other.
   */
  #ahead({ record, epoch }: Move): NodeId[] {
    const { records, view, node, placements, broadcast, audience } = this.#options;
    // The last node that counts cannot leave before another one has joined.
    const isLast = (other: TopologyRecord) => other.phase === "leaving" && placements.ring.nodes.length === 1;
    const isWaitedFor = (other: TopologyRecord) =>
      isAhead(other, record) && !isLast(other) && isReachable(view, node, other.by);
    const moves = records.unfinished.filter(isWaitedFor).map((other) => other.node);
    if (moves.length > 0 || record.node !== node || record.phase !== "leaving") return moves;
    return audience().filter((other) => !broadcast.knows(other, epoch) || broadcast.knowsMore(other));
  }

  #trace(
    fx: ReplicationEffects,
    move: Move,
    phase: MoveProgress["phase"],
    waitingFor: readonly NodeId[] = [],
  ): void {
    const { records, handover, node, placements } = this.#options;
    const { progress } = move;
    if (progress.phase === phase && progress.waitingFor?.join() === waitingFor.join()) return;
    const keys = progress.about === node ? { keys: handover.received } : {};
    move.progress = { ...progress, phase, epoch: records.epoch, ...keys, waitingFor };
    const isOnRing = isCounted(records.get(progress.about)!);
    const isPartial = progress.kind === "rebuild" && this.#options.start.report?.mayLackWrites;
    const { zones } = placements.everybody.with(progress.about, this.#options.zone && move.record.zone);
    const detail = { ...move.progress, isOnRing, ...(isPartial && { isPartial }), ...(zones && { zones }) };
    fx.local("move", internal, detail);
  }

  /**
   * The record of a move has changed, so this node has no next step for it. The move is done when all reachable nodes
   * know that.
   */
  #end(fx: ReplicationEffects, move: Move): void {
    const { records, node, audience } = this.#options;
    const { about } = move.progress;
    const isOwn = records.get(about)!.by === node;
    const epoch = (move.endedAt ??= records.epoch);
    if (isOwn && !audience().every((other) => this.#options.broadcast.knows(other, epoch))) return;
    this.#moves.delete(about);
    // A node that is stopped while it joins leaves without having owned a key.
    const isAbandoned = move.progress.kind === "join" && !isCounted(records.get(about)!);
    this.#trace(fx, move, isOwn && !isAbandoned ? "done" : "given up");
  }
}
