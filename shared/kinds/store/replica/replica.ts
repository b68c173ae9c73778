/**
 * One node: combines membership, ring, coordinator, handover and Raft behind one step.
 *
 * `step(input, now)` is the whole interface. It reads no clock, does no I/O and takes random numbers only from its
 * seed. So the same inputs give the same outputs byte for byte, in a process or in a simulator. The duties of the host
 * are listed in shared/node/types and ./types.
 *
 * How the parts work together:
 *
 * - Membership decides who is on the ring, and a changed ring starts a handover.
 * - When membership finds that a node is dead or gone, requests to that node have failed.
 * - Each message that arrives, of any kind, is a sign of life of its sender.
 *
 * Source: DeCandia et al. 2007, "Dynamo", §4; the shape of the interface after etcd's raft ("Ready").
 */
import { Broadcast, type BroadcastEffects } from "../broadcast/broadcast.ts";
import { noRarePaths, type RarePaths } from "../../../buggify.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { KeyState } from "../../../clock/dotted.ts";
import type { Key, NodeId, RequestId, TimeMs } from "../../../ids.ts";
import type { Member, MembershipEffects, MembershipMessage, Rumour } from "../membership/types.ts";
import type { KeyRanges } from "../replication/anti-entropy/ranges.ts";
import type { CleanupProgress } from "../replication/cleanup.ts";
import type { ReplicationEffects } from "../replication/effects.ts";
import type { HintProgress } from "../replication/hinted-handoff.ts";
import type { DiskFields, ReplicationMessage } from "../replication/messages.ts";
import type { TopologyView } from "../replication/rebalance/progress.ts";
import { isCounted } from "../replication/rebalance/records.ts";
import type { StartReport } from "../replication/rebalance/start.ts";
import type { ClientRequest, Hint, OperationLogItem, ReplicationConfig } from "../replication/types.ts";
import type { Ring } from "../ring/ring.ts";
import type { Zones } from "../ring/zones.ts";
import { belongsToRaft } from "../tables/modules/strong.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import type { LocalSnapshot } from "../cluster-snapshots/cut.ts";
import { Cutter, isPartMessage } from "../cluster-snapshots/cutter.ts";
import type { StrongStore } from "../strong/store.ts";
import { isStrongMessage } from "../strong/types.ts";
import type { Detail } from "../../../events/event.ts";
import type { Destination, Envelope, NodeCore, Obstacle } from "../../../node/types.ts";
import { internal } from "../../../node/outbox.ts";
import { RequestOptions } from "./request-options.ts";
import { hasRoomFor } from "./admission.ts";
import { aboutMessage, receivedDetail, startDetail } from "./describe.ts";
import {
  applicationEffects,
  cutterEffects,
  membershipEffects,
  OutboxEffects,
  strongEffects,
} from "./effects.ts";
import { Calls } from "./calls.ts";
import { Leave } from "./leave.ts";
import { StoreOutbox } from "./outbox.ts";
import { Parts } from "./parts.ts";
import { Readiness } from "./readiness.ts";
import { StepNotes } from "./step-notes.ts";
import { StrongRequests } from "./strong-requests.ts";
import { TreeReports } from "./tree-reports.ts";
import type {
  DataRequest,
  Input,
  MessageBody,
  Output,
  ReplicaConfig,
  Restored,
  StoreCommand,
  StoreRequest,
} from "./types.ts";

const strangersMax = 1_000;
/** The messages with which a node passes requests on, or reads the copies of others. */
const withoutOwnKeys: ReadonlySet<string> = new Set<ReplicationMessage["kind"]>([
  "FORWARD",
  "FORWARD_REPLY",
  "READ_REPLY",
  "REPLICATE_ACK",
  "STALE",
]);

export interface StoreView {
  readonly members: readonly Pick<Member, "node" | "status" | "incarnation">[];
  /** The nodes on its ring. */
  readonly ring: readonly NodeId[];
  readonly virtualNodes: number;
  readonly zones?: Zones;
  /** All keys that it holds. */
  readonly keys: readonly (readonly [Key, KeyState])[];
}

export class Replica implements NodeCore<MessageBody, StoreRequest, StoreCommand> {
  readonly #config: ReplicaConfig;
  readonly #out: StoreOutbox;
  readonly #options = new RequestOptions();
  readonly #parts: Parts;
  readonly #application: Broadcast;
  readonly #calls: Calls;
  readonly #strong: StrongRequests;
  readonly #cutter: Cutter;
  readonly #readiness: Readiness;
  readonly #treeReports: TreeReports;
  /** The saved rows of Raft, until the first step has used them. */
  readonly #raftRows: Mutation[];
  readonly #rare: RarePaths;
  readonly #membershipEffects: MembershipEffects;
  readonly #replicationEffects: ReplicationEffects;
  readonly #applicationEffects: BroadcastEffects;
  /** Detail of the "start" event, until the first step has emitted it. */
  #start: Detail | null;
  /** Calculated when it is first read after a step, because only a step can change it. */
  #deadline: TimeMs | null | undefined;
  /** The same for replication. It is kept through a step of gossip that changes no member. */
  #partsDeadline: TimeMs | undefined;
  #membershipVersion = -1;
  /** The revision of the ring's records that the other parts have already processed. */
  #revision = -1;
  /** The message that is being handled. An answer to a node that is not a member yet goes to its sender's address. */
  #envelope: Envelope | null = null;
  /** Addresses of senders that no rumour has named yet. */
  readonly #strangers = new Map<NodeId, string>();
  #leave: Leave | null = null;
  #hasLeft = false;
  #zoneRefusal: string | null;

  /** Throws a RangeError when the configuration is not valid. */
  constructor(config: ReplicaConfig, restored: Restored, now: TimeMs) {
    const { node } = config;
    const rare = config.rare ?? noRarePaths;
    this.#config = config;
    this.#rare = rare;
    this.#out = new StoreOutbox(config, restored, now);
    this.#parts = new Parts(config, restored, this.#out, now, (other) => this.#readiness.awaits(other));
    this.#treeReports = new TreeReports(this.#parts);
    this.#application = new Broadcast(node, restored.broadcast);
    const rows = Map.groupBy(restored.tables ?? [], ({ module }) => belongsToRaft(module));
    this.#calls = new Calls(config, rows.get(false) ?? [], restored, this.#out);
    const strong = strongEffects(config, this.#out, rare, this.#parts, (to) => this.#findDestination(to));
    this.#strong = new StrongRequests(config, this.#out, this.#parts, this.#calls, strong);
    this.#readiness = new Readiness(config, this.#parts, this.#strong.store);
    this.#raftRows = rows.get(true) ?? [];
    this.#cutter = new Cutter(
      this.#raftRows,
      cutterEffects(node, this.#out, this.#parts, this.#strong, this.#calls),
    );
    const { coordinator, oldCopy, store } = this.#parts;
    const destination = (to: NodeId) => this.#destination(to);
    this.#replicationEffects = new OutboxEffects(this.#out, rare, destination, this.#strong.store, oldCopy);
    this.#membershipEffects = membershipEffects(this.#out, (gone) => {
      // A dead verdict does not say which messages arrived: a node that was only paused may have received them all.
      if (gone !== node) coordinator.unreachable(this.#replicationEffects, gone, []);
    });
    this.#applicationEffects = applicationEffects(node, this.#out, rare, this.#parts, destination);
    this.#start = startDetail(config, restored, store.all.size);
    this.#zoneRefusal = this.#parts.zoneChanges.refusalAtStart(restored.refill);
  }

  step(input: Input, now: TimeMs): Output {
    this.#out.begin(now);
    this.#out.lab =
      this.#config.tracesDecisions?.() === true
        ? (this.#out.lab ?? new StepNotes(this.#config.tracesOptions ?? (() => false)))
        : undefined;
    this.#treeReports.begin(this.#out.lab !== undefined);
    this.#deadline = undefined;
    if (this.#zoneRefusal !== null) this.#start = null;
    if (!this.#hasLeft && this.#zoneRefusal === null) {
      if (this.#start) this.#begin(this.#start);
      const { membership, oldCopy } = this.#parts;
      const { incarnation, version } = membership;
      const { isWaiting } = oldCopy;
      this.#handle(input);
      const isSame = membership.version === version && membership.incarnation === incarnation;
      if (!isSame || !isGossip(input) || this.#leave !== null) this.#partsDeadline = undefined;
      const agreed = this.#strong.store.groups[0]?.machine.snapshotEpoch ?? 0;
      if (agreed > this.#cutter.epoch) this.#cutter.cut(agreed, null, now);
      // A node refutes a claim about an incarnation it has had by raising its own by one. If others know a higher
      // incarnation, it is from a life on another disk, or on a later state of this one.
      if (membership.incarnation > incarnation + 1)
        this.#parts.rebalancer.noteLostData(this.#replicationEffects);
      if (membership.version !== this.#membershipVersion) this.#membersChanged();
      this.#leave?.begin();
      while (this.#parts.records.revision !== this.#revision) this.#ringChanged();
      if (isWaiting) this.#resumeIfChecked();
      if (this.#leave !== null) this.#stopIfOver(this.#leave);
    }
    this.#readiness.update();
    const taken = this.#options.addedTo(this.#out.take());
    const { lab } = this.#out;
    const output = lab === undefined ? taken : this.#treeReports.addedTo(lab.addedTo(taken));
    const isSeveral = output.messages.length > 1;
    const isReversed = isSeveral && this.#rare.buggify("messages of a step in reverse order");
    return isReversed ? { ...output, messages: output.messages.toReversed() } : output;
  }

  /** When the next tick is due; null when nothing waits for a time. */
  get deadline(): TimeMs | null {
    if (this.#deadline === undefined) this.#deadline = this.#nextDeadline();
    return this.#deadline;
  }

  /** The whole clock, which must be saved. Stamps may contain less. */
  get clock(): VectorClock {
    return this.#out.stamps.all;
  }

  get phase(): NodeCore["phase"] {
    if (this.#zoneRefusal !== null) return "ended";
    if (this.#leave !== null) return this.#hasLeft ? "ended" : "leaving";
    return this.#readiness.isReady ? "ready" : "starting";
  }

  get failure(): string | null {
    const end = this.#leave?.end;
    return end?.outcome === "failed" ? end.advice : this.#zoneRefusal;
  }

  view(): StoreView {
    const members = this.members().map(({ node, status, incarnation }) => ({ node, status, incarnation }));
    const { nodes, virtualNodes, zones } = this.ring;
    return { members, ring: nodes, virtualNodes, ...(zones && { zones }), keys: [...this.keys] };
  }

  get incarnation(): number {
    return this.#parts.membership.incarnation;
  }

  /** Lifeguard's multiplier: 0 is healthy. */
  get localHealth(): number {
    return this.#parts.membership.localHealth;
  }

  /**
   * Address of another process that has the right to this node's name; null when there is none (membership/namesake).
   */
  get namesakeAt(): string | null {
    return this.#parts.membership.namesakeAt;
  }

  /** Why the node must not run with its zone; null when it may. Further inputs have no effect. */
  get zoneRefusal(): string | null {
    return this.#zoneRefusal;
  }

  /** Null until the node is asked to leave. */
  get leave(): Pick<Leave, "end" | "advice" | "progress" | "withholding"> | null {
    return this.#leave;
  }

  /** True when no request is under way here, and no leadership could be handed over. */
  get isDrained(): boolean {
    return this.#parts.coordinator.isIdle && this.#strong.store.mayStop;
  }

  /** The memory of eventual operations in flight that the host cannot count (../replication/memory). */
  get retainedBytes(): number {
    return this.#parts.memory.retainedBytes;
  }

  /** The number of keys that this life has sent to their new owners because the ring changed. */
  get keysHandedOver(): number {
    return this.#parts.handover.sent;
  }

  /** The settings of replication, with their defaults. */
  get replication(): ReplicationConfig {
    return this.#parts.config;
  }

  /** The keys that this node holds without owning them, and how far their cleanup is. */
  get cleanup(): CleanupProgress {
    return this.#parts.cleanup.progress;
  }

  /** True when a leave is over, however it has ended. The host may stop then, and further inputs have no effect. */
  get hasLeft(): boolean {
    return this.#hasLeft;
  }

  /**
   * One sentence for each thing that the node waits for now, with the way out. The host prints each new one, so a
   * sentence holds no number that keeps changing.
   */
  get waitsFor(): readonly string[] {
    return [
      ...this.#parts.start.waitsFor,
      ...this.#parts.rebalancer.waitsFor,
      ...this.#parts.memory.waitsFor,
      ...this.#strong.store.waitsFor,
      ...(this.#leave?.waitsFor ?? []),
    ];
  }

  /** What this start has decided, and why; null after an ordinary one. */
  get startReport(): StartReport | null {
    return this.#parts.start.report;
  }

  /** Why the node is not ready (./readiness); empty when it is. */
  get obstacles(): readonly Obstacle[] {
    return this.#readiness.obstacles;
  }

  /** The ring with the nodes that count for quorums. */
  get ring(): Ring {
    return this.#parts.placements.ring;
  }

  /** The state of every node on the ring, and the moves under way. */
  get topology(): TopologyView {
    return this.#parts.rebalancer.topology;
  }

  /** True when no node is joining, leaving or being rebuilt, and all reachable nodes know it. */
  get isSettled(): boolean {
    return this.#parts.rebalancer.isSettled;
  }

  get keys(): ReadonlyMap<Key, KeyState> {
    return this.#parts.store.all;
  }

  /** The Raft groups as this node sees them. */
  get strong(): Pick<StrongStore, "charter" | "groups" | "rival" | "looseRows"> {
    return this.#strong.store;
  }

  /** True when requests that name no consistency mean the replicated tables of a module, not the node's own. */
  get areTablesReplicated(): boolean {
    return this.#strong.areTablesReplicated;
  }

  /** The modules that have rows in this node's local tables, of which no other node has a replica. */
  get localModules(): readonly string[] {
    return this.#calls.modulesWithRows;
  }

  /** All known members, including this node, by node id. */
  members(): readonly Member[] {
    return this.#parts.membership.members();
  }

  rumours(): readonly Rumour[] {
    return this.#parts.membership.rumours();
  }

  /** The preference list of a key, with the configured number of replicas. */
  owners(key: Key): readonly NodeId[] {
    return this.#parts.placements.ring.owners(key, this.#config.replication.n);
  }

  /** The newest PUT, GET and DELETE operations coordinated here, oldest first. */
  operations(): readonly OperationLogItem[] {
    return this.#parts.operations.items();
  }

  /** The key ranges of this node and their Merkle trees; null while they are being built. */
  get merkle(): KeyRanges | null {
    this.#deadline = this.#partsDeadline = undefined; // Reading them may bring them up to date.
    return this.#parts.antiEntropy.upToDateRanges;
  }

  /** The ring and all digests, as a field of an event. */
  get treeReport(): Detail {
    return this.#treeReports.present;
  }

  /** The hints: writes that this node keeps for owners that cannot be reached. */
  hints(): readonly HintProgress[] {
    return this.#parts.hints.progress();
  }

  allHints(): readonly Hint[] {
    return this.#parts.hints.all();
  }

  /** The hints for this key. */
  hintsOf(key: Key): readonly Hint[] {
    return this.#parts.hints.of(key);
  }

  /** Keys with several live siblings. */
  conflicts(): readonly Key[] {
    return [...this.#parts.store.conflicts];
  }

  /** Hands over the node's data at its cut for this epoch; null when it is gone. No output depends on this. */
  takeCut(epoch: number): LocalSnapshot | null {
    return this.#cutter.take(epoch);
  }

  #nextDeadline(): TimeMs | null {
    if (this.#hasLeft) return null;
    if (this.#start) return this.#out.now;
    if (this.#zoneRefusal !== null) return null;
    const gossip = this.#config.gossip ? this.#parts.membership.deadline : Infinity;
    this.#partsDeadline ??= this.#parts.deadline;
    const earliest = Math.min(
      gossip,
      this.#leave?.deadline ?? Infinity,
      this.#partsDeadline,
      this.#strong.store.deadline,
    );
    return earliest === Infinity ? null : earliest;
  }

  #begin(detail: Detail): void {
    this.#start = null;
    this.#out.local("start", internal, detail);
    if (this.#config.gossip) this.#parts.membership.start(this.#out.now, this.#membershipEffects);
    this.#parts.ages.begin(this.#replicationEffects);
    this.#parts.rebalancer.begin(this.#replicationEffects);
    this.#membersChanged();
    this.#strong.begin(this.#raftRows.splice(0));
  }

  #handle(input: Input): void {
    const { now } = this.#out;
    const { gossip } = this.#config;
    switch (input.kind) {
      case "tick":
        if (gossip) this.#parts.membership.tick(now, this.#membershipEffects);
        this.#parts.tick(this.#replicationEffects);
        this.#strong.store.tick();
        this.#cutter.tick(now);
        this.#calls.records.expire();
        break;
      case "message":
        this.#receive(input.envelope);
        break;
      case "unreachable":
        if (gossip) this.#parts.membership.unreachable(now, input.to, this.#membershipEffects);
        if (input.to.node !== null) {
          this.#parts.oldCopy.unreachable(input.to.node);
          this.#parts.coordinator.unreachable(this.#replicationEffects, input.to.node, input.undelivered);
        }
        break;
      case "request":
        this.#request(input.id, input.request);
        break;
      case "command":
        this.#command(input.command);
        break;
      case "wall":
        this.#out.wallClock.set(now, input.offset, input.driftPpm);
        break;
      case "wall-set":
        this.#out.wallClock.correct(input.correction);
        break;
      case "wall-stop":
        this.#out.wallClock.stop(input.at);
        break;
      case "evict":
        if (!gossip) break;
        this.#parts.membership.evict(now, input.node, this.#membershipEffects);
        this.#parts.rebalancer.evict(this.#replicationEffects, input.node);
        break;
      case "leave":
        this.#readiness.leave();
        this.#leave ??= new Leave({
          node: this.#config.node,
          parts: this.#parts,
          strong: this.#strong.store,
          fx: this.#replicationEffects,
        });
        break;
      case "stranger":
        this.#out.local("stranger", internal, { from: input.from, reason: input.reason });
        break;
    }
  }

  #request(id: RequestId, request: StoreRequest): void {
    if (this.#config.tracesOptions?.() === true) this.#options.note(id, request, this.#out.now);
    switch (request.kind) {
      case "data": {
        const asked = clientRequestOf(id, request);
        if (this.#strong.isStrong(asked)) return this.#strong.request(asked);
        return this.#parts.coordinator.request(this.#replicationEffects, asked);
      }
      case "act": {
        const answer = this.#application.act(this.#applicationEffects, request.act);
        return this.#out.answer(id, answer.ok ? { ok: true, result: answer } : { ok: false, error: answer });
      }
      case "call":
        return this.#strong.call(id, request);
      case "query":
        return this.#strong.query(id, request);
      case "strong":
        return this.#strong.ask(id, request.asked, request.token);
    }
  }

  #command(command: StoreCommand): void {
    const { gossip } = this.#config;
    const { antiEntropy, membership, memory, rebalancer, seeds } = this.#parts;
    switch (command.kind) {
      case "send": {
        const to = this.#findDestination(command.to);
        if (to !== undefined) this.#out.send(to, command.body, internal);
        break;
      }
      case "compare":
        antiEntropy.compare(this.#replicationEffects, command.exchange, command.peer);
        break;
      case "retime":
        membership.retime(command.membership);
        antiEntropy.rarity = command.rarity;
        antiEntropy.skipsTurns = command.skipsRepairs === true;
        this.#parts.allowFor(command.roundTrip ?? 0);
        this.#strong.store.allowFor(command.roundTrip ?? 0);
        break;
      case "election-timeout":
        this.#strong.store.limitElectionTimeout(command.timeout);
        break;
      case "drain":
        this.#parts.coordinator.stop();
        this.#strong.store.leave();
        break;
      case "memory":
        memory.report = command;
        break;
      case "overload":
        memory.isOverloaded = command.isOverloaded;
        break;
      case "cleanup":
        this.#parts.cleanup.request();
        break;
      case "cancel-cleanup":
        this.#parts.cleanup.cancel(this.#out.now);
        break;
      case "join":
        if (gossip) membership.join(this.#out.now, command.addresses, this.#membershipEffects);
        break;
      case "unanswered":
        seeds.unanswered(command.address, command.wasRefused);
        break;
      case "answered":
        seeds.answered(command.address, command.node);
        rebalancer.tick(this.#replicationEffects);
        break;
      case "namesake":
        if (gossip) membership.metNamesake(command.address, command.isOlder);
        break;
    }
  }

  #receive(envelope: Envelope<MessageBody>): void {
    const { now } = this.#out;
    const { from, body, cut = 0 } = envelope;
    if (cut > this.#cutter.epoch) this.#cutter.cut(cut, from, now);
    const { membership, memory, missed, rebalancer, handover } = this.#parts;
    const fx = this.#replicationEffects;
    // Bodies have many shapes, so reading a field of one is slow.
    const { kind } = body;
    const about = aboutMessage(body);
    if (!membership.heard(now, from)) this.#meetStranger(from, envelope.address);
    if (kind === "TELL") {
      const stamp = this.#application.receiveTell(this.#applicationEffects, body);
      const detail = { text: body.text, ...stamp };
      return this.#out.received(envelope, about, () => detail);
    }
    this.#out.received(envelope as Envelope<typeof body>, about, receivedDetail);
    if (!hasRoomFor(memory, this.#strong.modules, body)) return;
    const part = this.#parts.for(kind, body);
    if (part === rebalancer)
      this.#zoneRefusal = this.#parts.zoneChanges.refusalBy(body as ReplicationMessage);
    if (this.#zoneRefusal !== null) return;
    this.#envelope = envelope;
    if (kind === "READ" && !rebalancer.mayAnswer(body.epoch)) {
      this.#rare.reached("a read not answered for want of data");
    } else if (part && !this.#parts.oldCopy.admits(from, body as DiskFields)) {
      this.#rare.reached("a message from an old copy of a directory");
    } else if (part && missed.bringsOldKeys(from, kind)) {
      this.#rare.reached("old keys of a node that had left");
    } else if (part && part !== rebalancer && this.#parts.start.isAsking && !withoutOwnKeys.has(kind)) {
      this.#rare.reached("a message for a node that asks about purges");
    } else if (part) {
      part.receive(fx, from, body as ReplicationMessage, about);
      if (kind === "TOPOLOGY" || kind === "TOPOLOGY_ACK") this.#readiness.recordsReceived(from, body);
      if (kind === "HANDOVER") this.#parts.cleanup.cancel(now, 1);
      if (part === handover) rebalancer.tick(fx);
      if (kind === "TOPOLOGY_ACK") this.#leave?.acknowledged(from, body);
    } else if (kind === "BROADCAST" || kind === "ORDER") {
      this.#application.receive(this.#applicationEffects, body);
    } else if (isStrongMessage(body)) {
      this.#strong.store.receive(from, body);
    } else if (this.#config.gossip && !isPartMessage(body)) {
      const sender = { node: from, address: envelope.address };
      membership.receive(now, sender, body as MembershipMessage, this.#membershipEffects);
      const { node, seeds } = this.#config;
      if (from === node && kind === "JOIN" && seeds.length === 1) rebalancer.metItself(fx);
    }
    this.#envelope = null;
  }

  /** A member joined, left, moved or changed its status. Updates the addresses and the durable list of members. */
  #membersChanged(): void {
    this.#membershipVersion = this.#parts.membership.version;
    const members = this.#parts.membership.members();
    for (const node of this.#parts.topology.update(members)) this.#parts.rebalancer.met(node);
    this.#parts.handover.tick(this.#replicationEffects);
    this.#parts.rebalancer.tick(this.#replicationEffects);
    this.#application.membersChanged(this.#applicationEffects);
    const changed = this.#parts.topology.takeChanged(members);
    if (changed) this.#out.record({ kind: "members", members: changed });
  }

  /** Requests have waited for a peer to check this node's directory. */
  #resumeIfChecked(): void {
    const { oldCopy, coordinator } = this.#parts;
    oldCopy.tick(this.#out.now);
    if (oldCopy.isWaiting) return;
    this.#partsDeadline = undefined;
    coordinator.checked(this.#replicationEffects);
  }

  /** The ring's records have changed. */
  #ringChanged(): void {
    this.#revision = this.#parts.records.revision;
    this.#parts.purge.ringChanged();
    this.#parts.cleanup.ringChanged(this.#out.now);
    this.#parts.formerMembers.ringChanged(this.#out.now);
    this.#parts.coordinator.placementChanged(this.#replicationEffects);
    this.#parts.handover.tick(this.#replicationEffects);
    this.#parts.rebalancer.tick(this.#replicationEffects);
  }

  /** The announcement is the node's last message. A node that still counts for quorums makes none. */
  #stopIfOver(leave: Leave): void {
    leave.check();
    if (leave.end === null) return;
    this.#hasLeft = true;
    const { node, gossip } = this.#config;
    const { membership, records } = this.#parts;
    if (gossip && !isCounted(records.get(node)!)) membership.leave(this.#out.now, this.#membershipEffects);
    const { voteWarning } = leave.end;
    const { failure } = this;
    this.#out.local("stop", internal, {
      ...(failure && { failure, waitingFor: leave.progress.waitingFor }),
      ...(voteWarning && { voteWarning }),
    });
  }

  /** Remembers the address of an unknown sender, because an answer may be sent later than in this step. */
  #meetStranger(node: NodeId, address: string): void {
    if (this.#strangers.size >= strangersMax) this.#strangers.clear();
    this.#strangers.set(node, address);
  }

  #destination(node: NodeId): Destination {
    const found = this.#findDestination(node);
    if (found === undefined) throw new Error(`${this.#config.node} knows no address of ${node}`);
    return found;
  }

  #findDestination(node: NodeId): Destination | undefined {
    const known = this.#parts.topology.destination(node);
    if (known) return known;
    if (this.#envelope?.from === node) return { node, address: this.#envelope.address };
    const member = this.#parts.membership.member(node);
    const address = member?.address ?? this.#parts.records.get(node)?.address ?? this.#strangers.get(node);
    return address === undefined ? undefined : { node, address };
  }
}

/** True for the frequent messages that only membership handles. */
function isGossip(input: Input): boolean {
  if (input.kind !== "message") return false;
  const { kind } = input.envelope.body;
  return kind === "PING" || kind === "ACK" || kind === "GOSSIP" || kind === "PING_REQ" || kind === "NACK";
}

/** A request may be forwarded, so it must have only the fields that other nodes know. A rest pattern is far slower. */
function clientRequestOf(id: RequestId, request: DataRequest): ClientRequest {
  const asked: Record<string, unknown> = { id };
  for (const name in request) {
    if (
      name !== "kind" &&
      name !== "isLoad" &&
      name !== "client" &&
      name !== "attempt" &&
      name !== "restore" &&
      name !== "queuedMs"
    )
      asked[name] = request[name as keyof DataRequest];
  }
  return asked as unknown as ClientRequest;
}
