/** What the host has counted in a cluster of programs. The counts are exact, also where the recording is limited. */
import type { Misbehaviour } from "../../trace/misbehaviour.ts";

/** Maelstrom's `send-count` and `recv-count`. Each message is sent once, so `sent` is also its `msg-count`. */
export interface MessageCounts {
  readonly sent: number;
  readonly received: number;
}

export interface ProgramCounts {
  /** Messages whose `src` or `dest` is a client, with those of `init` and the set-up. */
  readonly clients: MessageCounts;
  /** All other messages, with those of the services. */
  readonly servers: MessageCounts;
  /** The messages among `servers` from one node to another, which faults can reach. */
  readonly betweenNodes: number;
  /** Messages that were dropped: by a cut, by a lossy link, by a rule, or because their receiver did not run or read. */
  readonly lost: Readonly<Record<"blocked" | "loss" | "rule" | "unreachable", number>>;
  /** Replies that came after their client had given up. */
  readonly lateReplies: number;
  /** Messages that the recording lacks. */
  readonly unrecorded: number;
  /** In the order of their first cases. */
  readonly misbehaviours: readonly Misbehaviour[];
}

/** What a node adds to its `NodeView`. Only nodes that run have a view, so each has the counts of the whole cluster. */
export interface ProgramView {
  readonly counts: ProgramCounts;
  /** The last lines of this node's stderr. */
  readonly log: readonly string[];
}

/** Null when no node runs. */
export const countsIn = (views: readonly object[]): ProgramCounts | null =>
  views.findLast((view): view is ProgramView => "counts" in view)?.counts ?? null;
