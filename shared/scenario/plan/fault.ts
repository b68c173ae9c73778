/** A fault of a storm, and what a kind of node adds to storms. */
import type { PlannedFault } from "../../faults/storm.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Action, KindFault, Scenario } from "../schema.ts";
import type { Draw } from "../../draw.ts";

export type StormFault = PlannedFault<Action>;

/** Gets the faults of one storm in the order of their beginnings. */
export interface KindStorm {
  /** How long a fault lasts at least, unless the storm's `longest` is shorter. */
  readonly leastMs?: TimeMs;
  /** Null when there are too few nodes. */
  faultOf(kind: KindFault, nodes: readonly NodeId[]): StormFault | null;
  /** Draws a link that carries traffic. Without it, any two nodes have one. */
  link?(): { readonly from: NodeId; readonly to: NodeId };
  /** The nodes of an application that includes other systems. */
  readonly instances?: readonly NodeId[];
  allows?(fault: StormFault, at: TimeMs): boolean;
  /** The fault is planned, and its nodes are back at `end`. */
  note?(fault: StormFault, at: TimeMs, end: TimeMs): void;
}

/** `repairMs`: how long lost copies take to be made again. */
export type StormMaker = (scenario: Scenario, draw: Draw, repairMs: TimeMs) => KindStorm;
