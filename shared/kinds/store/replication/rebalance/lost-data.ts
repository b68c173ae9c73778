/**
 * Detects that this node lacks data that it once had, or has data that is out of date.
 *
 * The signs of a loss are what the start has found (./start), and others that know more of this node than its disk does: a
 * newer record, another disk, or a later incarnation. The node then keeps its place, because otherwise others would
 * take it over without data. But it answers no reads until the other owners have refilled it (`rebuilding`), because it
 * does not know which of its keys are missing. It also starts a new actor epoch (../actor).
 *
 * A node that was absent while tombstones were purged joins as if it held nothing: see ./quarantine and
 * ./missed-purges.
 */
import type { ReplicationEffects } from "../effects.ts";
import type { RebalanceOptions } from "./options.ts";
import { hasData, isCounted, isDisks, recordIn, type TopologyRecord } from "./records.ts";
import type { Transition } from "./transitions.ts";
import { boundZoneOf } from "./zone-changes.ts";

interface LostDataOptions extends RebalanceOptions {
  readonly transition: Transition;
  readonly isLeaving: () => boolean;
}

export class LostData {
  readonly #options: LostDataOptions;
  /**
   * True when this life began with the records on the disk, and no other node has confirmed yet that they are the
   * latest.
   */
  #isUnconfirmed = false;

  constructor(options: LostDataOptions) {
    this.#options = options;
  }

  /** Called in the first step of a life, with what the start has found on the disk. */
  begin(fx: ReplicationEffects): void {
    const { hasLost, start, transition } = this.#options;
    const own = this.#own;
    start.begin(fx);
    if (!hasLost) {
      this.#isUnconfirmed = own?.phase === "serving";
      return;
    }
    fx.record({ kind: "rebuild-begun" });
    // Otherwise a few restarts without an answer would raise the old record above the one that the cluster has.
    const isAnnounced = own?.phase === "joining" || (own?.phase === "rebuilding" && !hasData(own));
    if (start.isAsking && isAnnounced) return;
    if (own !== undefined) transition(fx, isCounted(own) ? "rebuilding" : "joining", "lost data");
  }

  /** Others know a later incarnation of this node than its disk does. */
  onLaterIncarnation(fx: ReplicationEffects): void {
    const { writer, transition } = this.#options;
    writer.startNewActorEpoch(fx);
    if (this.#own !== undefined && isCounted(this.#own)) transition(fx, "rebuilding", "lost data");
  }

  /** Others knew a newer record of this node. Either they evicted it, or it has forgotten that record. */
  onNewerRecord(fx: ReplicationEffects): void {
    const { writer, isLeaving, transition } = this.#options;
    const own = this.#own!;
    if (own.by === own.node) writer.startNewActorEpoch(fx);
    if (isLeaving()) return;
    fx.rare.reached("a record of this node's own that it did not know");
    if (isCounted(own)) transition(fx, "rebuilding", "lost data");
    else this.rejoin(fx);
  }

  /** If another node names a disk of this node that it does not know, the node lacks the data of that disk. */
  onDisks(fx: ReplicationEffects, received: unknown): void {
    const { writer, isLeaving, transition } = this.#options;
    const own = this.#own!;
    if (!isDisks(received) || received.every((disk) => own.disks?.includes(disk))) return;
    fx.rare.reached("a disk of this node's that it did not know");
    writer.startNewActorEpoch(fx);
    if (isLeaving()) return;
    transition(fx, isCounted(own) ? "rebuilding" : "joining", "lost data", {
      disks: received,
      holds: own.holds,
    });
  }

  /**
   * A peer has confirmed that this node's stored record is current. The node then raises the version of its record. So
   * each life leaves a version that earlier copies of the disk do not have, and a node with a restored disk hears of a
   * higher one.
   */
  confirmLife(fx: ReplicationEffects): void {
    if (!this.#isUnconfirmed) return;
    this.#isUnconfirmed = false;
    if (this.#own?.phase === "serving") this.#options.transition(fx, "serving", "restart");
  }

  /**
   * The node had left, and joins with the data that it holds. If tombstones were purged meanwhile, that data would
   * bring deleted keys back, so it is quarantined.
   */
  rejoin(fx: ReplicationEffects): void {
    const { missed, quarantine, writer, transition } = this.#options;
    if (missed.isOutdated) {
      quarantine.take(fx);
      writer.startNewActorEpoch(fx);
      missed.markHandled(fx);
    }
    transition(fx, "joining", "rejoin");
  }

  get #own(): TopologyRecord | undefined {
    return this.#options.records.get(this.#options.node);
  }
}

/**
 * The disks of the sender of `records` that this node knows, if the sender itself does not know them all, and the zone
 * that it had.
 */
export function disksUnknownToSender(
  known: TopologyRecord | undefined,
  records: unknown,
): { disks?: readonly string[]; zone?: string } {
  const received = known && recordIn(records, known.node)?.disks;
  const disks = known?.disks;
  const isForgotten = disks?.some((disk) => received?.includes(disk) !== true) === true;
  const zone = boundZoneOf(known);
  return isForgotten ? { disks, ...(zone !== undefined && { zone }) } : {};
}
