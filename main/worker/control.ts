/**
 * The private connection between the lab and one of its nodes: length-prefixed MessagePack over file descriptor 3. A
 * node that was started by hand has none, but labs can join it (./labs). When the connection closes, the lab is gone and
 * the node ends itself.
 */
import type { LinkCounts } from "../../shared/contract/state.ts";
import type { LiveDiskFault } from "../../shared/contract/storage.ts";
import type { HandOrder } from "../../shared/lab/hand/types.ts";
import type { Capacity } from "../../shared/node/request-queue.ts";
import type { OutgoingMessage } from "../../shared/node/types.ts";
import type { LinkFaults } from "../../shared/lab/network/link.ts";
import type { ActiveRule } from "../../shared/lab/network/rules.ts";
import type { TraceEvent } from "../../shared/events/event.ts";
import type { PaceMessage } from "../../shared/lab/pacer.ts";

export type LabToNode =
  /**
   * Settings of the outgoing links, by receiver. Receivers that are not named have no fault. Replaces earlier settings.
   */
  | { readonly kind: "links"; readonly links: Readonly<Record<string, LinkFaults>> }
  /** Message rules. They replace the earlier ones, and messages that only those held leave now. */
  | { readonly kind: "rules"; readonly rules: readonly ActiveRule[] }
  | PaceMessage
  /** Limits the client requests that the node admits. Null removes the limit. */
  | { readonly kind: "capacity"; readonly capacity: Capacity | null }
  /** Delivery by hand. */
  | { readonly kind: "hand"; readonly order: HandOrder }
  /**
   * The cooperative pause, for systems without SIGSTOP: once everything is flushed, no input is handled until "thaw".
   * Answered with "frozen".
   */
  | { readonly kind: "freeze" }
  | { readonly kind: "thaw" }
  /** Makes the node's wall clock wrong by `offset` ms, and by `driftPpm` µs more each second. */
  | { readonly kind: "wall"; readonly offset: number; readonly driftPpm: number }
  /** Answered with the same number once all earlier messages are in force and all events so far have been sent. */
  | { readonly kind: "fence"; readonly number: number }
  /**
   * An algorithm's node is frozen until its first "thaw", so that all begin together. Before that, this makes it dial its
   * peers. Answered like a fence.
   */
  | { readonly kind: "dial"; readonly number: number }
  /** Breaks the node's disk; a power cut ends the process. In force when a later fence is answered. */
  | { readonly kind: "disk"; readonly fault: LiveDiskFault }
  /** Announces to the others that this member will not return. */
  | { readonly kind: "evict"; readonly node: string }
  /**
   * Makes the node leave the cluster, flush and exit, like SIGTERM. With `leave: false` it flushes and
   * exits without leaving.
   */
  | { readonly kind: "stop"; readonly leave: boolean };

/** What a node waits for while its time stands. */
export interface NodeWaits {
  readonly deadline: number | null;
  readonly openRequests: number;
}

export type NodeToLab =
  /** Sent once a second until "ready": the node is alive, but has much to load or to test. */
  | { readonly kind: "starting" }
  /** The node serves clients and peers. */
  | { readonly kind: "ready"; readonly life: number; readonly pid: number }
  /** Events that are already in the node's own trace, in program order, without gaps within a life. */
  | { readonly kind: "events"; readonly events: readonly TraceEvent[] }
  /** Counts of the outgoing links, by receiver. Sent once a second, and after each change of links. */
  | { readonly kind: "links"; readonly counts: Readonly<Record<string, LinkCounts>> }
  | { readonly kind: "fence"; readonly number: number; readonly waits?: NodeWaits }
  /** While the nodes' time stands, the lab keeps their messages. */
  | { readonly kind: "sent"; readonly message: OutgoingMessage }
  | { readonly kind: "frozen" }
  /**
   * How many messages of this node have matched each counting rule, by the rule's id. Sent before the message leaves.
   */
  | { readonly kind: "seen"; readonly seen: Readonly<Record<number, number>> }
  /** The node goes on, but the user should know this. */
  | { readonly kind: "warning"; readonly message: string }
  /** An algorithm's node ends as soon as its messages have left. `mistake` is null when it was told to crash. */
  | { readonly kind: "crashed"; readonly mistake: string | null }
  /** The node cannot go on; it exits right after. */
  | { readonly kind: "failed"; readonly message: string };
