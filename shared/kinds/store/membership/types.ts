/** The messages of membership, its effects, and what it needs from its owner. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { MemberStatus } from "../../../events/names.ts";
import type { Destination } from "../../../node/types.ts";

/** One node as another node believes it to be. */
export interface Member {
  readonly node: NodeId;
  /** host:port, one address for peers and clients. */
  readonly address: string;
  readonly status: MemberStatus;
  /** Highest incarnation ever heard for this node, whatever its status. */
  readonly incarnation: number;
  /** Time at which `status` last changed on this node. */
  readonly changedAt: TimeMs;
  /** Time at which a message from it last arrived here; 0 when none ever has. */
  readonly lastSeen: TimeMs;
  /** Messages of it received here. */
  readonly heartbeat: number;
  /** Consecutive failed probes by this node; 0 while healthy. */
  readonly failures: number;
}

/** A claim about a member: the unit of gossip and of full exchanges. */
export interface Claim {
  readonly node: NodeId;
  readonly address: string;
  readonly status: MemberStatus;
  readonly incarnation: number;
  /** The node that makes the claim. Used to count independent confirmations of a suspicion. */
  readonly from: NodeId;
}

/** A claim on its way through the cluster, as GET /gossip/rumors shows it. */
export interface Rumour {
  readonly claim: Claim;
  /** Number of times that this node has sent it. */
  readonly transmissions: number;
  /** Sends after which it is dropped: retransmitMult × ⌈log10(members + 1)⌉. */
  readonly limit: number;
}

/** Every kind carries rumours piggybacked. Sequence numbers are the sender's own. */
export type MembershipMessage =
  | { readonly kind: "PING"; readonly sequence: number; readonly rumours: readonly Claim[] }
  | { readonly kind: "ACK"; readonly sequence: number; readonly rumours: readonly Claim[] }
  /** Asks the receiver to probe `target`, and to answer to `sequence` with an ACK, or with a NACK in time. */
  | {
      readonly kind: "PING_REQ";
      readonly sequence: number;
      readonly target: NodeId;
      readonly address: string;
      readonly rumours: readonly Claim[];
    }
  | { readonly kind: "NACK"; readonly sequence: number; readonly rumours: readonly Claim[] }
  | { readonly kind: "GOSSIP"; readonly rumours: readonly Claim[] }
  /** Full exchange of views: at a join, then rarely with a random member, a dead one included. */
  | { readonly kind: "JOIN"; readonly members: readonly Claim[] }
  | { readonly kind: "JOIN_REPLY"; readonly members: readonly Claim[] };

/** All times in milliseconds. The names are memberlist's where it has one. */
export interface MembershipConfig {
  readonly probeInterval: TimeMs;
  readonly probeTimeout: TimeMs;
  readonly gossipInterval: TimeMs;
  readonly gossipNodes: number;
  /** Members asked to probe for us when a direct probe fails. */
  readonly indirectProbes: number;
  /** Suspicion lasts suspicionMult × max(1, log10(members)) × probeInterval when fully confirmed … */
  readonly suspicionMult: number;
  /** … and at most this many times longer when nobody confirms (Lifeguard's LHA-Suspicion). */
  readonly suspicionMaxTimeoutMult: number;
  readonly retransmitMult: number;
  /** Upper end of Lifeguard's local health multiplier. */
  readonly awarenessMax: number;
  /** Period of the full exchange with a random member. */
  readonly pushPullInterval: TimeMs;
  /** How often a dead member is tried again. */
  readonly reconnectInterval: TimeMs;
  /** A member that left is forgotten after this long. */
  readonly forgetLeftAfter: TimeMs;
  /** Retry period of a join that found no seed. */
  readonly joinRetryInterval: TimeMs;
}

export const presets = ["lab", "lan", "classroom"] as const;
export type Preset = (typeof presets)[number];

/** What membership asks of its replica, which adds stamps and events and passes everything on to its host. */
export interface MembershipEffects {
  send(to: Destination, message: MembershipMessage): void;
  /** Emits a "member" event (shared/trace/names). */
  changed(member: Member, previous: MemberStatus | null): void;
  /** Makes the own incarnation durable before anything else of this step leaves. */
  persistIncarnation(incarnation: number): void;
  /** Emits a "refute" event. */
  refuted(incarnation: number, was: MemberStatus): void;
}
