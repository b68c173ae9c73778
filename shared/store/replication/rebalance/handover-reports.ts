/**
 * Tells the node that carries out a move that this node has sent all its keys for it. Repeats that until it is
 * acknowledged.
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { isInReach } from "../reach.ts";
import type { ReplicationEffects } from "../types.ts";
import type { MovesOptions } from "./options.ts";
import { nameOf } from "./placements.ts";
import { internal } from "./progress.ts";
import { isCollecting } from "./records.ts";

interface Word {
  /** Version of the record of the moving node. */
  readonly version: number;
  /** The nodes that counted when this node went through its keys. */
  readonly ring: string;
  /** An acknowledgement with a lower epoch belongs to an earlier message, from before this node was rebuilt. */
  readonly epoch: number;
  /** Infinity after the acknowledgement. */
  retryAt: TimeMs;
}

export class Words {
  readonly #options: MovesOptions;
  /** By the moving node. */
  readonly #words = new Map<NodeId, Word>();

  constructor(options: MovesOptions) {
    this.#options = options;
  }

  /** When the next message must be repeated; Infinity when all are acknowledged. */
  get deadline(): TimeMs {
    let earliest = Infinity;
    if (this.#words.size === 0) return earliest;
    for (const { retryAt } of this.#words.values()) earliest = Math.min(earliest, retryAt);
    return earliest;
  }

  /**
   * `mover` has come back, or sends its records after a restart that nobody noticed. It may have forgotten these
   * messages, so they are sent again.
   */
  repeat(mover: NodeId): void {
    const { records } = this.#options;
    for (const [about, word] of this.#words) if (records.get(about)?.by === mover) word.retryAt = 0;
  }

  heard(about: NodeId, version: number, ring: string, epoch: number): void {
    const word = this.#words.get(about);
    if (word?.version === version && word.ring === ring && epoch >= word.epoch) word.retryAt = Infinity;
  }

  /** Sends all messages that are due. */
  tick(fx: ReplicationEffects): void {
    const { records, handover, placements, view, node, config, missed } = this.#options;
    for (const about of this.#words.keys()) {
      const record = records.get(about);
      if (!record || !isCollecting(record) || record.by === node) this.#words.delete(about);
    }
    const collecting = records.unfinished.filter((record) => isCollecting(record) && record.by !== node);
    if (collecting.length === 0) return;
    const ring = nameOf(placements.ring.nodes);
    for (const record of collecting) {
      const { node: about, version, by } = record;
      if (!handover.isDone(record)) {
        this.#words.delete(about);
        continue;
      }
      let word = this.#words.get(about);
      if (word?.version !== version || word.ring !== ring)
        this.#words.set(about, (word = { version, ring, epoch: records.epoch, retryAt: 0 }));
      if (word.retryAt > fx.now) continue;
      const canHear = isInReach(view, node, by);
      word.retryAt = canHear ? fx.now + config.requestTimeout : Infinity;
      if (!canHear) continue;
      const message = {
        kind: "HANDOVER_DONE",
        about,
        version,
        ring,
        epoch: records.epoch,
        records: records.all,
        ...missed.told,
      } as const;
      fx.send(by, message, internal);
    }
  }
}
