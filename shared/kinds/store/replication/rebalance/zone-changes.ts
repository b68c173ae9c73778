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
 * resync with zones is over, the operator may still correct the zone, or go back to none. The two refusals
 * can contradict each other, if the disk is from before a move. The one by the peers then says how to get out.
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

const onEmptyDirectory = (zone: string): string =>
  `on an empty directory, with --zone=${zone} and --existing-cluster`;

export class ZoneChanges {
  readonly #node: NodeId;
  readonly #zone: string | undefined;
  readonly #records: Records;
  /** The zone that the disk demands at a start; undefined when it accepts any. */
  #diskZone: string | undefined;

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
    const bound = isAdopting || isAlone ? undefined : boundZoneOf(this.#records.get(this.#node));
    this.#diskZone = bound;
    if (bound === undefined || bound === this.#zone) return null;
    if (mark?.cause !== "restore" || this.#zone === undefined)
      return `${this.#node} is a member in zone ${bound}, ${this.#correction(bound)} To move it to another zone, first run "lightcone cluster decommission" on it.`;
    return `${this.#node} is a member in zone ${bound} according to its backup, ${this.#correction(bound)} If it has moved since the backup, start it ${onEmptyDirectory(this.#zone)}.`;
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

  /** A node that its peers refuse cannot run, so it cannot be decommissioned either. */
  #refusal(bound: string | undefined): string | null {
    if (bound === undefined || bound === this.#zone) return null;
    const member = `${this.#node} is a member in zone ${bound}`;
    const eviction = `run "lightcone cluster evict ${this.#node}" on another node, then start ${this.#node} again.`;
    return this.#diskZone === undefined
      ? `${member}, ${this.#correction(bound)} To move it to zone ${this.#zone}, ${eviction}`
      : `${member}, but its data directory is from zone ${this.#diskZone}, like a backup from before a move. Start it ${onEmptyDirectory(bound)}. To use this directory in zone ${this.#diskZone} instead, ${eviction}`;
  }

  #correction(bound: string): string {
    const given = this.#zone === undefined ? "without --zone" : `with --zone=${this.#zone}`;
    return `but was started ${given}. Start it with --zone=${bound}.`;
  }
}
