/** What all parts of the data path have in common: what they are given, and how the replica drives them. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { About } from "../../../node/types.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { KeyStore } from "./key-store.ts";
import type { ReplicationMessage } from "./messages.ts";
import type { ClusterView, ReplicationConfig } from "./types.ts";

/** What every part of replication gets from its node. */
export interface PartOptions {
  readonly node: NodeId;
  readonly config: ReplicationConfig;
  readonly view: ClusterView;
  readonly store: KeyStore;
}

/** A part of replication with its own messages and timers. */
export interface ReplicationPart {
  /** The kinds of messages that this part handles. */
  readonly kinds: readonly ReplicationMessage["kind"][];
  /** A lower bound of the next time when something is due; Infinity when nothing waits for a time. */
  readonly deadline: TimeMs;
  receive(fx: ReplicationEffects, from: NodeId, message: ReplicationMessage, about: About): void;
  tick(fx: ReplicationEffects): void;
}
