/**
 * Moves keys to their new owners while a node joins, leaves or is rebuilt.
 *
 * Each owner that counts goes through all its keys from the moment at which it knows of the move, and sends each key to
 * those new owners that do not have it yet. Later writes reach the new owners directly (see rebalance/placements). All
 * owners send their keys, not only one, because an acknowledged write may be on any W of the N owners. Only when
 * nothing is left to send, `isDone` is true, and rebalance/rebalancer tells the node that carries out the move. The old
 * copies stay, and merging a copy twice changes nothing. So it does no harm when a batch is lost, comes twice, or when
 * everything begins again after a kill.
 *
 * A node that is being rebuilt sends its keys only to others that are rebuilt too, and once more when it has all keys.
 *
 * Each receiver gets one batch at a time. It acknowledges the batch when it is durable, and until then the batch is
 * sent again, less and less often, so that the repeats do not fill a slow link. Keys are gone through in slices, so that a large store does not block the node.
 */
import type { Key, NodeId, TimeMs } from "../../../ids.ts";
import { internal } from "../../../node/outbox.ts";
import { nextBatchNumber, takeBatch } from "./batch.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { PartOptions, ReplicationPart } from "./part.ts";
import { isLastChance } from "./rebalance/last-chance.ts";
import type { Placements, Rings } from "./rebalance/placements.ts";
import { hasData, isCollecting, isEvicted, type Records, type TopologyRecord } from "./rebalance/records.ts";
import { isReachable } from "./reach.ts";
import type { Message, ReplicationMessage } from "./messages.ts";

export const handoverKeysMax = 100;
const keysPerStep = 1_000;
/** The longest wait for an acknowledgement, in request timeouts. */
const backoffMax = 3;

interface Queue {
  readonly keys: Set<Key>;
  /** The batch that is being sent; null when there is none. */
  batch: Batch | null;
}

interface Batch {
  /** It stays when the batch is sent again, so that a late acknowledgement also completes it. */
  readonly number: number;
  readonly keys: readonly Key[];
  readonly tries: number;
  readonly retryAt: TimeMs;
}

/** The work that one move causes at this node. */
interface Stream extends Rings {
  readonly record: TopologyRecord;
  /** False while this node is itself being rebuilt. */
  readonly isWhole: boolean;
  /** The keys that have not been checked yet; null when all have been. */
  search: Iterator<Key> | null;
  readonly queues: Map<NodeId, Queue>;
}

export interface HandoverOptions extends PartOptions {
  readonly records: Records;
  readonly placements: Placements;
}

export class Handover implements ReplicationPart {
  readonly kinds = ["HANDOVER", "HANDOVER_ACK"] as const;
  readonly #options: HandoverOptions;
  /** By the node that joins, leaves or is rebuilt. */
  readonly #streams = new Map<NodeId, Stream>();
  #revision = -1;
  #holdsKeysBack = false;
  #lastBatch = 0;
  /** Number of keys that this node has received so far. */
  received = 0;
  /** Number of keys that receivers have acknowledged so far. */
  sent = 0;

  constructor(options: HandoverOptions) {
    this.#options = options;
  }

  /** The time of the next tick: at once while keys remain to be checked, otherwise when a batch must be sent again. */
  get deadline(): TimeMs {
    let earliest = Infinity;
    if (this.#streams.size === 0) return earliest;
    for (const { search, queues } of this.#streams.values()) {
      if (search) return 0;
      for (const { batch } of queues.values()) {
        if (batch) earliest = Math.min(earliest, batch.retryAt);
      }
    }
    return earliest;
  }

  /** True when this node has sent all its keys to the nodes that need them after this move. */
  isDone({ node, version }: TopologyRecord): boolean {
    this.#follow();
    const stream = this.#streams.get(node);
    return stream?.record.version === version && stream.search === null && stream.queues.size === 0;
  }

  /** How many keys this node must still send for this move; null until it has gone through them all. */
  unsent({ node, version }: TopologyRecord): number | null {
    const stream = this.#streams.get(node);
    if (stream?.record.version !== version || stream.search !== null) return null;
    return new Set(stream.queues.values().flatMap(({ keys }) => keys)).size;
  }

  /** The nodes to which this node must still send keys for the move of `mover`. */
  receivers(mover: NodeId): NodeId[] {
    return [...(this.#streams.get(mover)?.queues.keys() ?? [])];
  }

  receive(fx: ReplicationEffects, from: NodeId, message: ReplicationMessage): void {
    if (message.kind === "HANDOVER") this.#accept(fx, from, message);
    else if (message.kind === "HANDOVER_ACK") {
      for (const { queues } of this.#streams.values()) {
        const queue = queues.get(from);
        if (queue?.batch?.number !== message.batch) continue;
        for (const key of queue.batch.keys) queue.keys.delete(key);
        this.sent += queue.batch.keys.length;
        queue.batch = null;
      }
      this.tick(fx);
    }
  }

  /** Checks the next keys and sends the batches that are due. Must also be called when a member has come back. */
  tick(fx: ReplicationEffects): void {
    const { view, node } = this.#options;
    this.#follow();
    for (const stream of this.#streams.values()) {
      if (stream.search) {
        this.#scan(stream, fx.rare.buggify("one key looked through a step") ? 1 : keysPerStep);
      }
      for (const [target, queue] of stream.queues) {
        if (queue.batch && queue.batch.retryAt > fx.now) continue;
        if (queue.batch) fx.rare.reached("a handover resumed");
        if (queue.keys.size === 0) stream.queues.delete(target);
        else if (isReachable(view, node, target)) this.#push(fx, target, queue);
        else if (this.#isEvicted(target)) this.#redirect(stream, target, queue);
        else queue.batch = null;
      }
    }
  }

  #isEvicted(node: NodeId): boolean {
    const record = this.#options.records.get(node);
    return record !== undefined && isEvicted(record);
  }

  /** `target` will not come back, so its keys go to the nodes that own them after its own move. */
  #redirect(stream: Stream, target: NodeId, { keys }: Queue): void {
    const { node, config } = this.#options;
    stream.queues.delete(target);
    const gone = stream.after.nodes.filter((each) => this.#isEvicted(each));
    const ring = gone.reduce((rest, each) => rest.without(each), stream.after);
    for (const key of keys) {
      const owners = stream.before.owners(key, config.n);
      for (const successor of ring.owners(key, config.n))
        if (successor !== node && !owners.includes(successor)) this.#queue(stream, successor, key);
    }
  }

  /** Updates the streams to the present moves. If the rings of a move have changed, its stream begins again. */
  #follow(): void {
    const { node, records, placements } = this.#options;
    const holdsKeysBack = this.#options.view.holdsKeysBack?.() === true;
    if (records.revision === this.#revision && holdsKeysBack === this.#holdsKeysBack) return;
    this.#holdsKeysBack = holdsKeysBack;
    this.#revision = records.revision;
    const own = records.get(node);
    const isWhole = own !== undefined && hasData(own);
    const isServed = (other: TopologyRecord) =>
      isWhole
        ? isCollecting(other)
        : other !== own && own?.phase === "rebuilding" && other.phase === "rebuilding";
    const served = holdsKeysBack ? [] : records.all.filter(isServed);
    const moves = new Map(served.map((each) => [each.node, each] as const));
    for (const mover of this.#streams.keys()) if (!moves.has(mover)) this.#streams.delete(mover);
    for (const [mover, record] of moves) {
      const rings = placements.rings(record);
      const known = this.#streams.get(mover);
      const isSame = known?.record.version === record.version && known.isWhole === isWhole;
      if (isSame && known.before.name === rings.before.name && known.after.name === rings.after.name)
        continue;
      const search = this.#options.store.all.keys();
      this.#streams.set(mover, { ...rings, record, isWhole, search, queues: new Map() });
    }
  }

  #scan(stream: Stream, keysAtMost: number): void {
    const { node, config } = this.#options;
    const { before, after, coming = [], record, search } = stream;
    const sendsToAll =
      record.node === node && record.phase === "leaving" && isLastChance(after.nodes.length, config);
    for (let seen = 0; seen < keysAtMost; seen++) {
      const { done, value: key } = search!.next();
      if (done) {
        stream.search = null;
        return;
      }
      const owners = before.owners(key, config.n);
      // The last copy of a write may be on a node that is not an owner: after a leave that was not completed, or when a
      // whole cluster comes back.
      if (record.phase === "rebuilding") {
        const isComing = coming.some((ring) => ring.owners(key, config.n).includes(record.node));
        if (owners.includes(record.node) || isComing) this.#queue(stream, record.node, key);
        continue;
      }
      if (!owners.includes(node) && !isEvicted(record)) continue;
      for (const owner of after.owners(key, config.n)) {
        if (sendsToAll || !owners.includes(owner)) this.#queue(stream, owner, key);
      }
    }
  }

  #queue({ queues }: Stream, target: NodeId, key: Key): void {
    const queue = queues.get(target);
    if (queue) queue.keys.add(key);
    else queues.set(target, { keys: new Set([key]), batch: null });
  }

  #push(fx: ReplicationEffects, target: NodeId, queue: Queue): void {
    const { store, config } = this.#options;
    const keysMax = fx.rare.buggify("handover in batches of one key") ? 1 : handoverKeysMax;
    const items = takeBatch(queue.batch?.keys ?? queue.keys, store, keysMax);
    const number = queue.batch?.number ?? (this.#lastBatch = nextBatchNumber(this.#lastBatch, fx));
    const tries = (queue.batch?.tries ?? 0) + 1;
    const retryAt = fx.now + Math.min(tries, backoffMax) * config.requestTimeout;
    queue.batch = { number, keys: items.map(([key]) => key), tries, retryAt };
    fx.send(target, { kind: "HANDOVER", batch: number, items }, internal);
  }

  #accept(fx: ReplicationEffects, from: NodeId, { batch, items }: Message<"HANDOVER">): void {
    const { store, view, config } = this.#options;
    const gained = items.flatMap(([key, theirs]) => {
      const state = store.merge(key, store.get(key), theirs);
      fx.lab?.merged(key, store.get(key), theirs, state);
      return state === store.get(key) ? [] : [[key, state] as const];
    });
    this.received += gained.length;
    if (gained.length > 0) store.takeOver(fx, from, gained, (key) => view.placement(key, config.n).owners);
    if (items.length > gained.length) fx.rare.reached("a key handed over that was known already");
    fx.send(from, { kind: "HANDOVER_ACK", batch }, internal);
  }
}
