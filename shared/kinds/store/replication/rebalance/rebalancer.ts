/**
 * Rebalancing: how a node joins the ring, is decommissioned (leaves) or is evicted, while reads and writes continue.
 * One such change of one node is a move.
 *
 * A joining node first announces itself (`joining`). From then on it gets all writes for its future keys, and each
 * present owner sends it the keys that it holds and reports when that is done. When enough owners have reported, reads
 * may count the new node (`entering`). When enough owners have heard of that, the owner that it replaces is not needed
 * any more (`serving`). Leaving works in the same way, mirrored: the new owners get the writes and the keys
 * (`leaving`), then they count (`exiting`), and the node is gone when enough owners have heard of that (`left`). What
 * "enough" means is explained in ./required-owners, why every read meets every acknowledged write in ./placements, and how nodes
 * tell each other in ./topology-broadcast.
 *
 * - If a node was evicted by an operator, or disappeared without leaving, another node carries out its move.
 * - The join of a node that seems dead is given up by a vote (./abandoned-joins).
 * - A node that lost data keeps its place and is refilled (./lost-data). The first nodes have nobody to let them in
 *   (./bootstrap). All changes of a phase are listed in ./transitions.
 * - A cluster that adopts zones has further rules (./zone-changes).
 * - Moves wait for each other. Before a move changes the counting ring, it waits for each reachable move that is ahead
 *   of it: first those that are entering or exiting, then by name. The report of an owner carries its records, so two
 *   moves with a common owner learn of each other there. A leaving node also asks all nodes in reach. Only if two
 *   other moves have all reports before either has heard of the other do they continue together. Each then completes
 *   on its own, and anti-entropy repairs what reads may miss.
 *
 * Progress survives every crash: records are durable before they are sent, an owner that restarts goes through its keys
 * again, and an owner that is done repeats its report when the moving node comes back.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { ReplicationMessage, TopologyMessage } from "../messages.ts";
import type { ReplicationPart } from "../part.ts";
import { isReachable } from "../reach.ts";
import { internal } from "../../../../node/outbox.ts";
import { AbandonedJoins, isVeto } from "./abandoned-joins.ts";
import { Bootstrap } from "./bootstrap.ts";
import { MoveDriver, type MoveDriverOptions } from "./driver.ts";
import { disksUnknownToSender, LostData } from "./lost-data.ts";
import type { Rollback } from "./old-copy.ts";
import type { RebalanceOptions } from "./options.ts";
import { describeBlockedJoin, type TopologyView } from "./progress.ts";
import {
  hasData,
  isAbandoning,
  isCounted,
  isReturning,
  isEvicted,
  isUnfinished,
  mayLeave,
  type Phase,
  recordIn,
  type TopologyRecord,
} from "./records.ts";
import type { Silence } from "./seed-reports.ts";
import { aboutTopology } from "./about.ts";
import { TopologyBroadcast } from "./topology-broadcast.ts";
import { assertTransition, type Transition } from "./transitions.ts";
import { HandoverReports } from "./handover-reports.ts";

export class Rebalancer implements ReplicationPart {
  readonly kinds = ["TOPOLOGY", "TOPOLOGY_ACK", "HANDOVER_DONE", "HANDOVER_DONE_ACK"] as const;
  readonly #options: RebalanceOptions;
  readonly #broadcast: TopologyBroadcast;
  readonly #driver: MoveDriver;
  readonly #reports: HandoverReports;
  readonly #bootstrap: Bootstrap;
  readonly #lostData: LostData;
  readonly #abandoned: AbandonedJoins;
  /** Nodes that are gone and whose move no node carries out, with the time at which another node takes over. */
  readonly #orphans = new Map<NodeId, TimeMs>();
  /** The records and members among which orphans were last looked for. */
  #checked: { readonly revision: number; readonly audience: readonly NodeId[] } | null = null;
  /** True from the request to leave. The leave itself may have to wait for a resync. */
  #wantsToLeave = false;
  #isLeaving = false;
  /** True when this life has exchanged records with another node. */
  #hasExchanged = false;

  constructor(options: RebalanceOptions) {
    this.#options = options;
    const broadcast = new TopologyBroadcast(options);
    this.#broadcast = broadcast;
    const transition = this.#transition;
    this.#bootstrap = new Bootstrap({ ...options, broadcast, transition });
    this.#lostData = new LostData({ ...options, transition, isLeaving: () => this.#isLeaving });
    this.#abandoned = new AbandonedJoins({ ...options, broadcast, transition, isFirst: () => this.#isFirst });
    const raise: MoveDriverOptions["raise"] = (fx, phase, node) =>
      transition(fx, phase, "owners agreed", { node });
    this.#driver = new MoveDriver({
      ...options,
      broadcast,
      raise,
      hasExchanged: () => this.#hasExchanged,
      hasSearched: () => this.#bootstrap.hasSearched || options.start.hasGoneBack,
      awaitsSeeds: () => this.#bootstrap.silence !== null,
    });
    this.#reports = new HandoverReports(options);
  }

  get deadline(): TimeMs {
    const earliest = Math.min(
      this.#bootstrap.deadline,
      this.#broadcast.deadline,
      this.#driver.deadline,
      this.#reports.deadline,
      this.#options.quarantine.deadline,
      this.#options.held.deadline,
    );
    return this.#orphans.size === 0 ? earliest : Math.min(earliest, ...this.#orphans.values());
  }

  /**
   * The state of every node on the ring, as far as this node knows, and the progress of the moves that it carries out.
   */
  get topology(): TopologyView {
    const { records } = this.#options;
    return {
      epoch: records.epoch,
      nodes: records.all,
      moves: this.#driver.progress,
      blockedJoins: this.#abandoned.blocked,
      losses: this.#driver.losses,
    };
  }

  /** One sentence for each thing that this node's place in the ring waits for. */
  get waitsFor(): readonly string[] {
    const { node, view, zoneChanges } = this.#options;
    if (zoneChanges.unknown.length > 0) return zoneChanges.waitsFor;
    const move = this.#driver.progress.find(({ about, kind }) => about === node && kind !== "leave");
    const absent = move?.waitingFor.filter((other) => !isReachable(view, node, other)) ?? [];
    const others = [...this.#bootstrap.waitsFor, ...this.#abandoned.blocked.map(describeBlockedJoin)];
    if (absent.length === 0) return others;
    return [
      ...others,
      `${node} cannot finish its ${move!.kind} without ${listed(absent)}. Start each missing node, or evict it with "lightcone cluster evict ${absent[0]}" if it is gone for good.`,
    ];
  }

  /** True while only a silent seed could bring this node its data (./bootstrap). */
  get isWithoutCluster(): boolean {
    return this.#bootstrap.isWithoutCluster;
  }

  /** The seeds for which this node waits because it knows no node with data; null when it waits for none. */
  get silence(): Silence | null {
    return this.#bootstrap.silence;
  }

  /** True when no known node is moving, and all reachable nodes know this node's records. */
  get isSettled(): boolean {
    const { records, audience } = this.#options;
    if (!this.#driver.isIdle || !this.#broadcast.isAcknowledgedByAll || records.all.some(isUnfinished))
      return false;
    return audience().every((node) => records.get(node) !== undefined);
  }

  /** True when a leave is complete, or when there is no node that could take over. */
  get isOut(): boolean {
    if (this.#own?.phase === "left") return !this.#driver.has(this.#options.node);
    return this.#successors().length === 0;
  }

  /**
   * Whether a read that was placed at `epoch` may be answered with this node's data. A node that is still collecting
   * its keys must not answer. Neither must a node that knows no others but is asked by a node that knows more, because
   * it may have had a place and forgotten it.
   */
  mayAnswer(epoch: number): boolean {
    const { records } = this.#options;
    const phase = this.#own?.phase;
    if (phase === undefined || phase === "joining" || phase === "rebuilding" || phase === "left")
      return false;
    if (isAbandoning(this.#own!)) return false;
    return records.all.length > 1 || epoch <= records.epoch;
  }

  /** True when a read that has `asked` other nodes than `owners` must be refused, although its epoch is higher. */
  contradicts(owners: readonly NodeId[], asked: readonly NodeId[]): boolean {
    return this.#abandoned.contradicts(owners, asked);
  }

  /** Called in the first step of a life. */
  begin(fx: ReplicationEffects): void {
    const own = this.#own;
    this.#bootstrap.search(fx.now);
    this.#lostData.begin(fx);
    if (own === undefined) this.#bootstrap.enter(fx);
    else if (!this.#options.hasLost) this.#resume(fx, own);
    this.#options.start.followRing(fx, this.#transition);
    if (own !== undefined && isRefilled(own)) this.#options.quarantine.drop(fx);
    this.tick(fx);
  }

  /** A restart cancels a decommission. */
  #resume(fx: ReplicationEffects, { node, phase, by }: TopologyRecord): void {
    if (phase === "exiting" || phase === "left") this.#lostData.rejoin(fx);
    else if (phase === "leaving" && by === node) this.#transition(fx, "serving", "restart");
    else if (phase === "leaving") this.#transition(fx, "rebuilding", "back while evicted");
  }

  /** The seed address is the node's own, so there are no other nodes to look for. */
  metItself(fx: ReplicationEffects): void {
    this.#bootstrap.metItself();
    this.tick(fx);
  }

  /** `node` has become reachable. */
  met(node: NodeId): void {
    this.#broadcast.met(node);
    this.#reports.repeat(node);
  }

  /** `from` knows more than this node. It gets this node's records, and answers with newer ones. */
  behind(from: NodeId): void {
    this.#broadcast.ask(from);
  }

  /** This node was started on an old copy of its disk. It keeps its keys, and gets the newer ones from the others. */
  noteLostData(fx: ReplicationEffects): void {
    this.#lostData.onLaterIncarnation(fx);
  }

  leave(fx: ReplicationEffects): void {
    if (!this.#wantsToLeave) {
      this.#wantsToLeave = true;
      if (this.#options.start.hasOldKeys) this.tick(fx);
    }
    if (this.#hasKeysThatCannotMove) return;
    const own = this.#own;
    this.#isLeaving = true;
    if (own === undefined || this.#successors().length === 0) return;
    // A node that is cut off would raise its record with each stop and start, until it is above the one that says that
    // it was evicted. It would then count again with its old data.
    if (isCounted(own) && !this.#hasExchanged) return;
    // The others may have given its join up. A leave and a restart would outrank that, so the join must end first.
    if (own.phase === "entering") return;
    if (own.zone !== undefined && isReturning(own) && this.#options.start.isRingChanged) return;
    if (!isCounted(own)) this.#transition(fx, "left", "leave");
    else if (!hasData(own)) this.#transition(fx, "leaving", "leave", { by: this.#successors()[0] });
    else if (own.phase !== "leaving") this.#transition(fx, "leaving", "leave");
    this.tick(fx);
  }

  /**
   * An operator says that `node` will not return. Every node may get this command, so the first one by name begins the
   * move, and the others take over if it fails.
   */
  evict(fx: ReplicationEffects, node: NodeId): void {
    const record = this.#options.records.get(node);
    if (node === this.#options.node || record === undefined) return;
    if (this.#isFirst && record.by === record.node) this.#adopt(fx, record);
    this.tick(fx);
  }

  receive(fx: ReplicationEffects, from: NodeId, message: ReplicationMessage): void {
    const { records } = this.#options;
    const { epoch } = message as TopologyMessage;
    if (message.kind === "TOPOLOGY" || message.kind === "TOPOLOGY_ACK") {
      this.#options.witnesses.heard(fx, from, message);
      this.#options.waits.heard(from, message.awaits);
      this.#options.seedReports.heard(from, message.seeds);
      this.#goBack(fx, this.#options.oldCopy.check(fx, from, message));
    }
    switch (message.kind) {
      case "TOPOLOGY":
        this.#learn(fx, message.records, message.missed);
        if (records.winsTie(message.records)) this.#broadcast.ask(from);
        else this.#broadcast.heard(from, epoch);
        this.#reports.repeat(from);
        this.#recordsExchanged(fx);
        fx.send(
          from,
          {
            kind: "TOPOLOGY_ACK",
            of: this.#abandoned.objectsTo(message.records) ? 0 : epoch,
            epoch: records.epoch,
            ...this.#options.missed.wireFields,
            ...this.#options.start.wireFields,
            ...this.#options.waits.wireFields,
            ...this.#options.seedReports.wireFields,
            ...(records.unfinished.length > 0 && { handedOver: this.#options.handover.sent }),
            ...disksUnknownToSender(records.get(from), message.records),
          },
          aboutTopology,
        );
        break;
      case "TOPOLOGY_ACK":
        this.#learn(fx, [], message.missed);
        this.#lostData.onDisks(fx, message.disks);
        this.#broadcast.acknowledged(from, message.of, epoch);
        if (epoch <= records.epoch) this.#lostData.confirmLife(fx);
        this.#recordsExchanged(fx);
        break;
      case "HANDOVER_DONE": {
        this.#learn(fx, message.records, message.missed);
        const { about, version, ring } = message;
        this.#options.witnesses.handedOver(fx, from, message);
        this.#driver.agree(fx, from, message);
        fx.send(from, { kind: "HANDOVER_DONE_ACK", about, version, ring, epoch: records.epoch }, internal);
        this.#broadcast.noteEpoch(from, epoch);
        break;
      }
      case "HANDOVER_DONE_ACK":
        this.#reports.acknowledged(message.about, message.version, message.ring, epoch);
        this.#broadcast.noteEpoch(from, epoch);
        break;
      default:
        return;
    }
    // A peer with a newer epoch sends its records next. They may show that this node's disk is old.
    if (message.kind.startsWith("TOPOLOGY") && epoch <= records.epoch) this.#options.oldCopy.confirmed();
    this.tick(fx);
  }

  tick(fx: ReplicationEffects): void {
    const { records, start, held, waits, audience } = this.#options;
    this.#bootstrap.tick(fx.now);
    this.#adoptOrphans(fx);
    if (start.hasOldKeys && !(start.isAsking && this.#isLeaving))
      start.checkOldKeys(
        fx,
        this.#transition,
        (node) => this.#broadcast.agrees(node),
        this.#bootstrap.isSearching,
        this.#wantsToLeave,
      );
    for (let before = -1; before !== records.revision && !start.isAsking && !held.isReviewing;) {
      before = records.revision;
      if (!this.#isLeaving) this.#bootstrap.advance(fx);
      this.#abandoned.tick(fx);
      this.#driver.tick(fx);
    }
    if (waits.update(fx.now, this.#awaited)) for (const other of audience()) this.#broadcast.ask(other);
    this.#broadcast.tick(fx);
    this.#reports.tick(fx);
    this.#options.quarantine.tick(fx);
  }

  /** The peers for which the resync of `node` is known to wait. */
  awaitedBy(node: NodeId): readonly NodeId[] {
    return this.#options.waits.of(node);
  }

  /** Null unless this node is resyncing. */
  get #awaited(): readonly NodeId[] | null {
    const { node, start } = this.#options;
    if (this.#own?.phase !== "rebuilding") return null;
    if (start.isAsking) return start.awaited;
    return this.#driver.progress.find(({ about }) => about === node)?.waitingFor ?? [];
  }

  get #own(): TopologyRecord | undefined {
    return this.#options.records.get(this.#options.node);
  }

  /**
   * A node hands over neither withheld keys, nor any key during its resync. They may be the last copies, so its leave
   * begins only when that is over.
   */
  get #hasKeysThatCannotMove(): boolean {
    const { start, store } = this.#options;
    const own = this.#own;
    if (own === undefined || !isCounted(own)) return false;
    return start.withheld > 0 || (!hasData(own) && store.all.size > 0);
  }

  /** Reachable nodes that could take over from this node. */
  #successors(): NodeId[] {
    const { records, audience } = this.#options;
    return audience().filter((node) => {
      const record = records.get(node);
      return record !== undefined && hasData(record);
    });
  }

  /**
   * True when this node is the first by name among the reachable serving nodes, or among all reachable nodes when none
   * serves. It does the tasks that exactly one node must do.
   */
  get #isFirst(): boolean {
    const { node, records, audience } = this.#options;
    const all = [node, ...audience()].sort();
    const serving = all.filter((each) => records.get(each)?.phase === "serving");
    return (serving[0] ?? all[0]) === node;
  }

  /** The only place at which this node changes a record. */
  readonly #transition: Transition = (fx, phase, reason, fields = {}) => {
    const { records, address, node: self, disk } = this.#options;
    const { node = self, by = self } = fields;
    const known = records.get(node);
    assertTransition(node, known?.phase ?? "new", phase, reason);
    const isOwn = node === self;
    const holds = "holds" in fields || !isOwn ? fields.holds : this.#announcedData(phase);
    const disks = fields.disks ?? (isOwn && known?.disks === undefined ? [disk] : undefined);
    // The version after a proposal is kept for its result, which may be under way.
    const step = known !== undefined && isAbandoning(known) && phase === "joining" ? 2 : 1;
    const zone = isOwn ? this.#options.zone : known!.zone;
    const seeksCluster = known === undefined ? this.#options.clusterAge !== "new" : known.seeksCluster;
    records.learn({
      node,
      address: isOwn ? address : known!.address,
      phase,
      version: (known?.version ?? 0) + step,
      by,
      ...(zone !== undefined && { zone }),
      ...(holds && { holds }),
      ...(disks && { disks }),
      ...(known !== undefined && (mayLeave(known) || known.phase === "entering") && { wasLeaving: true }),
      ...(reason === "join abandoned" && { wasJoining: true }),
      ...(seeksCluster && records.showNoData && { seeksCluster }),
    });
    this.#changed(fx);
    if (isOwn && isRefilled(this.#own!)) this.#refilled(fx);
    if (isOwn && isRefilled(this.#own!) && reason !== "restart")
      this.#options.start.refilled(fx, known?.phase === "rebuilding");
    this.#broadcast.sendToAll();
  };

  /**
   * The value of `holds` in this node's join record. A rebuilt node has none; see ./bootstrap for nodes that return.
   */
  #announcedData(phase: Phase): TopologyRecord["holds"] {
    const { store, quarantine } = this.#options;
    if (phase !== "joining") return undefined;
    if (quarantine.hasData) return "old";
    return store.all.size > 0 ? "all" : undefined;
  }

  /**
   * The node counts now and has got its keys from the others. A quarantined key is dropped only if another owner
   * had data to send.
   */
  #refilled(fx: ReplicationEffects): void {
    const { start, quarantine, missed } = this.#options;
    if (quarantine.hasData) start.restoreLastCopies(fx);
    quarantine.drop(fx);
    missed.markHandled(fx);
  }

  #changed(fx: ReplicationEffects): void {
    fx.record({ kind: "topology", records: this.#options.records.all });
    this.#driver.ringChanged();
  }

  /**
   * Learns the records of another node. Others cannot know a newer record of this node, unless this node has forgotten
   * it.
   */
  #learn(fx: ReplicationEffects, received: readonly TopologyRecord[], notes: unknown): void {
    const { records, missed } = this.#options;
    missed.learn(fx, notes);
    this.#abandoned.veto(fx, received);
    let before = this.#own!;
    const ownDisks = recordIn(received, before.node)?.disks;
    const { isWithoutCluster } = this;
    const known = records.all;
    const news = (Array.isArray(received) ? received : []).filter((record) => records.learn(record));
    if (news.length > 0) this.#changed(fx);
    if (this.#own === before && isRefilled(before) && this.#options.zoneChanges.hasChangedSince(known)) {
      fx.rare.reached("a member's zone changed under a serving node");
      this.#transition(fx, "rebuilding", "changed ring", { holds: "all" });
      before = this.#own;
    }
    if (isVeto(before, this.#own!)) before = this.#own!;
    if (this.#own !== before && this.#own!.by === before.node)
      this.#goBack(fx, this.#options.oldCopy.purgeWithoutVote());
    if (this.#own !== before) return this.#lostData.onNewerRecord(fx);
    const isComing = before.phase === "joining" || isReturning(before);
    if (missed.isOutdated && isComing && !this.#isLeaving) return this.#lostData.rejoin(fx);
    this.#lostData.onDisks(fx, ownDisks);
    if (news.length === 0) return;
    const wasKnown = new Set(known.map(({ node }) => node));
    const counted = news.filter((record) => isCounted(record) && !wasKnown.has(record.node));
    if (this.#own !== before) this.#lostData.onNewerRecord(fx);
    else this.#bootstrap.met(fx, counted, isWithoutCluster);
  }

  /** This node has found that it runs on an old copy of its directory. A leave begins again after the resync. */
  #goBack(fx: ReplicationEffects, rollback: Rollback | null): void {
    if (rollback === null) return;
    fx.rare.reached("a start on an old copy of the directory");
    this.#isLeaving = false;
    this.#options.abandonWork(fx);
    this.#options.start.wentBack(fx, rollback);
    this.#transition(fx, isCounted(this.#own!) ? "rebuilding" : "joining", "lost data");
  }

  /** A leave that has waited for the first exchange of records begins now. */
  #recordsExchanged(fx: ReplicationEffects): void {
    if (this.#hasExchanged) return;
    this.#hasExchanged = true;
    if (this.#isLeaving && isCounted(this.#own!)) this.leave(fx);
  }

  /** The first serving node evicts nodes that left or are gone for good without a record that says so. */
  #adoptOrphans(fx: ReplicationEffects): void {
    const { records, view, node, config, audience } = this.#options;
    // Each change of a member makes a new audience, and is followed by a tick.
    const isChecked = this.#checked?.revision === records.revision && this.#checked.audience === audience();
    if (isChecked && this.#orphans.size === 0) return;
    this.#checked = { revision: records.revision, audience: audience() };
    for (const record of records.all) {
      const { node: about, by, phase } = record;
      const status = view.status(about);
      // A joining or exiting node that died blocks writes, because they also need a quorum that includes it. If it
      // comes back, it joins again.
      const isLost = status === "dead" && !isCounted(record);
      const isGone = phase !== "left" && about !== node && (status === "left" || isLost || isEvicted(record));
      const isCaredFor = isAbandoning(record) || (isGone && by !== about && isReachable(view, node, by));
      if (!isGone || isCaredFor) {
        if (this.#orphans.size > 0) this.#orphans.delete(about);
        continue;
      }
      const since = this.#orphans.get(about);
      if (since !== undefined && since > fx.now) continue;
      this.#orphans.set(about, fx.now + config.requestTimeout);
      if (since === undefined) continue;
      if (this.#isFirst) this.#adopt(fx, record);
      // The leave may have ended without this node, and then nobody has a reason to tell it.
      else if (status === "left" && by === about) for (const other of audience()) this.#broadcast.ask(other);
    }
  }

  #adopt(fx: ReplicationEffects, record: TopologyRecord): void {
    if (record.phase === "left") return;
    if (record.phase === "joining") return this.#abandoned.propose(fx, record.node);
    const phase = record.phase === "exiting" ? "exiting" : "leaving";
    this.#transition(fx, phase, "evicted", { node: record.node });
  }
}

/** True when the node has got its keys from the other owners. */
const isRefilled = ({ phase }: TopologyRecord) => phase === "entering" || phase === "serving";
