/** The interface of Raft: entries, messages, settings, and what a member needs from its owner. */
import type { RarePaths } from "../../../buggify.ts";
import type { TimeMs } from "../../../ids.ts";
import type { RaftDecisions, roles, VoteRefusal } from "./decisions.ts";

/** The name of one member with one disk. A member that lost a vote or an entry must never use its name again. */
export type MemberId = string;

export type Role = (typeof roles)[number];

/** The members of a group. A configuration is in force as soon as it is in the log, committed or not. */
export interface Configuration {
  readonly voters: readonly MemberId[];
  /** During a change of voters (joint consensus): the earlier voters, whose majority is needed too. Otherwise empty. */
  readonly outgoing: readonly MemberId[];
  /** Members that get the log but do not vote. */
  readonly learners: readonly MemberId[];
  /** True when an operator chose the voters. Raft only carries this along for its owner. */
  readonly isPinned: boolean;
}

/** An entry without a command and without a configuration is the no-op with which a leader begins its term. */
export interface Entry<Command> {
  readonly term: number;
  readonly command?: Command;
  readonly configuration?: Configuration;
}

/** The last entry that a snapshot replaces, and the configuration that was in force there. */
export interface LogBase {
  readonly index: number;
  readonly term: number;
  readonly configuration: Configuration;
}

/** What a member finds on its disk. */
export interface Stored<Command> {
  readonly term: number;
  readonly vote: MemberId | null;
  readonly base: LogBase;
  /** The entries after the base. */
  readonly entries: readonly Entry<Command>[];
  /** The last entry that the state machine contains; at least the base. */
  readonly applied: number;
}

/** All members of a group must have the same settings. */
export interface RaftSettings {
  /** A follower that hears no leader campaigns after one to two times this long. */
  readonly electionTimeout: TimeMs;
  /** "manual": there is no election timer, and no leader hands over by itself. Only the owner starts an election. */
  readonly elections?: "manual";
  /** A member asks before it raises its term, and members that still hear a leader refuse. */
  readonly preVote: boolean;
  /** A leader that no majority has answered for two election timeouts steps down. */
  readonly checkQuorum: boolean;
  /** A leader confirms reads without a round of heartbeats while its lease lasts. It needs `preVote`. */
  readonly lease: boolean;
  /** Most entries in one message. */
  readonly batch: number;
}

interface LogEnd {
  readonly lastIndex: number;
  readonly lastTerm: number;
}

export interface VoteAnswer {
  readonly granted: boolean;
  /** Only for the trace: no member acts on it, and versions before 0.8.0 do not send it. */
  readonly refusal?: VoteRefusal;
}

/** Every message carries the present term of its sender, also a pre-vote. */
export type RaftMessage<Command, Chunk> = { readonly term: number } & (
  | ({ readonly kind: "PRE_VOTE"; readonly round: number } & LogEnd)
  | ({ readonly kind: "PRE_VOTE_REPLY"; readonly round: number } & VoteAnswer)
  /** `transfer`: the leader asked for this election, so members that still hear it vote all the same. */
  | ({ readonly kind: "VOTE"; readonly transfer: boolean } & LogEnd)
  | ({ readonly kind: "VOTE_REPLY" } & VoteAnswer)
  | {
      readonly kind: "APPEND";
      readonly previousIndex: number;
      readonly previousTerm: number;
      readonly entries: readonly Entry<Command>[];
      readonly commit: number;
    }
  /** The sender's log is durable and equal to the leader's up to `match`. */
  | { readonly kind: "APPEND_ACK"; readonly match: number }
  /** The sender does not have the entry `previousIndex`. The hint is its last entry that may be the leader's too. */
  | {
      readonly kind: "APPEND_REJECT";
      readonly previousIndex: number;
      readonly hintIndex: number;
      readonly hintTerm: number;
    }
  /** `match`: what the receiver has acknowledged in this term. `sentAt` is by the leader's clock. */
  | {
      readonly kind: "HEARTBEAT";
      readonly round: number;
      readonly sentAt: TimeMs;
      readonly match: number;
      readonly commit: number;
    }
  | { readonly kind: "HEARTBEAT_ACK"; readonly round: number; readonly sentAt: TimeMs }
  /** For a member that cannot wait for the next heartbeat. It is not answered. */
  | { readonly kind: "COMMIT"; readonly commit: number }
  /** Chunk `number` (from 0) of `total`. `transfer` grows with each snapshot that the leader begins to send. */
  | {
      readonly kind: "SNAPSHOT";
      readonly transfer: number;
      readonly base: LogBase;
      readonly number: number;
      readonly total: number;
      readonly chunk: Chunk;
    }
  /** Asks for the chunk `next`. The last chunk is answered with APPEND_ACK. */
  | { readonly kind: "SNAPSHOT_ACK"; readonly transfer: number; readonly next: number }
  /** The leader hands over: the receiver campaigns at once if its log reaches this entry. */
  | ({ readonly kind: "TIMEOUT_NOW" } & LogEnd)
  | { readonly kind: "NOT_READY" }
  /** Tells a leader or a candidate that its term is over. */
  | { readonly kind: "STALE_TERM" }
);

export type MessageOf<Kind, Command = never, Chunk = never> = Extract<
  RaftMessage<Command, Chunk>,
  { readonly kind: Kind }
>;

/**
 * What a member needs from its owner. The owner has one duty: everything that it was asked to save is durable, in
 * order, before a later message or an answer to a client leaves. So Raft needs no "write completed" input, and a leader
 * may count its own copy at once. No effect may call back into Raft.
 */
export interface RaftEffects<Command, Chunk> {
  /** A monotonic clock, never the wall clock. */
  readonly now: TimeMs;
  readonly rare: RarePaths;
  random(): number;
  send(to: MemberId, message: RaftMessage<Command, Chunk>): void;
  /** About how many bytes the command or the chunk takes. */
  sizeOf(value: Command | Chunk): number;
  saveVote(term: number, vote: MemberId | null): void;
  /** The entries replace everything from `index` on. */
  saveEntries(index: number, entries: readonly Entry<Command>[]): void;
  /** Keeps a chunk of a snapshot; number 0 begins a new one. Returns false when it must be sent again later. */
  saveChunk(number: number, chunk: Chunk): boolean;
  /** The saved chunks replace the state machine, and `base` replaces the whole log. */
  installSnapshot(base: LogBase): void;
  /** The state machine as it is now, in at least one chunk. */
  takeSnapshot(): readonly Chunk[];
  /** These entries, from `index` on, are committed. The state machine applies them now. */
  apply(index: number, entries: readonly Entry<Command>[]): void;
  /** Role, term, vote or leader have changed. */
  changed(): void;
  /** The value that a command writes, for `decided`. */
  valueWrittenBy(command: Command): string | undefined;
  /** Follows the effect that it explains. `values` is called at once, and only if somebody will read them. */
  decided<Kind extends keyof RaftDecisions>(kind: Kind, values: () => RaftDecisions[Kind]): void;
}

/** Gets the index of a read. `grounds` says what has confirmed it, and is valid only during the call. */
export type ReadConfirmed = (index: number, grounds: () => RaftDecisions["read-confirmed"]) => void;

/** Why a member did not take a request. It certainly had no effect. */
export type Refusal =
  | { readonly kind: "not-leader"; readonly leader: MemberId | null }
  /** The leader is handing over, is changing the members, or has too much that is not committed. */
  | { readonly kind: "busy" }
  /** These members do not answer or are far behind, and they would be needed. */
  | { readonly kind: "no-quorum"; readonly missing: readonly MemberId[] };
