/** The progress of a move, for the nodes that carry it out and for people. */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import type { Rings } from "./placements.ts";
import { isAbandoning, isUnfinished, type Phase, type TopologyRecord } from "./records.ts";
import { transitions } from "./transitions.ts";

/** The detail of the event "move" (shared/kinds/store/trace/names). */
export interface MoveProgress {
  readonly [Name: string]: string | number | readonly string[];
  readonly about: NodeId;
  readonly kind: "join" | "leave" | "rebuild";
  /** "" until the first event. */
  readonly phase: "waiting" | "receiving" | "switching" | "done" | "given up" | "";
  readonly epoch: number;
  readonly waitingFor: readonly NodeId[];
}

type OwnerLists = readonly (readonly NodeId[])[];

/** A move that this node carries out. */
export interface Move {
  readonly record: TopologyRecord;
  /** The nodes that counted when the agreements were given. */
  ring: string;
  /** Nodes that have acknowledged this epoch know the present phase. */
  readonly epoch: number;
  /** Owners that have sent all their keys. False for one that was itself being rebuilt, and had only some. */
  readonly agreed: Map<NodeId, boolean>;
  progress: MoveProgress;
  /** The lists of owners that must agree, calculated for these rings. */
  ranges: (Rings & { readonly lists: OwnerLists }) | null;
  /** Until this time, the move also waits for the owners that are not required. */
  waitUntil: TimeMs;
  /** Nodes that have acknowledged this epoch know that the move has ended. Null before the end. */
  endedAt: number | null;
}

/** A join that cannot be given up, because these voters are silent (./abandoned-joins). */
export interface BlockedJoin {
  readonly joiner: NodeId;
  readonly silent: readonly NodeId[];
}

export const describeBlockedJoin = ({ joiner, silent }: BlockedJoin): string =>
  `The join of ${joiner} cannot be abandoned without ${listed(silent)}, which may have let ${joiner} enter the ring. Writes of the keys that ${joiner} would own may fail until then. Start each missing node, or evict it with "lightcone cluster evict ${silent[0]}" if it is gone for good.`;

export interface TopologyView {
  readonly epoch: number;
  readonly nodes: readonly TopologyRecord[];
  /** The moves that this node carries out. */
  readonly moves: readonly MoveProgress[];
  readonly blockedJoins: readonly BlockedJoin[];
  /**
   * Sets of nodes that were gone when a move continued without them, and that may have had the only copies of
   * acknowledged writes.
   */
  readonly losses: readonly (readonly NodeId[])[];
}

export function initialProgress({ node, phase }: TopologyRecord): MoveProgress {
  const isJoin = phase === "joining" || phase === "entering";
  const kind = phase === "rebuilding" ? "rebuild" : isJoin ? "join" : "leave";
  return { about: node, kind, phase: "", epoch: 0, waitingFor: [] };
}

/** The phase that follows an unfinished one. */
export function phaseAfter(phase: Phase): Phase {
  const next: Partial<Record<Phase, Phase>> = transitions["owners agreed"];
  const after = next[phase];
  if (after === undefined) throw new Error(`nothing follows ${phase} by itself`);
  return after;
}

/**
 * True when `other` goes before `record`: it counts already, or comes first by name. A rebuilt node has no order,
 * because it does not change the ring. Neither does a join that is being given up.
 */
export function isAhead(other: TopologyRecord, record: TopologyRecord): boolean {
  if (other.node === record.node || !isUnfinished(other) || isAbandoning(other)) return false;
  if (other.phase === "rebuilding" || record.phase === "rebuilding") return false;
  if (other.phase === "entering" || other.phase === "exiting") return true;
  return other.node < record.node;
}
