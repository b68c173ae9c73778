/** The outline of a session: its requests, its faults, and what followed from them. It is plain JSON. */
import type { TimeMs } from "../../ids.ts";
import type { Subject, TimeSpan } from "../search/subject.ts";
import type { CheckResult } from "../../events/checked.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { LimitedKind } from "../impact/figures.ts";
import type { RowImpact } from "../impact/row-impact.ts";

export type RowKind =
  | "request"
  /** Many requests in one row: those of a load, or the lab's own writes for a demonstration. */
  | "load"
  | "demonstration"
  /** The requests that a node has made itself for one command, such as the restore of a snapshot. */
  | "task"
  /** A fault or its end: a kill, a restart, a cut, a heal, a wiped disk, a crash. */
  | "fault"
  /** A node was added or removed. */
  | "membership"
  | "conflict"
  | "stale read"
  /** An acknowledged write that no node holds any more, and that no later write has replaced knowingly. */
  | "loss"
  | "leader"
  | "repair"
  /** A broken property, a failed check, or a program that broke its protocol. */
  | "violation"
  /** An act of delivery by hand, or the switch of that mode. */
  | "hand"
  /** The result of `check.run`. */
  | "check"
  | "note";

/** A request is "pending" until it is answered, or until its answer can no longer come. */
export type RequestStatus = "pending" | "ok" | "failed";

/** How copies change without a write. Keys that move because a node joins or leaves are handed over, and not repaired. */
export type Upkeep = "repair" | "resync" | "handover" | "cleanup" | "hint";

export interface OutlineRow {
  /** It stays the same while the session grows, and in its recording. */
  readonly id: string;
  readonly kind: RowKind;
  readonly at: TimeMs;
  /**
   * Only where kind and time do not tell whether the row is a step of a demonstration: when it was chosen, or null if it
   * is not a step, such as a crash. A load has it if a script has sent its requests. Then each of them is a step.
   */
  readonly chosenAt?: TimeMs | null;
  /** The id of the event with which its step began, if that has a row of its own, as the kill of a restart has. */
  readonly begunBy?: number;
  /** Whole, with no value cut: "write seat:12A = sold, W 1", "Disk of node-1 wiped". */
  readonly title: string;
  /** A few words for the end of the row: "ok", "no quorum", "35 failed", or what a read returned. */
  readonly outcome?: string;
  /** Of a row of the kind "fault" that only ends faults: a heal, a resume or a plain restart. */
  readonly isRecovery?: true;
  /** Only of a check. */
  readonly check?: CheckResult;
  /** Only of a request. */
  readonly status?: RequestStatus;
  /** Only of a row of the kind "repair" that holds others. */
  readonly upkeep?: Upkeep;
  /** What the views show when the row is chosen. Its span holds the row's causes and its effects. */
  readonly subject: Subject;
  /** Ids of the events that the row stands for. The first is the one to explain. */
  readonly events: readonly number[];
  /** What a row of many holds, in the order of time. */
  readonly rows?: readonly OutlineRow[];
  /** How many more it holds than `rows` lists. Of very many, the oldest and the newest are listed. */
  readonly leftOut?: number;
  /** Of a load, a demonstration or a task: how many of its requests have failed, listed or not. */
  readonly failed?: number;
  /** Of a fault that has met requests, or of another change that has cost some. */
  readonly impact?: RowImpact;
}

interface OutlineCounts {
  readonly requests: number;
  readonly failed: number;
  readonly losses: number;
  readonly faults: number;
  /** Of these, there may be more than were found. */
  readonly limited?: readonly LimitedKind[];
}

/** The requests that began in a span of time, listed or not. */
export interface RequestBucket extends TimeSpan {
  readonly requests: number;
  readonly failed: number;
}

export interface Outline {
  /** In the order of time. */
  readonly rows: readonly OutlineRow[];
  /** With all that is folded into other rows. */
  readonly counts: OutlineCounts;
  /** How many more rows there are than `rows` lists. */
  readonly leftOut?: number;
  /** In the order of time, all of one width, and without the empty ones. Absent before the first request. */
  readonly buckets?: readonly RequestBucket[];
}

export const emptyOutline: Outline = { rows: [], counts: { requests: 0, failed: 0, losses: 0, faults: 0 } };

/** How the requests of one kind of node are read. */
export interface RequestReader {
  /** "write cart = milk", without the node. */
  readonly title: (asked: RecordedEvent, client?: string) => string;
  /** True when the nodes record the requests, and clients choose their own names. `title` then gets the name to show. */
  readonly hasOutsideClients?: true;
  readonly outcome: (reply: RecordedEvent) => string;
  /** The errors after which a request certainly had no effect, if they are not the usual ones. */
  readonly definiteErrors?: ReadonlySet<string>;
  /** `hadLoad`: the lab has started its load at some time before. */
  readonly isOfLoad: (asked: RecordedEvent, hadLoad: boolean) => boolean;
  /** Recognises the requests and faults of a demonstration that the lab has not announced. */
  readonly isOfDemonstration?: (event: RecordedEvent) => boolean;
  /** For a request that a node has made itself: the title of the task that it serves, and whether it begins that task. */
  readonly taskOf?: (
    asked: RecordedEvent,
  ) => { readonly title: string; readonly isFirst: boolean } | undefined;
}
