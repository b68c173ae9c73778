/**
 * Missed purges: remembers which absent nodes were not asked when tombstones were purged.
 *
 * Tombstones and clock entries are purged when all members agree (see replication/purge). A node outside of the cluster
 * is not asked. If its old rows were merged, they would bring back keys that all others have deleted and purged. The
 * length of its absence does not tell whether that happened, and its own clock may be wrong. So the remaining nodes
 * remember it: each time they purge something, they note the record's version for every node that has left. A node
 * that comes back gets these notes, and quarantines its data if there is one for it. If nothing was purged without
 * it, it keeps its data, however long it was absent. A node that does not know that it has left may send keys before it
 * gets its note, so the others take none from it until it joins again.
 *
 * A note is never deleted, because it may arrive late. The node itself remembers which notes it has already handled. A
 * joining node gets all notes, so they outlive the nodes that made them.
 */
import { isNodeId, type NodeId } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { ReplicationMessage } from "../messages.ts";
import type { MissedState, Quorum } from "../types.ts";
import type { Records } from "./records.ts";

/** Messages that bring states of keys without having been asked for. */
const kindsWithKeys: ReadonlySet<string> = new Set<ReplicationMessage["kind"]>([
  "REPLICATE",
  "HINTS",
  "HANDOVER",
  "REPAIR",
  "CATCH_UP",
]);

export class MissedPurges {
  readonly #node: NodeId;
  readonly #records: Records;
  readonly #notes: Map<string, number>;
  #handledVersion: number;

  constructor(node: NodeId, records: Records, restored: MissedState | undefined) {
    this.#node = node;
    this.#records = records;
    this.#notes = new Map(Object.entries(restored?.notes ?? {}));
    this.#handledVersion = restored?.madeUpFor ?? 0;
  }

  /** The notes to send together with records; empty when there are none. */
  get wireFields(): { readonly missed?: Readonly<Record<string, number>> } {
    return this.#notes.size === 0 ? {} : { missed: Object.fromEntries(this.#notes) };
  }

  /** True when something was purged without this node since it got its data. */
  get isOutdated(): boolean {
    return (this.#notes.get(this.#node) ?? 0) > this.#handledVersion;
  }

  /** True when the message has keys of a node that has not quarantined its old data yet. */
  bringsOldKeys(from: NodeId, kind: string): boolean {
    const note = this.#notes.get(from);
    if (note === undefined || !kindsWithKeys.has(kind)) return false;
    return note >= (this.#records.get(from)?.version ?? Infinity);
  }

  /**
   * False if decommissioned nodes could restart without ever meeting this node, so that they would miss its note.
   * They may continue without fewer than min(R, W) others (see ./required-owners), so that few must not purge.
   */
  wouldReachDecommissioned({ r, w }: Quorum): boolean {
    const { all } = this.#records;
    const gone = all.filter(({ phase }) => phase === "left");
    return all.length - gone.length >= Math.min(r, w) || gone.every(({ node, by }) => by !== node);
  }

  /** Must be called in the step in which something is purged. */
  recordPurge(fx: ReplicationEffects): void {
    const gone = this.#records.all.filter(({ phase }) => phase === "left");
    this.#note(
      fx,
      gone.map(({ node, version }) => [node, version] as const),
    );
  }

  /** Learns the notes of another node. */
  learn(fx: ReplicationEffects, received: unknown): void {
    if (typeof received !== "object" || received === null) return;
    const notes = Object.entries(received).filter(
      ([node, version]) => isNodeId(node) && Number.isSafeInteger(version),
    );
    this.#note(fx, notes as [string, number][]);
  }

  /** The note for this node is handled: from now on it has data from other nodes, or its data has been quarantined. */
  markHandled(fx: ReplicationEffects): void {
    if (!this.isOutdated) return;
    this.#handledVersion = this.#notes.get(this.#node)!;
    this.#keep(fx);
  }

  #note(fx: ReplicationEffects, notes: readonly (readonly [string, number])[]): void {
    const news = notes.filter(([node, version]) => version > (this.#notes.get(node) ?? 0));
    if (news.length === 0) return;
    for (const [node, version] of news) this.#notes.set(node, version);
    this.#keep(fx);
  }

  #keep(fx: ReplicationEffects): void {
    fx.record({
      kind: "missed",
      state: { notes: Object.fromEntries(this.#notes), madeUpFor: this.#handledVersion },
    });
  }
}
