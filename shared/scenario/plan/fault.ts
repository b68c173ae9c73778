/** A fault of a storm, and what a kind of node adds to storms. */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Action, KindFault, Scenario } from "../schema.ts";
import type { Draw } from "../../draw.ts";

/** A fault begins with `begin` and is over after `end`. No other fault may have any of its places meanwhile. */
export interface StormFault {
  readonly places: readonly string[];
  /** Places that later faults cannot have meanwhile, although this fault does not need them. */
  readonly spoils?: readonly string[];
  /** Pause before a place is used again; a quarter of a second when absent. */
  readonly rest?: TimeMs;
  /** Shortest duration of the fault; that of any fault when absent. */
  readonly least?: TimeMs;
  /** True when a node that holds copies cannot be reached during the fault. */
  readonly isAway?: boolean;
  /** True when a node crashes at the beginning, and restarts at the end. */
  readonly isCrash?: boolean;
  /** True when copies are lost. */
  readonly isLoss?: boolean;
  /** True when it may lose writes unless a majority of every Raft group is in reach. */
  readonly needsMajority?: boolean;
  /** The node that the fault removes for good. */
  readonly gone?: NodeId;
  readonly begin: readonly Action[] | ((length: TimeMs) => readonly Action[]);
  readonly end: readonly Action[];
}

/** Gets the faults of one storm in the order of their beginnings. */
export interface KindStorm {
  /** How long a fault lasts at least, unless the storm's `longest` is shorter. */
  readonly leastMs?: TimeMs;
  /** Null when there are too few nodes. */
  faultOf(kind: KindFault, nodes: readonly NodeId[]): StormFault | null;
  /** Draws a link that carries traffic. Without it, any two nodes have one. */
  link?(): { readonly from: NodeId; readonly to: NodeId };
  allows?(fault: StormFault, at: TimeMs): boolean;
  /** The fault is planned, and its nodes are back at `end`. */
  note?(fault: StormFault, at: TimeMs, end: TimeMs): void;
}

/** `repairMs`: how long lost copies take to be made again. */
export type StormMaker = (scenario: Scenario, draw: Draw, repairMs: TimeMs) => KindStorm;
