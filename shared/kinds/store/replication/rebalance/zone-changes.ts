/**
 * Keeps the ring safe while nodes learn each other's zones.
 *
 * A move replaces at most one owner of a key. A member that gets a zone may replace several, so no move can cover that.
 * A cluster therefore adopts zones as it changes `--n`: all nodes stop, and each resyncs from all others (./start). But
 * only a node itself knows its zone, so the ring changes with each record that arrives. These rules cover that time:
 *
 * 1. No move ends while the zone of a member is unknown. An evicted member is not awaited, and counts as a zone of its
 *    own until it has left.
 * 2. No other move overtakes a resync from all nodes, because the owners that it asks may not have their keys yet.
 * 3. A node does not leave before its resync is over. It would hand over only the keys that it owns on the new ring.
 * 4. A node that serves resyncs again if a member's zone changes all the same, as when an evicted member returns.
 *
 * A member that starts with another zone is refused, by its own disk or by the records of its peers. Until its first
 * resync with zones is over, the operator may still correct the zone, or go back to none.
 */
import type { NodeId } from "../../../../ids.ts";
import { none } from "../../../../lists.ts";
import { listed } from "../../../../text/listed.ts";
import { isZoneName } from "../../ring/zones.ts";
import type { ReplicationMessage } from "../messages.ts";
import { isCounted, isEvicted, isReturning, recordIn, type Records, type TopologyRecord } from "./records.ts";
import type { RefillMark } from "./start-decision.ts";

/** True while reads or writes rely on the node's place. */
const isBound = (record: TopologyRecord): boolean => isCounted(record) || record.phase === "exiting";

/** The zone that the node of this record must keep; undefined when it may choose. */
export const boundZoneOf = (record: TopologyRecord | undefined): string | undefined =>
  record !== undefined && isBound(record) ? record.zone : undefined;

export class ZoneChanges {
  readonly #node: NodeId;
  readonly #zone: string | undefined;
  readonly #records: Records;

  constructor(node: NodeId, zone: string | undefined, records: Records) {
    this.#node = node;
    this.#zone = zone;
    this.#records = records;
  }

  /** The members whose zones this node waits for. */
  get unknown(): readonly NodeId[] {
    if (this.#zone === undefined) return none;
    return this.#records.all
      .filter((record) => record.zone === undefined && record.phase !== "left" && !isEvicted(record))
      .map(({ node }) => node);
  }

  get waitsFor(): readonly string[] {
    const { unknown } = this;
    if (unknown.length === 0) return none;
    return [
      `${this.#node} cannot place keys before it knows the zone of ${listed(unknown)}. Start each missing node with --zone, or evict it if it is gone for good.`,
    ];
  }

  /** The nodes for which the move of `record` must wait, by rules 1 and 2. */
  awaitedBy(record: TopologyRecord, isReachable: (node: NodeId) => boolean): readonly NodeId[] {
    if (this.#zone === undefined || isEvicted(record)) return none;
    const { unknown } = this;
    if (unknown.length > 0 || isReturning(record)) return unknown;
    return this.#records.unfinished
      .filter(isReturning)
      .map(({ node }) => node)
      .filter(isReachable);
  }

  /** True when a node that counts has another zone than in the records `before`. */
  hasChangedSince(before: readonly TopologyRecord[]): boolean {
    if (this.#zone === undefined) return false;
    return before.some((known) => {
      const record = this.#records.get(known.node)!;
      return record.zone !== known.zone && isCounted(known) && isCounted(record);
    });
  }

  /** Why the node must not start on its disk; null when it may. `mark` is the one that it has found there. */
  refusalAtStart(mark: RefillMark | undefined): string | null {
    const isAdopting = mark?.formerRing !== undefined && mark.formerRing.zone === undefined;
    const isAlone = this.#records.all.every(({ node, phase }) => node === this.#node || phase === "left");
    return isAdopting || isAlone ? null : this.#refusal(boundZoneOf(this.#records.get(this.#node)));
  }

  /**
   * Why the node must stop, if a peer knows a life of it that its disk does not. Must be called before the records are
   * learned.
   */
  refusalBy(message: ReplicationMessage): string | null {
    if (this.#zone === undefined) return null;
    if (message.kind === "TOPOLOGY_ACK") return isZoneName(message.zone) ? this.#refusal(message.zone) : null;
    if (message.kind !== "TOPOLOGY" && message.kind !== "HANDOVER_DONE") return null;
    const [own, theirs] = [this.#records.get(this.#node)!, recordIn(message.records, this.#node)];
    if (theirs === undefined || !isZoneName(theirs.zone)) return null;
    const isOfOtherDisk = theirs.disks?.some((disk) => own.disks?.includes(disk) !== true) === true;
    return theirs.version >= own.version || isOfOtherDisk ? this.#refusal(boundZoneOf(theirs)) : null;
  }

  #refusal(bound: string | undefined): string | null {
    if (bound === undefined || bound === this.#zone) return null;
    const given = this.#zone === undefined ? "without --zone" : `with --zone=${this.#zone}`;
    return `${this.#node} is a member in zone ${bound}, but was started ${given}. Start it with --zone=${bound}. To move it to another zone, decommission it first.`;
  }
}
