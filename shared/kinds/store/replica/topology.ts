/**
 * Data that the replica derives from its membership: the addresses of all nodes, the members that a restarted node
 * looks for, and the nodes that replication may ask. It is updated when membership changes, and read in every step.
 *
 * This module knows who is present, not who counts for quorums. A dead node keeps its place in the ring, because
 * otherwise every crash would move keys that the next restart moves back. A new node gets its place step by step. Both
 * are handled by replication/rebalance.
 */
import type { Key, NodeId } from "../../../ids.ts";
import { isActive } from "../membership/claims.ts";
import type { Membership } from "../membership/membership.ts";
import type { Claim, Member } from "../membership/types.ts";
import type { Rebalancer } from "../replication/rebalance/rebalancer.ts";
import type { OldCopy } from "../replication/rebalance/old-copy.ts";
import type { Placements } from "../replication/rebalance/placements.ts";
import { isStaying, type Records } from "../replication/rebalance/records.ts";
import type { Start } from "../replication/rebalance/start.ts";
import type { ClusterView, Placement, RingVersions } from "../replication/types.ts";
import type { Ring } from "../ring/ring.ts";
import type { Destination } from "../../../node/types.ts";

export class Topology {
  readonly #node: NodeId;
  #present: readonly NodeId[];
  #reachable: readonly NodeId[] = [];
  #destinations = new Map<NodeId, Destination>();
  /** The members that were last made durable. */
  #kept: readonly Claim[] = [];

  constructor(node: NodeId) {
    this.#node = node;
    this.#present = [node];
  }

  /** All members that have not left, including this node, by name. */
  get present(): readonly NodeId[] {
    return this.#present;
  }

  /** Members that are alive or suspected, without this node, by name. */
  get reachable(): readonly NodeId[] {
    return this.#reachable;
  }

  destination(node: NodeId): Destination | undefined {
    return this.#destinations.get(node);
  }

  /** `members` must be sorted by name. Returns the nodes that have become reachable. */
  update(members: readonly Member[]): NodeId[] {
    this.#destinations = new Map(members.map(({ node, address }) => [node, { node, address }]));
    this.#present = members.filter(({ status }) => status !== "left").map(({ node }) => node);
    const before = new Set(this.#reachable);
    this.#reachable = members
      .filter(({ node, status }) => node !== this.#node && isActive(status))
      .map(({ node }) => node);
    return this.#reachable.filter((node) => !before.has(node));
  }

  /** The members to make durable. Null when no member joined, left or changed its address since the last call. */
  takeChanged(members: readonly Member[]): readonly Claim[] | null {
    const from = this.#node;
    const others = members.filter(({ node }) => node !== from);
    const isKept = ({ node, address, status }: Member, index: number): boolean => {
      const kept = this.#kept[index]!;
      return (
        kept.node === node && kept.address === address && (kept.status === "left") === (status === "left")
      );
    };
    if (others.length === this.#kept.length && others.every(isKept)) return null;
    this.#kept = others.map(({ node, address, status, incarnation }) => ({
      node,
      address,
      status,
      incarnation,
      from,
    }));
    return this.#kept;
  }
}

interface ViewedParts {
  readonly membership: Membership;
  readonly records: Records;
  readonly placements: Placements;
  readonly rebalancer: Rebalancer;
  readonly start: Start;
  readonly oldCopy: OldCopy;
}

/**
 * The cluster as replication sees it, always up to date. A node with a place on the ring counts as alive even if no
 * rumour has named it yet, because another node has met it.
 */
export class LiveView implements ClusterView {
  readonly #node: NodeId;
  readonly #parts: ViewedParts;

  constructor(node: NodeId, parts: ViewedParts) {
    this.#node = node;
    this.#parts = parts;
  }

  get ring(): Ring {
    return this.#parts.placements.everybody;
  }

  placement(key: Key, n: number): Placement {
    return this.#parts.placements.of(key, n);
  }

  behind(_epoch: number, from: NodeId): void {
    this.#parts.rebalancer.behind(from);
  }

  contradicts(owners: readonly NodeId[], asked: readonly NodeId[]): boolean {
    return this.#parts.rebalancer.contradicts(owners, asked);
  }

  ringVersions(): RingVersions {
    return Object.fromEntries(this.#parts.records.all.map(({ node, version }) => [node, version]));
  }

  isWithoutCluster(): boolean {
    return this.#parts.rebalancer.isWithoutCluster && !this.isAsking();
  }

  entering(): readonly NodeId[] {
    const { membership, records } = this.#parts;
    return membership
      .members()
      .filter(({ node, status }) => isActive(status) && (records.get(node)?.phase ?? "joining") === "joining")
      .map(({ node }) => node);
  }

  isJoining(): boolean {
    return this.#parts.records.get(this.#node)?.phase === "joining" || this.isAsking();
  }

  isLeaving(node: NodeId): boolean {
    const record = this.#parts.records.get(node);
    return record !== undefined && !isStaying(record);
  }

  isAsking(): boolean {
    return this.#parts.start.isAsking;
  }

  awaitsCheck(): boolean {
    return this.#parts.oldCopy.isWaiting;
  }

  mayVote(members: readonly NodeId[]): boolean {
    return this.#parts.oldCopy.mayVote(members);
  }

  holdsKeysBack(): boolean {
    return this.#parts.start.holdsKeysBack;
  }

  awaitedBy(node: NodeId): readonly NodeId[] {
    return this.#parts.rebalancer.awaitedBy(node);
  }

  status(node: NodeId): Member["status"] | undefined {
    const { membership, records } = this.#parts;
    return membership.member(node)?.status ?? (records.hasPlace(node) ? "alive" : undefined);
  }
}
