/**
 * The effects that each part of a node may have. Each part gets its own small interface to the common outbox, so that
 * all its effects are stamped, traced and kept in order.
 */
import type { BroadcastEffects } from "../broadcast/broadcast.ts";
import type { RarePaths } from "../../buggify.ts";
import type { NodeId } from "../../ids.ts";
import type { MembershipEffects } from "../membership/types.ts";
import { hasData, isCounted } from "../replication/rebalance/records.ts";
import type { ReplicationEffects } from "../replication/types.ts";
import { cutOf } from "../cluster-snapshots/cut.ts";
import type { CutterEffects } from "../cluster-snapshots/cutter.ts";
import { aboutConsensus, aboutStrongMessage } from "../strong/describe.ts";
import type { StrongStore } from "../strong/store.ts";
import type { StrongEffects } from "../strong/types.ts";
import { aboutMembership } from "./describe.ts";
import type { StoreOutbox } from "./outbox.ts";
import type { Parts } from "./parts.ts";
import { createRandom } from "../../random.ts";
import type { Destination } from "../../node/types.ts";
import { internal } from "../../node/outbox.ts";
import { isAboutRecords } from "./readiness.ts";
import type { Topology } from "./topology.ts";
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

export function replicationEffects(
  out: StoreOutbox,
  rare: RarePaths,
  destination: (node: NodeId) => Destination,
  strong: Pick<StrongStore, "charter">,
): ReplicationEffects {
  return {
    get now() {
      return out.now;
    },
    get wall() {
      return out.wall;
    },
    get clock() {
      return out.stamps.stamp;
    },
    rare,
    get logIndex() {
      return out.logIndex;
    },
    nextCounter: (floor) => out.nextCounter(floor),
    local: (name, about, detail) => out.local(name, about, detail),
    append: (entry) => out.append(entry),
    record: (record) => out.record(record),
    send: (to, message, about) => {
      const isMarked = strong.charter !== null && isAboutRecords(message);
      return out.send(destination(to), isMarked ? { ...message, hasGroups: true } : message, about);
    },
    reply: (request, about, outcome, mayOvertake) => out.reply(request, about, outcome, mayOvertake),
    logged: (item) => out.logOperation(item),
  };
}

export function applicationEffects(
  out: StoreOutbox,
  rare: RarePaths,
  topology: Topology,
  destination: (node: NodeId) => Destination,
): BroadcastEffects {
  return {
    get wall() {
      return out.wall;
    },
    get members() {
      return topology.present;
    },
    local: (name, detail) => out.local(name, internal, detail),
    send: (to, message) => out.send(destination(to), message, internal),
    keep: (state) => out.record({ kind: "broadcast", state }),
    reached: (path) => rare.reached(path),
  };
}

export function cutterEffects(
  node: NodeId,
  out: StoreOutbox,
  { store, hints, records }: Parts,
  strong: StrongStore,
): CutterEffects {
  return {
    picture: () => {
      const own = records.get(node);
      const hasItsKeys = own !== undefined && hasData(own);
      return cutOf({ keys: store.all, hints: hints.all(), strong, clock: out.stamps.stamp, hasItsKeys });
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
  { placements, records, seeds, topology }: Parts,
  destination: (node: NodeId) => Destination | undefined,
): StrongEffects {
  return {
    node,
    life,
    rare,
    dataBytesMax,
    get now() {
      return out.now;
    },
    get wall() {
      return out.wall;
    },
    get ring() {
      return placements.everybody;
    },
    get isServing() {
      const own = records.get(node);
      return own !== undefined && isCounted(own);
    },
    get unplaced() {
      return topology.present.filter((member) => records.get(member) === undefined);
    },
    seeds,
    // Its own sequence, and another one in each life, because names of members are drawn from it.
    random: createRandom(seed + 3 * life),
    send: (to, message) => {
      // A node does not write to itself. The member that it was before it lost its disk can never answer.
      const found = to === node ? undefined : destination(to);
      if (found !== undefined) out.send(found, message, aboutStrongMessage(message));
    },
    save: (mutations, isUnclaimed = false) => out.saveAll(mutations, !isUnclaimed),
    note: (name, detail) => out.local(name, aboutConsensus, detail),
  };
}
