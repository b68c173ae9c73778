/**
 * What a node that has lost data knows about its peers: which of them can tell a deleted key from a missing one.
 *
 * A witness is a peer that has its data, and has not gone back in time itself. It reports the cluster's purges
 * (./purge-history), and sends the keys that still exist during a resync. An owner is not a witness for a range that nobody
 * has sent to it (./unsourced-moves).
 */
import type { KeyState } from "../../../../clock/dotted.ts";
import type { NodeId } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { Message } from "../messages.ts";
import type { PartOptions } from "../part.ts";
import type { PurgeHistory } from "./purge-history.ts";
import { canRefill, hasData, isEvicted, recordIn, type Records, type TopologyRecord } from "./records.ts";
import { isWithoutAnySource } from "./unsourced-moves.ts";

interface WitnessOptions extends Pick<PartOptions, "node"> {
  readonly records: Records;
  readonly purges: PurgeHistory;
  /** The other members that are alive or suspected. */
  readonly audience: () => readonly NodeId[];
}

/** All of it is about the present life of this node. */
interface Peer {
  /** It has had the same records as this node at some time. */
  hasAnswered?: boolean;
  hasGoneBack?: boolean;
  /** It has sent all its keys for this node's resync or join. */
  hasSupplied?: boolean;
  /** It has said itself that it is resyncing without its data. */
  hasLostData?: boolean;
}

const isWhole = (record: TopologyRecord): boolean => canRefill(record) || record.holds === "all";

export class Witnesses {
  /** Grows with each new fact about a peer. */
  revision = 0;
  readonly #options: WitnessOptions;
  readonly #peers = new Map<NodeId, Peer>();

  constructor(options: WitnessOptions) {
    this.#options = options;
  }

  heard(fx: ReplicationEffects, from: NodeId, message: Message<"TOPOLOGY" | "TOPOLOGY_ACK">): void {
    this.#options.purges.learn(fx, message.purges);
    this.#note(from, "hasGoneBack", message.hasGoneBack === true);
    if (message.kind === "TOPOLOGY") this.#noteLoss(from, message.records);
  }

  /** The report has the sender's purges, so a deleted key has either come as a tombstone, or is covered by those. */
  handedOver(fx: ReplicationEffects, from: NodeId, report: Message<"HANDOVER_DONE">): void {
    const { node, records, purges } = this.#options;
    if (report.about !== node || report.version !== records.get(node)!.version) return;
    purges.learn(fx, report.purges);
    this.#noteLoss(from, report.records);
    const sender = recordIn(report.records, from);
    if (sender === undefined || hasData(sender)) this.#note(from, "hasSupplied", true);
  }

  /** Called while the node needs witnesses. `agrees`: a peer has the same records as this node. */
  noteAnswers(agrees: (node: NodeId) => boolean): void {
    for (const other of this.#options.audience())
      if (this.#peers.has(other) && agrees(other)) this.#note(other, "hasAnswered", true);
  }

  get hasAnyAnswered(): boolean {
    return this.#peers.values().some(({ hasAnswered }) => hasAnswered);
  }

  hasAnswered(node: NodeId): boolean {
    return this.#peers.get(node)?.hasAnswered === true;
  }

  hasSupplied(node: NodeId): boolean {
    return this.#peers.get(node)?.hasSupplied === true;
  }

  hasLostData(node: NodeId): boolean {
    return this.#peers.get(node)?.hasLostData === true;
  }

  /** True for a peer that has said that it has only a part of its data, or withholds some. */
  hasGoneBack(node: NodeId): boolean {
    return this.#peers.get(node)?.hasGoneBack === true;
  }

  /** True when the purge history is known to be complete. */
  get hasAnyWitness(): boolean {
    return this.#peers.keys().some((node) => this.isWitness(node));
  }

  isWitness(node: NodeId): boolean {
    if (isWithoutAnySource(this.#options.purges.unsourced, node)) return false;
    const { hasAnswered, hasSupplied } = this.#peers.get(node) ?? {};
    return (hasAnswered ?? hasSupplied ?? false) && this.isSource(node);
  }

  /** True for a peer from which current keys have come, or can be expected. */
  isSource(node: NodeId): boolean {
    if (node === this.#options.node || this.#peers.get(node)?.hasGoneBack === true) return false;
    const record = this.#options.records.get(node);
    return this.hasSupplied(node) || (record !== undefined && isWhole(record));
  }

  /** True for a peer that may turn out to be a witness. Its record on this node's disk may be outdated. */
  isSilent(node: NodeId): boolean {
    const { node: self, records } = this.#options;
    return node !== self && !this.hasAnswered(node) && !isEvicted(records.get(node)!);
  }

  /** Tests whether a purge after the one numbered `since` may have removed a key. Null when there was no such purge. */
  purgedSince(since: number): ((state: KeyState) => boolean) | null {
    const { purges } = this.#options;
    return purges.last > since ? (state) => purges.mayCover(state, since) : null;
  }

  #noteLoss(from: NodeId, records: readonly TopologyRecord[]): void {
    const own = recordIn(records, from);
    if (own?.phase === "rebuilding" && !hasData(own)) this.#note(from, "hasLostData", true);
  }

  #note(node: NodeId, fact: keyof Peer, value: boolean): void {
    const peer = this.#peers.get(node);
    if (peer?.[fact] === value) return;
    this.#peers.set(node, { ...peer, [fact]: value });
    this.revision += 1;
  }
}
