/** Where the store keeps a key at a moment of a session. */
import type { Key, NodeId } from "../../../ids.ts";
import { isStrongKey } from "../replication/strong-settings.ts";
import { Ring } from "../ring/ring.ts";
import type { Replication } from "./fold.ts";

/** In the order of the ring. */
export const ringOwners = (nodes: readonly NodeId[], { n, virtualNodes }: Replication, key: Key) =>
  virtualNodes === 0 ? [] : Ring.of(nodes, virtualNodes).owners(key, n);

/** Whether Raft keeps the key, unless a request says otherwise. */
export const isStrongIn = (replication: Replication | null, key: string): boolean =>
  isStrongKey(replication?.consistency ?? {}, key);
