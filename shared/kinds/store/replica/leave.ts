/**
 * The leave of a node: decides how long it goes on, and how it has ended.
 *
 * A leave has no time limit. It goes on while keys move anywhere in the cluster, because it may have to wait for other
 * owners and for other joins and leaves. To see that, the node asks all others once a second. It ends in one of three ways:
 *
 * - `left`: the new owners have the keys and know it. The node announces that it has left.
 * - `failed`: nothing has moved for a while, or no reachable node can take over. The node announces nothing, because
 *   the others would go on without its keys and answer "not found". To them it is a node that is down.
 * - `stopped`: all other nodes have left or are leaving too, so there is nobody to wait for. The node keeps its place
 *   and its keys for the next start. A node without keys also stops like this instead of failing.
 *
 * A node that withholds keys after a recovery has not left while it does so, because they may be the last copies.
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import type { ReplicationEffects } from "../replication/effects.ts";
import { hasData, isCounted, isStaying, type TopologyRecord } from "../replication/rebalance/records.ts";
import { aboutTopology } from "../replication/rebalance/about.ts";
import type { TopologyMessage } from "../replication/messages.ts";
import { neededVotes } from "../strong/needed-votes.ts";
import type { StrongStore } from "../strong/store.ts";
import { internal } from "../../../node/outbox.ts";
import type { Parts } from "./parts.ts";

/** Time between two checks of the progress. A stall is counted in rounds, so a node's own pause does not count. */
const roundTime: TimeMs = 1_000;
/** A leave fails after this long without progress. */
const stallTime: TimeMs = 10_000;
/** Time for work on which no data depends: requests under way, handing over a leadership, telling the last node. */
const closingTime: TimeMs = 2_000;
/** Added on slow links: those of a forwarded request. */
const closingRoundTrips = 4;

export interface LeaveEnd {
  readonly outcome: "left" | "failed" | "stopped";
  /** What the operator must know about the keys; null when the others have them. */
  readonly advice: string | null;
  /** Says that a Raft group has no quorum without this node; null when all have one. */
  readonly voteWarning: string | null;
}

export interface LeaveOptions {
  readonly node: NodeId;
  readonly parts: Parts;
  readonly strong: StrongStore;
  readonly fx: ReplicationEffects;
}

export class Leave {
  /** Null while the leave goes on. */
  end: LeaveEnd | null = null;
  readonly #options: LeaveOptions;
  /** False for a node that was still joining: no read depends on it. */
  readonly #hadKeys: boolean;
  /** The nodes that were reachable at some time during the leave. They are waited for when they fall silent. */
  readonly #met = new Set<NodeId>();
  /** The number of keys that each other node has handed over in its life, as it last said. */
  readonly #handedOver = new Map<NodeId, number>();
  /** The epoch at which this node's record first said `left`, and whether another node has that record. */
  #leftAt = Infinity;
  #isConfirmed = false;
  #roundAt: TimeMs;
  #rounds = 0;
  #stalledRounds = 0;
  #lastProgress = "";
  /** Leaving nodes of 0.10.6 and earlier pass hints back, so only a new low is progress. */
  #fewestHints = Infinity;
  #closeAt: TimeMs = Infinity;

  constructor(options: LeaveOptions) {
    const { parts, strong, fx } = options;
    this.#options = options;
    this.#hadKeys = isCounted(this.#own);
    this.#roundAt = fx.now + roundTime;
    parts.coordinator.leave();
    parts.hints.leave();
    strong.leave();
  }

  get deadline(): TimeMs {
    return Math.min(this.#roundAt, this.#closeAt);
  }

  /** Empty in the first second, in which most leaves end. */
  get waitsFor(): readonly string[] {
    if (this.end !== null || this.#rounds === 0) return [];
    const { node } = this.#options;
    const what = this.#isHandedOver
      ? "another node has its Raft vote and its hints"
      : "the others have its keys";
    return [`${node} is leaving, and ends when ${what}. If you end it sooner, keep its data folder.`];
  }

  /** What the operator must know if the process ends now; null when the others have all keys. */
  get advice(): string | null {
    const { withholding } = this;
    if (withholding !== null)
      return `${this.#options.node} has not left the cluster, because ${withholding}. Keep its data directory.`;
    if (this.#isHandedOver && this.#hints === 0) return null;
    return `${this.#options.node} has not left the cluster: ${this.#obstacle}. Keep its data folder. Start it again and repeat the leave, or take it out if its copies may be lost.`;
  }

  /** Why the node's withheld keys keep it from leaving, and what to do, to follow "because"; null without such keys. */
  get withholding(): string | null {
    const { start, topology } = this.#options.parts;
    if (start.withheld === 0) return null;
    const absent = this.#staying.filter((node) => !topology.reachable.includes(node));
    const step =
      absent.length === 0
        ? "Let it finish its resync first"
        : `Start ${listed(absent)} first, or evict a node that is gone for good with "lightcone cluster evict ${absent[0]}"`;
    return `it withholds ${plural(start.withheld, "key")} of which it may have the only replica. ${step}`;
  }

  get progress(): { unsent: number; keys: number; hints: number; waitingFor: readonly NodeId[] } {
    const keys = this.#options.parts.store.all.size;
    return { unsent: this.#keysToSend, keys, hints: this.#hints, waitingFor: this.#awaited };
  }

  /** Begins the decommission, as soon as a reachable node can take over. Called in every step. */
  begin(): void {
    if (isStaying(this.#own)) this.#options.parts.rebalancer.leave(this.#options.fx);
  }

  acknowledged(from: NodeId, { of, handedOver }: Extract<TopologyMessage, { kind: "TOPOLOGY_ACK" }>): void {
    if (of >= this.#leftAt) this.#isConfirmed = true;
    if (typeof handedOver === "number") this.#handedOver.set(from, handedOver);
  }

  /** Called at the end of every step. Sets `end` when the node may stop. */
  check(): void {
    const { parts, strong, fx } = this.#options;
    for (const node of parts.topology.reachable) this.#met.add(node);
    if (this.#own.phase === "left") this.#leftAt = Math.min(this.#leftAt, parts.records.epoch);
    if (fx.now >= this.#roundAt) this.#nextRound();
    if (this.#mustWait) {
      this.#closeAt = Infinity;
      if (this.#hasStalled) this.#finish();
      return;
    }
    this.#closeAt = Math.min(
      this.#closeAt,
      fx.now + closingTime + closingRoundTrips * (parts.config.roundTrip ?? 0),
    );
    const isDone = parts.rebalancer.isOut && parts.coordinator.isIdle && parts.hints.isDone && strong.mayStop;
    if (isDone || fx.now >= this.#closeAt) this.#finish();
  }

  /** Why the leave is not complete, as a part of a sentence. */
  get #obstacle(): string {
    const { unsent, keys, hints, waitingFor } = this.progress;
    const awaited = waitingFor.join(", ");
    if (unsent === 0 && hints === 0)
      return `it has no more keys to send, but ${awaited || "the others"} did not confirm its leave`;
    const kept = [
      ...(unsent > 0 ? [`${unsent} of its ${keys} keys`] : []),
      ...(hints > 0 ? [`${hints} ${hints === 1 ? "hint" : "hints"}`] : []),
    ];
    const verb = unsent === 0 && hints === 1 ? "was" : "were";
    return `${kept.join(" and ")} ${verb} not handed over${awaited && `, and it was waiting for ${awaited}`}`;
  }

  get #own(): TopologyRecord {
    return this.#options.parts.records.get(this.#options.node)!;
  }

  /** The other nodes that keep their places on the ring, or are getting one. */
  get #staying(): NodeId[] {
    const { node, parts } = this.#options;
    return parts.records.all
      .filter((other) => other.node !== node && isStaying(other))
      .map(({ node }) => node);
  }

  get #isHandedOver(): boolean {
    const { node, phase, by } = this.#own;
    return !this.#hadKeys || (phase === "left" && (this.#isConfirmed || by !== node));
  }

  /** True while a node that stays can still take over keys, hints or a vote. */
  get #mustWait(): boolean {
    const { parts } = this.#options;
    if (!this.#staying.some((node) => this.#met.has(node))) return false;
    // A node that is being refilled needs another one that has data to carry out its leave.
    if (!this.#isHandedOver) return hasData(this.#own) || !parts.rebalancer.isOut || !isCounted(this.#own);
    return !parts.hints.isDone || this.#neededVotes.some(({ canMove }) => canMove);
  }

  /** While all awaited nodes are reachable, a lost message gets the time to be sent again twice. */
  get #hasStalled(): boolean {
    const { parts } = this.#options;
    const stalled = this.#stalledRounds * roundTime;
    if (stalled < stallTime) return false;
    return (
      stalled > 3 * parts.config.requestTimeout ||
      this.#awaited.some((node) => !parts.topology.reachable.includes(node))
    );
  }

  get #neededVotes(): ReturnType<typeof neededVotes> {
    const { parts, strong } = this.#options;
    return neededVotes(strong, parts.topology.reachable, (node) => parts.records.hasPlace(node));
  }

  get #hints(): number {
    return this.#options.parts.hints.progress().reduce((sum, { keys }) => sum + keys, 0);
  }

  get #keysToSend(): number {
    const { handover, store } = this.#options.parts;
    if (!this.#hadKeys || !isCounted(this.#own)) return 0;
    return handover.unsent(this.#own) ?? store.all.size;
  }

  /** The nodes that must still take keys or answer. */
  get #awaited(): readonly NodeId[] {
    const { node, parts } = this.#options;
    const move = parts.rebalancer.topology.moves.find(({ about }) => about === node);
    const awaited = new Set([...parts.handover.receivers(node), ...(move?.waitingFor ?? [])]);
    awaited.delete(node);
    return awaited.size > 0 ? [...awaited].sort() : this.#staying;
  }

  #nextRound(): void {
    const { fx, parts } = this.#options;
    const { records, handover, topology, missed, start } = parts;
    this.#roundAt = fx.now + roundTime;
    this.#rounds += 1;
    const hints = this.#hints;
    this.#fewestHints = Math.min(this.#fewestHints, hints);
    const own = [handover.sent, this.#fewestHints, start.withheld];
    const progress = [records.epoch, ...own, ...this.#handedOver.values()].join();
    this.#stalledRounds = progress === this.#lastProgress ? this.#stalledRounds + 1 : 0;
    this.#lastProgress = progress;
    if (this.#stalledRounds === 0 && !this.#isHandedOver) fx.local("leave-progress", internal, this.progress);
    for (const to of topology.reachable)
      fx.send(
        to,
        {
          kind: "TOPOLOGY",
          epoch: records.epoch,
          records: records.all,
          ...missed.wireFields,
          ...start.wireFields,
        },
        aboutTopology,
      );
  }

  #finish(): void {
    const { node } = this.#options;
    const groups = this.#neededVotes.map(({ group }) => group);
    const voteWarning =
      groups.length === 0
        ? null
        : `Raft ${groups.length === 1 ? "group" : "groups"} ${groups.join(", ")} cannot reach a quorum without the vote of ${node}. Keep its data folder: strong requests fail until enough voters run again.`;
    this.end = { ...this.#result, voteWarning };
  }

  get #result(): Pick<LeaveEnd, "outcome" | "advice"> {
    const { node, parts } = this.#options;
    const isEmpty = parts.store.all.size === 0 && this.#hints === 0 && parts.start.withheld === 0;
    if (this.#staying.length === 0 || (!this.#hadKeys && this.#own.phase !== "left")) {
      const advice = `No running node stays to take over the keys of ${node}. Keep its data folder for the next start.`;
      return { outcome: "stopped", advice: isEmpty ? null : advice };
    }
    const { advice } = this;
    if (advice === null) return { outcome: "left", advice };
    // A node that was still joining keeps nobody waiting.
    if (this.#isHandedOver && this.#hints === 0) return { outcome: "stopped", advice };
    if (!isEmpty) return { outcome: "failed", advice };
    return {
      outcome: "stopped",
      advice: `${node} has no keys to hand over, but the others have not confirmed its leave. Start it again, or take it out.`,
    };
  }
}
