/**
 * Topology broadcast: sends records to all reachable members until each has acknowledged them.
 *
 * Rumours would also reach all members, but nobody would know when, and a move continues only when the necessary nodes
 * have confirmed that they know. So a node that raises a record sends it to each member itself, again and again, until
 * that member has made it durable. A record that was heard from another node is passed on only to a member that turns
 * out not to know it: one that answers with an older epoch, sends a request with an older one, or comes back after an
 * absence. While a move is unfinished, each node also sends its records to one member per second, in turn, in case the
 * moving node died before all had its record.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import { aboutTopology } from "./about.ts";
import type { RebalanceOptions } from "./options.ts";

/** Interval for sending records to members that may already know them, while a move is unfinished. */
const reminderInterval: TimeMs = 1_000;

interface Peer {
  /** The member must know all records up to this epoch. */
  wanted: number;
  /** The member has acknowledged all records up to this epoch. */
  acked: number;
  /** The member's own epoch in its last message. */
  epoch: number;
  retryAt: TimeMs;
}

export class TopologyBroadcast {
  readonly #options: RebalanceOptions;
  readonly #peers = new Map<NodeId, Peer>();
  /** Members that have not acknowledged all records yet. Normally this is empty, so a tick has nothing to do. */
  readonly #unacknowledged = new Set<NodeId>();
  #reminderAt: TimeMs | null = null;
  #turn = 0;

  constructor(options: RebalanceOptions) {
    this.#options = options;
  }

  /** When records are sent again next; Infinity when all members have them. */
  get deadline(): TimeMs {
    let earliest = this.#reminderAt ?? Infinity;
    if (this.#unacknowledged.size === 0) return earliest;
    for (const node of this.#options.audience()) {
      const peer = this.#peers.get(node);
      if (peer && peer.acked < peer.wanted) earliest = Math.min(earliest, peer.retryAt);
    }
    return earliest;
  }

  get isAcknowledgedByAll(): boolean {
    return this.#options.audience().every((node) => {
      const peer = this.#peers.get(node);
      return peer === undefined || peer.acked >= peer.wanted;
    });
  }

  /** All reachable members must learn the present records. Members that come later get them too. */
  sendToAll(): void {
    for (const node of this.#options.audience()) this.sendTo(node);
  }

  sendTo(node: NodeId): void {
    const peer = this.#peer(node);
    peer.wanted = Math.max(peer.wanted, this.#options.records.epoch);
    peer.retryAt = 0;
    this.#account(node, peer);
  }

  /** The member is new or has come back, so its earlier acknowledgements do not count. */
  met(node: NodeId): void {
    this.#peers.delete(node);
    this.sendTo(node);
  }

  /** Sends the records to a member, so that it answers with those that it knows in addition. */
  ask(node: NodeId): void {
    const peer = this.#peer(node);
    if (peer.acked < peer.wanted) return;
    peer.acked = -1;
    this.sendTo(node);
  }

  /** True when `node` has acknowledged all records up to `epoch`. */
  knows(node: NodeId, epoch: number): boolean {
    return (this.#peers.get(node)?.acked ?? -1) >= epoch;
  }

  /** True when `node` has said that it has records that this node lacks. */
  knowsMore(node: NodeId): boolean {
    return (this.#peers.get(node)?.epoch ?? -1) > this.#options.records.epoch;
  }

  /** True when `node` knows exactly the same records as this node. */
  agrees(node: NodeId): boolean {
    const { epoch } = this.#options.records;
    return this.knows(node, epoch) && this.#peers.get(node)!.epoch === epoch;
  }

  /** `from` has acknowledged the records up to epoch `of`. Its own epoch is `epoch`. */
  acknowledged(from: NodeId, of: number, epoch: number): void {
    const peer = this.#peer(from);
    peer.acked = Math.max(peer.acked, Math.min(of, this.#options.records.epoch));
    this.#account(from, peer);
    this.noteEpoch(from, epoch);
  }

  /** This node has learned all records of `from`, whose epoch is `epoch`. */
  heard(from: NodeId, epoch: number): void {
    if (epoch === this.#options.records.epoch) {
      const peer = this.#peer(from);
      peer.acked = epoch;
      this.#account(from, peer);
    }
    this.noteEpoch(from, epoch);
  }

  /**
   * The epoch of `from` is `epoch`. If that is lower than this node's, the member gets the records, even those that it
   * once had, because it may have an old disk.
   */
  noteEpoch(from: NodeId, epoch: number): void {
    const peer = this.#peer(from);
    const mine = this.#options.records.epoch;
    peer.epoch = epoch;
    if (epoch >= mine || (peer.acked < peer.wanted && peer.wanted === mine)) return;
    peer.acked = -1;
    this.sendTo(from);
  }

  tick(fx: ReplicationEffects): void {
    const { records, config, audience, missed, start, waits, seedReports } = this.#options;
    this.#remind(fx.now);
    if (this.#unacknowledged.size === 0) return;
    for (const node of audience()) {
      const peer = this.#peers.get(node);
      if (!peer || peer.acked >= peer.wanted || peer.retryAt > fx.now) continue;
      peer.retryAt = fx.now + config.requestTimeout;
      fx.send(
        node,
        {
          kind: "TOPOLOGY",
          epoch: records.epoch,
          records: records.all,
          ...missed.wireFields,
          ...start.wireFields,
          ...waits.wireFields,
          ...seedReports.wireFields,
        },
        aboutTopology,
      );
    }
  }

  #remind(now: TimeMs): void {
    const { records, audience } = this.#options;
    if (records.unfinished.length === 0) {
      this.#reminderAt = null;
      return;
    }
    this.#reminderAt ??= now + reminderInterval;
    if (now < this.#reminderAt) return;
    this.#reminderAt = now + reminderInterval;
    const others = audience().filter((node) => !this.agrees(node));
    if (others.length > 0) this.sendTo(others[this.#turn++ % others.length]!);
  }

  #account(node: NodeId, { acked, wanted }: Peer): void {
    if (acked < wanted) this.#unacknowledged.add(node);
    else this.#unacknowledged.delete(node);
  }

  #peer(node: NodeId): Peer {
    let peer = this.#peers.get(node);
    if (!peer) this.#peers.set(node, (peer = { wanted: -1, acked: -1, epoch: -1, retryAt: 0 }));
    return peer;
  }
}
