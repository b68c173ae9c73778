/**
 * Abandoned joins: how the cluster gives up the join of a node that seems dead.
 *
 * While a node joins, writes need W of the owners without it (O) and W of those with it (P); see ./placements. So a
 * dead joiner must go. But it may only be cut off, and enter on the other side. If this side went back to O alone, its
 * quorums would not meet those of P. So the *voters* decide: all nodes that count and are not evicted.
 *
 * ```
 * version    the joiner raises    the others raise
 * v          joining
 * v + 1      entering             exiting, the proposal: reads and writes are placed as for `joining`
 * v + 2      serving              left, when every voter holds the proposal; or entering, a voter's veto
 * v + 3      joining, if it hears of the proposal or of `left` before it serves
 * ```
 *
 * A voter stays with the record of version v + 1 that it hears first, and has it on its disk before it answers. If that
 * is the proposal, it does not acknowledge `entering`. If it is `entering`, it answers the proposal with a veto. With
 * R + W > N, every read then meets every acknowledged write:
 *
 * 1. `serving` needs a voter that heard `entering` first, and `left` needs that there is none. So at most one of them
 *    is raised, and writes to P alone never coexist with writes to O alone. An entering node does not begin to leave,
 *    because a restart would then make it serve without a voter.
 * 2. Without `left`, the proposal is just `joining`, and no voter goes back to it from `entering`. So the argument of
 *    ./placements holds as it is.
 * 3. With `left`, every write has W of O, and meets each read of O. A read of P cannot complete: all of P but the
 *    joiner are voters, and refuse it. With R = 1 the joiner would be a quorum alone, so it is not asked until it serves.
 * 4. A new join outranks a `left` that is still under way, which is then the ring at rest before that join.
 *
 * An epoch is a sum, so the side that is wrong about the joiner may have an equal or a higher one. The refusals of 2 and
 * 3 therefore look at the owners that a read names (`contradicts`). For the same reason, a node that finishes another
 * one's proposal does not raise it again: it would outrank `entering` without a vote.
 *
 * A dead joiner alone delays `left` by one round trip. A silent voter delays it until that voter returns or is evicted.
 * Fewer votes would not do, because any one voter may have heard `entering`. With R + W ≤ N there is no promise to keep,
 * and the join is given up at once.
 */
import type { NodeId } from "../../../../ids.ts";
import { internal } from "../../../../node/outbox.ts";
import type { ReplicationEffects } from "../effects.ts";
import { isReachable } from "../reach.ts";
import type { RebalanceOptions } from "./options.ts";
import type { BlockedJoin } from "./progress.ts";
import { isAbandoning, isCounted, isEvicted, recordIn, type TopologyRecord } from "./records.ts";
import type { TopologyBroadcast } from "./topology-broadcast.ts";
import type { Reason, Transition } from "./transitions.ts";

interface AbandonedJoinsOptions extends RebalanceOptions {
  readonly broadcast: TopologyBroadcast;
  readonly transition: Transition;
  /** True for the node that finishes the proposals of others. */
  readonly isFirst: () => boolean;
}

const isVoter = (record: TopologyRecord): boolean => isCounted(record) && !isEvicted(record);

/** True when `after` only repeats `entering`. The joiner never does that itself, so it has forgotten nothing. */
export const isVeto = (before: TopologyRecord, after: TopologyRecord): boolean =>
  before.phase === "entering" && after.phase === "entering" && after.version === before.version + 1;

export class AbandonedJoins {
  readonly #options: AbandonedJoinsOptions;

  constructor(options: AbandonedJoinsOptions) {
    this.#options = options;
  }

  get blocked(): readonly BlockedJoin[] {
    const { records, view, node } = this.#options;
    return records.unfinished.filter(isAbandoning).flatMap(({ node: joiner }) => {
      const silent = this.#otherVoters.filter((voter) => !isReachable(view, node, voter));
      return silent.length === 0 ? [] : { joiner, silent };
    });
  }

  propose(fx: ReplicationEffects, joiner: NodeId): void {
    const { config, transition } = this.#options;
    if (config.r + config.w <= config.n) this.#giveUp(fx, joiner, "evicted");
    else transition(fx, "exiting", "join abandoned", { node: joiner });
  }

  /** Asks for the missing votes, and ends the joins for which all are there. */
  tick(fx: ReplicationEffects): void {
    const { records, node, broadcast, isFirst } = this.#options;
    for (const record of records.unfinished) {
      if (!isAbandoning(record) || record.node === node || (record.by !== node && !isFirst())) continue;
      const missing = this.#otherVoters.filter((voter) => !broadcast.agrees(voter));
      if (missing.length === 0) this.#giveUp(fx, record.node, "owners agreed");
      for (const voter of missing) if (!broadcast.knows(voter, records.epoch)) broadcast.ask(voter);
    }
  }

  /** Outranks each proposal whose joiner has reached this voter first. Must be called before `received` is learned. */
  veto(fx: ReplicationEffects, received: unknown): void {
    const { records, node: self, transition } = this.#options;
    for (const { node, phase, version, holds } of records.unfinished) {
      if (node === self || (phase !== "joining" && phase !== "entering")) continue;
      const other = recordIn(received, node);
      if (other?.version === version && isAbandoning(other) && isVoter(records.get(self)!))
        transition(fx, phase, "join upheld", { node, by: node, holds });
    }
  }

  /** True when the sender of `received` would take an acknowledgement for a vote that this node has not given. */
  objectsTo(received: readonly TopologyRecord[]): boolean {
    if (!Array.isArray(received)) return false;
    return received.some((other: TopologyRecord) => {
      const known = this.#options.records.get(other.node);
      if (known === undefined) return false;
      if (isAbandoning(other)) return known.version > other.version;
      return other.phase === "entering" && !isCounted(known);
    });
  }

  /**
   * True when no single step leads from this node's `owners` of a key to those that a read has `asked`. Either the
   * reader counts a node that was taken off the ring, or it skips an owner that no newcomer has displaced.
   */
  contradicts(owners: readonly NodeId[], asked: readonly NodeId[]): boolean {
    const { records } = this.#options;
    const uncounted = asked.map((node) => records.get(node)).filter((each) => !each || !isCounted(each));
    if (uncounted.length > 0) return uncounted.some((each) => each !== undefined && each.by !== each.node);
    return owners.some((owner) => !asked.includes(owner) && records.get(owner)!.phase !== "leaving");
  }

  /** The joiner cannot report this end of its move, so this node does. */
  #giveUp(fx: ReplicationEffects, joiner: NodeId, reason: Reason): void {
    const { records, transition } = this.#options;
    transition(fx, "left", reason, { node: joiner });
    const move = { about: joiner, kind: "join", phase: "given up", epoch: records.epoch } as const;
    fx.local("move", internal, { ...move, isOnRing: false });
  }

  get #otherVoters(): NodeId[] {
    const { records, node: self } = this.#options;
    return records.all.filter((record) => record.node !== self && isVoter(record)).map(({ node }) => node);
  }
}
