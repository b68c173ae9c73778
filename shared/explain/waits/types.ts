/** Where the time of a request went: the waterfall that the inspector draws and `lightcone why` prints. */

export type PartKind =
  /** A message travelled, with the latency of its link or the delay of a rule. */
  | "link"
  /** The latency between two zones. */
  | "zone"
  | "disk"
  | "pause"
  /** The request waited in its node's request queue. */
  | "queue"
  /** The client waited between two attempts. */
  | "backoff"
  /** A strong request waited until its Raft group had a leader. */
  | "leader"
  /** A message never arrived, or the node that owed a response had ended. */
  | "missing"
  | "slow-motion"
  /** A message was held by hand, by a rule or by a clogged link. */
  | "held"
  /** The lab itself stood still. */
  | "stalled-lab"
  /** The lab was busy or got no CPU time, so its client sent a request or read a response late. */
  | "late-lab"
  /** A node waited for one of its timers, such as that of the next heartbeat. */
  | "timer"
  /** In a joined cluster, whose clocks differ: from a message until its response, by the sender's clock. */
  | "round-trip"
  /** The recording does not show what the time was spent on. No fault is blamed for it. */
  | "other";

export interface TimePart {
  readonly kind: PartKind;
  /** Its beginning, counted from that of the request. */
  readonly afterMs: number;
  readonly ms: number;
  /** Without the duration: "eu-a to eu-b", "node-2 was paused". */
  readonly label: string;
  /** Where the time was spent. For a message: its sender. */
  readonly node: string;
  /** For a message: its receiver. */
  readonly peer?: string;
  /** The ids of the events between which it lies. */
  readonly events: readonly number[];
  /** The id of the lab's event that made the fault or the condition behind it. */
  readonly fault?: number;
}

export interface AttemptTime {
  /** Counts from 1. */
  readonly number: number;
  /** The node that the client asked. */
  readonly node: string;
  /** When it was sent, counted from the beginning of the request. A backoff lies before that. */
  readonly afterMs: number;
  /** How long its client waited. */
  readonly ms: number;
  /** "timeout": the client or the node gave up because of the time. */
  readonly outcome: "ok" | "timeout" | "failed" | "pending";
  /** The critical path, without gaps or overlaps. After a timeout, it goes on to the response that came too late. */
  readonly parts: readonly TimePart[];
  /** What became of an attempt that did not succeed: "stored, but too late". */
  readonly note?: string;
}

export interface RequestTime {
  /** How long the client waited for all attempts. */
  readonly ms: number;
  /** Names the largest parts: "The request took 1.21 s, including 1.2 s between zones." */
  readonly summary: string;
  readonly attempts: readonly AttemptTime[];
}
