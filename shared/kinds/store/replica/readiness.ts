/**
 * Readiness: whether an operator may count on this node, and so go on to stop the next one.
 *
 * A node is ready when the others reach it, it has its keys, and it has its place in each Raft group. Every message
 * travels on a connection that its sender has dialled, so the records of another node prove that it reaches this one.
 * They also say whether the cluster has Raft groups, which a node on an empty disk cannot know by itself.
 *
 * A ready node stays ready whatever happens to the others. Otherwise a lost quorum would take all nodes out of a load
 * balancer at once. It ends only when the node leaves, or finds that its own keys or its own log are gone.
 */
import type { NodeId } from "../../../ids.ts";
import type { Obstacle } from "../../../node/types.ts";
import type { ReplicationMessage } from "../replication/messages.ts";
import { isCounted } from "../replication/rebalance/records.ts";
import { isReachable } from "../replication/reach.ts";
import { asksForRaft, strongSettingsOf } from "../replication/strong-settings.ts";
import type { StrongStore } from "../strong/store.ts";
import { describeUnreadyMember } from "../strong/votes.ts";
import { listed } from "../../../text/listed.ts";
import type { Parts } from "./parts.ts";
import type { ReplicaConfig } from "./types.ts";

type Records = Extract<ReplicationMessage, { kind: "TOPOLOGY" | "TOPOLOGY_ACK" }>;

export class Readiness {
  readonly #config: ReplicaConfig;
  readonly #parts: Parts;
  readonly #strong: StrongStore;
  /** The nodes whose records have arrived in this life. */
  readonly #reachedBy = new Set<NodeId>();
  #expectsGroups: boolean;
  #isLeaving = false;
  /** The groups in which the node had its place when it was last found ready; null while it is not ready. */
  #readyIn: StrongStore["groups"] | null = null;
  /** The revision of the ring's records at the last update. */
  #revision = -1;

  constructor(config: ReplicaConfig, parts: Parts, strong: StrongStore) {
    const { consistency = "eventual", raft } = config.replication;
    this.#config = config;
    this.#parts = parts;
    this.#strong = strong;
    this.#expectsGroups = asksForRaft(consistency, raft);
  }

  get isReady(): boolean {
    return this.#readyIn !== null;
  }

  /** Empty when the node is ready. */
  get obstacles(): readonly Obstacle[] {
    return this.#readyIn === null ? [...this.#findObstacles()] : [];
  }

  /** Whether this node is starting, and has no proof yet that `other` reaches it. */
  awaits(other: NodeId): boolean {
    return this.#config.gossip && !this.isReady && other !== this.#config.node && !this.#reachedBy.has(other);
  }

  /** Called when the records of `from` have been merged. */
  recordsReceived(from: NodeId, { epoch, hasGroups }: Records): void {
    if (hasGroups === true) this.#expectsGroups = true;
    // A peer with a newer epoch sends its records next. They may show that this node's disk is old.
    if (epoch <= this.#parts.records.epoch) this.#reachedBy.add(from);
  }

  leave(): void {
    this.#isLeaving = true;
  }

  /** Called at the end of each step. */
  update(): void {
    const { groups } = this.#strong;
    const before = this.#readyIn;
    const isKept = before !== null && (before === groups || before.every((group) => groups.includes(group)));
    const { revision } = this.#parts.records;
    if (before === groups && revision === this.#revision && !this.#isLeaving) return;
    this.#revision = revision;
    const isReady = this.#isServing() && (isKept || this.#hasNoObstacle());
    this.#readyIn = isReady ? groups : null;
  }

  /** The first test is only a shortcut: a node that has started may wait for a silent one for many steps. */
  #hasNoObstacle(): boolean {
    const isAwaited = (other: NodeId): boolean => !this.#reachedBy.has(other) && this.#isReachable(other);
    if (this.#config.gossip && this.#parts.topology.reachable.some(isAwaited)) return false;
    return this.#findObstacles().next().done === true;
  }

  #isServing(): boolean {
    return !this.#isLeaving && this.#parts.records.get(this.#config.node)?.phase === "serving";
  }

  #isReachable(node: NodeId): boolean {
    return isReachable(this.#parts.view, this.#config.node, node);
  }

  *#findObstacles(): Generator<Obstacle> {
    if (this.#isLeaving) return yield { reason: "This node is leaving the cluster.", detail: "" };
    if (!this.#isServing()) yield { reason: "This node does not have its keys yet.", detail: "" };
    for (const detail of this.#parts.zoneChanges.waitsFor)
      yield { reason: "This node does not know the zones of all members yet.", detail };
    if (this.#config.gossip) yield* this.#reachObstacles();
    yield* this.#voteObstacles();
  }

  *#reachObstacles(): Generator<Obstacle> {
    const { node, address } = this.#config;
    const { records, topology, seeds, rebalancer } = this.#parts;
    // A node that was restored under a new id serves without its seeds.
    const missing =
      rebalancer.silence?.seeds ?? (seeds.silent.length >= records.all.length ? seeds.silent : []);
    if (missing.length > 0) {
      return yield {
        reason: "This node has not found its cluster.",
        detail: `Check that nodes run at ${listed(missing)}, and that they reach ${node} at ${address}.`,
      };
    }
    const counted = records.all.filter(isCounted).map((record) => record.node);
    const isSilent = (other: NodeId): boolean => other !== node && !this.#reachedBy.has(other);
    const awaited = [...new Set([...topology.reachable, ...counted])].filter(
      (other) => isSilent(other) && this.#isReachable(other),
    );
    const silent = counted.filter(isSilent);
    if (awaited.length > 0) {
      yield {
        reason: "Not all other nodes have reached this node since it started.",
        detail: `Nothing has come from ${listed(awaited)}. Check that ${address} leads to ${node} from there.`,
      };
    } else if (silent.length > 0 && 2 * silent.length >= counted.length) {
      yield {
        reason: "No majority of the cluster has reached this node since it started.",
        detail: `Start ${listed(silent)}, or evict the nodes that will not return. If they run, check that ${address} leads to ${node} from there.`,
      };
    }
  }

  *#voteObstacles(): Generator<Obstacle> {
    const { groups, rival } = this.#strong;
    if (groups.length === 0 && this.#expectsGroups)
      yield { reason: "This node is not a member of the Raft groups yet.", detail: "" };
    if (rival !== null)
      yield { reason: "This node has met Raft groups that were formed separately from its own.", detail: "" };
    for (const group of groups) {
      const { voters } = strongSettingsOf(this.#config.replication.raft);
      const reason = describeUnreadyMember(group, this.#parts.placements.everybody, voters, (node) =>
        this.#isReachable(node),
      );
      if (reason !== null) yield { reason, detail: "" };
    }
  }
}
