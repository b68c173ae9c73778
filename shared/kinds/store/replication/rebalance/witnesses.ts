/**
 * What a node that has lost data knows about its peers: which of them can tell a deleted key from a missing one.
 *
 * A witness is a peer that has its data, and has not gone back in time itself. It reports the cluster's purges
 * (./purge-history), and sends the keys that still exist during a resync. An owner is not a witness for a range that nobody
 * has sent to it (./unsourced-moves).
 *
 * Nodes of 0.8.0 and earlier purge without reporting it, and 0.9.0 reports nothing before its first purge. Their
 * handshakes are identical, so a probe tells them apart: an outdated proposal to abandon a join. Both ignore the record,
 * but 0.9.0 objects to it (./abandoned-joins), and earlier releases acknowledge its epoch. If no witness is able to
 * report purges, a missed purge is assumed.
 */
import type { KeyState } from "../../../../clock/dotted.ts";
import type { NodeId, TimeMs } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { Message } from "../messages.ts";
import type { PartOptions } from "../part.ts";
import type { PurgeHistory } from "./purge-history.ts";
import { canRefill, hasData, isEvicted, recordIn, type Records, type TopologyRecord } from "./records.ts";
import { isWithoutAnySource } from "./unsourced-moves.ts";
import { aboutTopology } from "./about.ts";

interface WitnessOptions extends Pick<PartOptions, "node" | "config"> {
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
  /** Absent until it has reported purges, or responded to a probe. */
  reportsPurges?: boolean;
  /** It has sent all its keys for this node's resync or join. */
  hasSupplied?: boolean;
  /** It has said itself that it is resyncing without its data. */
  hasLostData?: boolean;
}

/** No records have this epoch. */
const probeEpoch = -1;

const isWhole = (record: TopologyRecord): boolean => canRefill(record) || record.holds === "all";

export class Witnesses {
  /** Grows with each new fact about a peer. */
  revision = 0;
  readonly #options: WitnessOptions;
  readonly #peers = new Map<NodeId, Peer>();
  readonly #probeAt = new Map<NodeId, TimeMs>();

  constructor(options: WitnessOptions) {
    this.#options = options;
  }

  heard(fx: ReplicationEffects, from: NodeId, message: Message<"TOPOLOGY" | "TOPOLOGY_ACK">): void {
    this.#options.purges.learn(fx, message.purges);
    this.#note(from, "hasGoneBack", message.hasGoneBack === true);
    if (message.kind === "TOPOLOGY") this.#noteLoss(from, message.records);
    const acknowledged = message.kind === "TOPOLOGY_ACK" ? message.of : null;
    if (message.purges !== undefined || acknowledged === 0) this.#note(from, "reportsPurges", true);
    else if (acknowledged === probeEpoch) this.#note(from, "reportsPurges", false);
  }

  /** The report has the sender's purges, so a deleted key has either come as a tombstone, or is covered by those. */
  handedOver(fx: ReplicationEffects, from: NodeId, report: Message<"HANDOVER_DONE">): void {
    const { node, records, purges } = this.#options;
    if (report.about !== node || report.version !== records.get(node)!.version) return;
    purges.learn(fx, report.purges);
    if (report.purges !== undefined) this.#note(from, "reportsPurges", true);
    this.#noteLoss(from, report.records);
    const sender = recordIn(report.records, from);
    if (sender === undefined || hasData(sender)) this.#note(from, "hasSupplied", true);
  }

  /** Called while the node needs witnesses. `agrees`: a peer has the same records as this node. */
  ask(fx: ReplicationEffects, agrees: (node: NodeId) => boolean): void {
    for (const other of this.#options.audience()) {
      const peer = this.#peers.get(other);
      if (peer === undefined) continue;
      if (peer.reportsPurges === undefined) this.#probe(fx, other);
      else if (agrees(other)) this.#note(other, "hasAnswered", true);
    }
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
    const { reportsPurges, hasAnswered, hasSupplied } = this.#peers.get(node) ?? {};
    return reportsPurges !== undefined && (hasAnswered ?? hasSupplied ?? false) && this.isSource(node);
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

  /** True when there are witnesses, but none of them is able to report purges. */
  get isPurgeAssumed(): boolean {
    const witnesses = [...this.#peers].filter(([node]) => this.isWitness(node));
    return witnesses.length > 0 && !witnesses.some(([, { reportsPurges }]) => reportsPurges);
  }

  /** Tests whether a purge after the one numbered `since` may have removed a key. Null when there was no such purge. */
  purgedSince(since: number): ((state: KeyState) => boolean) | null {
    const { purges } = this.#options;
    if (this.isPurgeAssumed) return () => true;
    return purges.last > since ? (state) => purges.mayCover(state, since) : null;
  }

  #probe(fx: ReplicationEffects, peer: NodeId): void {
    const { node, records, config } = this.#options;
    if (fx.now < (this.#probeAt.get(peer) ?? 0)) return;
    this.#probeAt.set(peer, fx.now + config.requestTimeout);
    const outdated: TopologyRecord = {
      ...records.get(node)!,
      phase: "exiting",
      wasJoining: true,
      version: 0,
    };
    fx.send(
      peer,
      { kind: "TOPOLOGY", epoch: probeEpoch, records: [...records.all, outdated], hasGoneBack: true },
      aboutTopology,
    );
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
