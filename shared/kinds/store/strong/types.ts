/** The messages of the strong store, and what it needs from the node around it. */
import type { RarePaths } from "../../../buggify.ts";
import type { MemberId, RaftMessage } from "../raft/types.ts";
import type { NodeId, RequestId, TimeMs } from "../../../ids.ts";
import type { Seeds } from "../replication/rebalance/seeds.ts";
import type { Ring } from "../ring/ring.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import type { DecidedValues } from "../trace/raft-decided.ts";
import type { RaftEventDetails } from "../trace/raft-names.ts";
import type { Charter } from "./charter.ts";
import type { Copy } from "./copy.ts";
import type { Chunk } from "./machine.ts";
import type { Command, Operation, AdminCommand, Outcome, Proposal } from "./operations.ts";

/** Between the node that a client asked and the leader. `life` and `number` identify a request at that node. */
export type ForwardMessage = { readonly term: number } & (
  | {
      readonly kind: "PROPOSE";
      readonly life: number;
      /** Nobody waits for proposals with a lower number any more. */
      readonly floor: number;
      readonly proposals: readonly (readonly [number: number, proposal: Proposal])[];
    }
  /** Asks for a read index for all reads up to `number`. */
  | { readonly kind: "READ_INDEX"; readonly life: number; readonly number: number }
  | {
      readonly kind: "READ_INDEX_REPLY";
      readonly life: number;
      readonly number: number;
      readonly index: number;
    }
  | { readonly kind: "STEER"; readonly request: RequestId; readonly order: AdminCommand }
  | { readonly kind: "STEER_REFUSED"; readonly request: RequestId; readonly why: string }
  /** `term` is that of the question. */
  | { readonly kind: "NOT_LEADER"; readonly leader: MemberId | null }
);

export type GroupBody = RaftMessage<Command, Chunk> | ForwardMessage;

type GroupMessage = GroupBody & {
  readonly charter: string;
  readonly group: number;
  readonly from: MemberId;
  readonly to: MemberId;
};

/** One start of a member (./restart-counter). */
export interface Start {
  readonly member: MemberId;
  readonly restarts: number;
}

/** Introduces a node's member and charter. It is the only message for nodes that are not known to have Raft. */
export interface Hello {
  readonly kind: "RAFT_HELLO";
  readonly member: MemberId;
  readonly charter: Charter | null;
  /** Whether the sender has any entries or rows. */
  readonly hasData: boolean;
  /** The nodes on the sender's ring. */
  readonly nodes: readonly NodeId[];
  /** The seeds of a sender without a charter that it has not heard of. Absent when there are none. */
  readonly silentSeeds?: readonly string[];
  /** The sender's present start, and the latest that it knows of the receiver's member. Older releases send neither. */
  readonly start?: Start;
  readonly seen?: Start;
  /** Asks for a hello that has this text as `answers`. */
  readonly asks?: string;
  readonly answers?: string;
  /** Asks for `copies` in the answer: one for each group. */
  readonly wantsCopies?: true;
  readonly copies?: readonly Copy[];
  /** Releases without Raft take an unknown message for gossip. With this field, they find nothing to do in it. */
  readonly rumours: readonly never[];
}

export type StrongMessage = GroupMessage | Hello;

export const isStrongMessage = (body: { readonly kind: string }): body is StrongMessage => "charter" in body;

/** A client's request at the node that it asked. */
export interface StrongRequest<Asked extends Operation = Operation> {
  readonly id: RequestId;
  readonly operation: Asked;
  readonly token?: string | undefined;
  /** False: only the leader may take it. */
  readonly mayForward: boolean;
  /** Called once. `deadline`: when its timeout ends, if it has waited. */
  readonly done: (outcome: Outcome, deadline?: number) => void;
}

/** An operator's `recover`. Its result is a text that says what is done and what may be lost. */
export interface RecoveryRequest extends Pick<StrongRequest, "id" | "done"> {
  /** True: nothing is changed. */
  readonly isDryRun: boolean;
}

/** A request with its place in the node's order of requests, and its time limit. */
export interface Ticket<Asked extends Operation = Operation> extends StrongRequest<Asked> {
  readonly number: number;
  until: TimeMs;
}

export interface StrongEffects {
  readonly node: NodeId;
  readonly life: number;
  readonly now: TimeMs;
  readonly wall: TimeMs;
  readonly rare: RarePaths;
  /** All nodes that have not left, dead ones included. */
  readonly ring: Ring;
  /** True when this node has its place on the ring. */
  readonly isServing: boolean;
  /** The memory that all data of this node may take. When absent, any. */
  readonly dataBytesMax?: number;
  /** Members that gossip has named, but of which the ring knows nothing yet. */
  readonly unplaced: readonly NodeId[];
  readonly seeds: Pick<Seeds, "silent" | "ask" | "troubleOf">;
  /** True for a node that is alive or suspected. */
  isReachable(node: NodeId): boolean;
  random(): number;
  /** A message for a node without a known address is dropped. */
  send(to: NodeId, message: StrongMessage): void;
  /**
   * Makes the rows durable, together with all others of this step, before anything of this step leaves. If they are
   * unclaimed, only the answers to this step's messages wait for them.
   */
  save(mutations: readonly Mutation[], isUnclaimed?: boolean): void;
  /** `detail` is called only when somebody will read the event. */
  note<Name extends keyof RaftEventDetails>(name: Name, detail: () => RaftEventDetails[Name]): void;
  /** Adds a decision to the event that shows it, which must have been emitted. `values` is called like `detail`. */
  decided<Kind extends keyof DecidedValues>(kind: Kind, values: () => DecidedValues[Kind]): void;
}
