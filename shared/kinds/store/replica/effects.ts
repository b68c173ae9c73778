/**
 * The effects that each part of a node may have. Each part gets its own small interface to the common outbox, so that
 * all its effects are stamped, traced and kept in order.
 *
 * Getters stand in classes. V8 keeps an object literal with getters as a hash table, and the getters keep all that they
 * reach alive until a full collection, so a hunt would copy each finished run twice.
 */
import type { BroadcastEffects } from "../broadcast/broadcast.ts";
import type { RarePaths } from "../../../buggify.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { MessageId, NodeId, RequestId, TimeMs } from "../../../ids.ts";
import type { Detail } from "../../../events/event.ts";
import type { MembershipEffects } from "../membership/types.ts";
import type { LabNotes, ReplicationEffects } from "../replication/effects.ts";
import { hasData, isCounted } from "../replication/rebalance/records.ts";
import type { ReplicationMessage } from "../replication/messages.ts";
import type {
  LogEntry,
  OperationLogItem,
  OperationOutcome,
  ReplicationRecord,
} from "../replication/types.ts";
import { cutOf } from "../cluster-snapshots/cut.ts";
import type { CutterEffects } from "../cluster-snapshots/cutter.ts";
import { aboutConsensus, addDecided, aboutStrongMessage } from "../strong/describe.ts";
import type { StrongStore } from "../strong/store.ts";
import type { StrongEffects } from "../strong/types.ts";
import { aboutMembership } from "./describe.ts";
import type { StoreOutbox } from "./outbox.ts";
import type { Calls } from "./calls.ts";
import type { StrongRequests } from "./strong-requests.ts";
import type { Parts } from "./parts.ts";
import { createRandom } from "../../../random.ts";
import type { About, Destination } from "../../../node/types.ts";
import { internal } from "../../../node/outbox.ts";
import { isReachable } from "../replication/reach.ts";
import type { Ring } from "../ring/ring.ts";
import type { ReplicaConfig } from "./types.ts";

/** `gone` is called for each node that was found dead or has left. */
export function membershipEffects(out: StoreOutbox, gone: (node: NodeId) => void): MembershipEffects {
  return {
    send: (to, message) => out.send(to, message, aboutMembership),
    changed: ({ node, status, incarnation, address }, previous) => {
      out.local("member", aboutMembership, { about: node, status, previous, incarnation, address });
      if (status === "dead" || status === "left") gone(node);
    },
    persistIncarnation: (incarnation) => out.record({ kind: "incarnation", incarnation }),
    refuted: (incarnation, was) => out.local("refute", aboutMembership, { incarnation, was }),
  };
}

export class OutboxEffects implements ReplicationEffects {
  readonly rare: RarePaths;
  readonly #out: StoreOutbox;
  readonly #destination: (node: NodeId) => Destination;
  readonly #strong: StrongStore;
  readonly #oldCopy: Parts["oldCopy"];

  constructor(
    out: StoreOutbox,
    rare: RarePaths,
    destination: (node: NodeId) => Destination,
    strong: StrongStore,
    oldCopy: Parts["oldCopy"],
  ) {
    this.#oldCopy = oldCopy;
    this.rare = rare;
    this.#out = out;
    this.#destination = destination;
    this.#strong = strong;
  }

  get now(): TimeMs {
    return this.#out.now;
  }

  get life(): number {
    return this.#out.life;
  }

  get wall(): TimeMs {
    return this.#out.wall;
  }

  get clock(): VectorClock {
    return this.#out.stamps.stamp;
  }

  get logIndex(): number {
    return this.#out.logIndex;
  }

  get lab(): LabNotes | undefined {
    return this.#out.lab;
  }

  nextCounter(floor: number): number {
    const { stamps } = this.#out;
    stamps.raise(floor);
    return stamps.counter + 1;
  }

  local(name: string, about: About, detail: Detail | (() => Detail)): void {
    this.#out.local(name, about, detail);
  }

  append({ term, op, key, state, origin, replicas }: Omit<LogEntry, "index" | "clock" | "at">): void {
    const index = (this.#out.logIndex += 1);
    this.#out.record({ kind: "entry", entry: { index, term, op, key, state, origin, replicas } });
  }

  record(record: ReplicationRecord): void {
    this.#out.record(record);
  }

  requireFlush(): void {
    this.#out.requireFlush();
  }

  send(to: NodeId, message: ReplicationMessage, about: About): MessageId {
    const isMarked =
      this.#strong.charter !== null && (message.kind === "TOPOLOGY" || message.kind === "TOPOLOGY_ACK");
    const fields = this.#oldCopy.fieldsFor(to, message.kind, this.#out.logIndex);
    const body = isMarked ? { ...message, hasGroups: true as const } : message;
    return this.#out.send(this.#destination(to), fields ? { ...body, ...fields } : body, about);
  }

  reply(
    request: RequestId,
    about: About,
    outcome: OperationOutcome,
    mayOvertake?: boolean,
    deadline?: TimeMs,
  ): void {
    this.#out.reply(request, about, outcome, mayOvertake, deadline);
  }

  logged(item: OperationLogItem): void {
    this.#out.logOperation(item);
  }
}

/** What the broadcast and the strong keys may read of their node. */
class Surroundings {
  readonly #node: NodeId;
  readonly #out: StoreOutbox;
  readonly #parts: Parts;

  constructor(node: NodeId, out: StoreOutbox, parts: Parts) {
    this.#node = node;
    this.#out = out;
    this.#parts = parts;
  }

  get now(): TimeMs {
    return this.#out.now;
  }

  get wall(): TimeMs {
    return this.#out.wall;
  }

  get isInLab(): boolean {
    return this.#out.lab !== undefined;
  }

  get members(): readonly NodeId[] {
    return this.#parts.topology.present;
  }

  get ring(): Ring {
    return this.#parts.placements.everybody;
  }

  get isServing(): boolean {
    const own = this.#parts.records.get(this.#node);
    return own !== undefined && isCounted(own);
  }

  get unplaced(): readonly NodeId[] {
    return this.members.filter((member) => this.#parts.records.get(member) === undefined);
  }
}

export function applicationEffects(
  node: NodeId,
  out: StoreOutbox,
  rare: RarePaths,
  parts: Parts,
  destination: (node: NodeId) => Destination,
): BroadcastEffects {
  return Object.assign(new Surroundings(node, out, parts), {
    local: (name, detail) => out.local(name, internal, detail),
    send: (to, message) => out.send(destination(to), message, internal),
    keep: (state) => out.record({ kind: "broadcast", state }),
    reached: (path) => rare.reached(path),
  } satisfies Partial<BroadcastEffects>);
}

export function cutterEffects(
  node: NodeId,
  out: StoreOutbox,
  { store, hints, records }: Parts,
  requests: StrongRequests,
  calls: Calls,
): CutterEffects {
  return {
    picture: () => {
      const own = records.get(node);
      const hasItsKeys = own !== undefined && hasData(own);
      const { store: strong, ownTables } = requests;
      const clock = out.stamps.stamp;
      return cutOf({
        keys: store.all,
        hints: hints.all(),
        strong,
        local: calls.picture(),
        ownTables,
        clock,
        hasItsKeys,
      });
    },
    mark: (epoch) => (out.cut = epoch),
    save: (mutation) => out.save(mutation),
    note: (detail) => out.local("snapshot-cut", internal, detail),
  };
}

export function strongEffects(
  { node, life, seed, dataBytesMax = Infinity }: ReplicaConfig,
  out: StoreOutbox,
  rare: RarePaths,
  parts: Parts,
  destination: (node: NodeId) => Destination | undefined,
): StrongEffects {
  return Object.assign(new Surroundings(node, out, parts), {
    node,
    life,
    rare,
    dataBytesMax,
    seeds: parts.seeds,
    isReachable: (other) => isReachable(parts.view, node, other),
    // Its own sequence, and another one in each life, because names of members are drawn from it.
    random: createRandom(seed + 3 * life),
    send: (to, message) => {
      // A node does not write to itself. The member that it was before it lost its disk can never answer.
      const found = to === node ? undefined : destination(to);
      if (found !== undefined) out.send(found, message, aboutStrongMessage(message));
    },
    save: (mutations, isUnclaimed = false) => out.saveAll(mutations, !isUnclaimed),
    note: (name, detail) => out.local(name, aboutConsensus, detail),
    decided: (kind, values) => {
      if (out.lab !== undefined) addDecided(out, kind, values);
    },
  } satisfies Partial<StrongEffects>);
}
