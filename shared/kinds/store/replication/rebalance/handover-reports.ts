/**
 * Handover reports: this node has sent all its keys for a move. A report goes to the node that carries out the move,
 * and is repeated until it is acknowledged.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import { isReachable } from "../reach.ts";
import { internal } from "../../../../node/outbox.ts";
import type { RebalanceOptions } from "./options.ts";
import { isCollecting } from "./records.ts";

interface Report {
  /** Version of the record of the moving node. */
  readonly version: number;
  /** The nodes that counted when this node went through its keys. */
  readonly ring: string;
  /** An acknowledgement with a lower epoch belongs to an earlier message, from before this node was rebuilt. */
  readonly epoch: number;
  /** Infinity after the acknowledgement. */
  retryAt: TimeMs;
}

export class HandoverReports {
  readonly #options: RebalanceOptions;
  /** By the moving node. */
  readonly #reports = new Map<NodeId, Report>();

  constructor(options: RebalanceOptions) {
    this.#options = options;
  }

  /** When the next message must be repeated; Infinity when all are acknowledged. */
  get deadline(): TimeMs {
    let earliest = Infinity;
    if (this.#reports.size === 0) return earliest;
    for (const { retryAt } of this.#reports.values()) earliest = Math.min(earliest, retryAt);
    return earliest;
  }

  /**
   * `mover` has come back, or sends its records after a restart that nobody noticed. It may have forgotten these
   * messages, so they are sent again.
   */
  repeat(mover: NodeId): void {
    const { records } = this.#options;
    for (const [about, report] of this.#reports) if (records.get(about)?.by === mover) report.retryAt = 0;
  }

  acknowledged(about: NodeId, version: number, ring: string, epoch: number): void {
    const report = this.#reports.get(about);
    if (report?.version === version && report.ring === ring && epoch >= report.epoch)
      report.retryAt = Infinity;
  }

  /** Sends all messages that are due. */
  tick(fx: ReplicationEffects): void {
    const { records, handover, placements, view, node, config, missed, purges } = this.#options;
    if (this.#reports.size === 0 && records.unfinished.length === 0) return;
    for (const about of this.#reports.keys()) {
      const record = records.get(about);
      if (!record || !isCollecting(record) || record.by === node) this.#reports.delete(about);
    }
    const collecting = records.unfinished.filter((record) => isCollecting(record) && record.by !== node);
    if (collecting.length === 0) return;
    const ring = placements.ring.name;
    for (const record of collecting) {
      const { node: about, version, by } = record;
      if (!handover.isDone(record)) {
        this.#reports.delete(about);
        continue;
      }
      let report = this.#reports.get(about);
      if (report?.version !== version || report.ring !== ring)
        this.#reports.set(about, (report = { version, ring, epoch: records.epoch, retryAt: 0 }));
      if (report.retryAt > fx.now) continue;
      const canHear = isReachable(view, node, by);
      report.retryAt = canHear ? fx.now + config.requestTimeout : Infinity;
      if (!canHear) continue;
      const message = {
        kind: "HANDOVER_DONE",
        about,
        version,
        ring,
        epoch: records.epoch,
        records: records.all,
        ...missed.wireFields,
        purges: purges.known,
      } as const;
      fx.send(by, message, internal);
    }
  }
}
