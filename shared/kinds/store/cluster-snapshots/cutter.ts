/**
 * The cut of a cluster snapshot on one node: the moment at which the node sets its data apart.
 *
 * Raft group 0 agrees on an epoch, and its leader cuts first. Every message carries the epoch of its sender's last cut,
 * and a node cuts before it handles a message of a newer epoch. So no message is sent after a cut and received before
 * one, even on links that lose, repeat and reorder. The epoch is durable, because a restarted node is still behind its
 * cut. Messages under way are not recorded: the sender of a write has stored it.
 *
 * A cut stays in memory until the host takes it. So a node that hears of an epoch much later writes no file.
 *
 * Source: Lai, Yang 1987, "On Distributed Snapshots".
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import { raftRow } from "../strong/rows.ts";
import type { StoreEventDetails } from "../trace/names.ts";
import type { LocalSnapshot } from "./cut.ts";

/** Between hosts, about the stored parts. The core only carries and traces these messages. */
export interface PartMessage {
  readonly kind: "PART_ASK" | "PART_REPLY";
  /** A reply has the id of its question. */
  readonly id: string;
  readonly content: unknown;
  /** Releases without cluster snapshots take the message for gossip, and find nothing to do in it. */
  readonly rumours: readonly never[];
}

export const isPartMessage = (body: { readonly kind: string }): body is PartMessage =>
  body.kind === "PART_ASK" || body.kind === "PART_REPLY";

export interface CutterEffects {
  /** The node's data at this moment. */
  picture(): LocalSnapshot;
  /** All later messages carry this epoch. */
  mark(epoch: number): void;
  save(mutation: Mutation): void;
  note(detail: StoreEventDetails["snapshot-cut"]): void;
}

const epochKey = "snapshot-epoch";
/** How long a cut waits for the host. */
const holdTime: TimeMs = 60_000;

export class Cutter {
  /** The epoch of the last cut; 0 before the first. */
  epoch: number;
  readonly #fx: CutterEffects;
  #pending: LocalSnapshot | null = null;
  #pendingUntil: TimeMs = Infinity;

  /** `saved`: the saved rows of Raft. */
  constructor(saved: readonly Mutation[], fx: CutterEffects) {
    this.epoch = Number(saved.find(({ module, key }) => module === "raft" && key === epochKey)?.row ?? 0);
    this.#fx = fx;
    fx.mark(this.epoch);
  }

  /** `from` sent the message with this newer epoch. It is null when the epoch came from the node's own Raft log. */
  cut(epoch: number, from: NodeId | null, now: TimeMs): void {
    this.take(this.epoch)?.close();
    this.epoch = epoch;
    this.#pending = this.#fx.picture();
    this.#pendingUntil = now + holdTime;
    this.#fx.mark(epoch);
    this.#fx.save(raftRow("state", epochKey, epoch));
    this.#fx.note({ epoch, from, keys: this.#pending.keyCount });
  }

  /** Hands the cut over, once. The caller must close it. */
  take(epoch: number): LocalSnapshot | null {
    if (epoch !== this.epoch) return null;
    const cut = this.#pending;
    this.#pending = null;
    this.#pendingUntil = Infinity;
    return cut;
  }

  /** It needs no deadline of its own, because the timers of Raft never rest. */
  tick(now: TimeMs): void {
    if (now >= this.#pendingUntil) this.take(this.epoch)?.close();
  }
}
