/** A fault of a storm, and what a kind of node adds to storms. */
import type { PlannedFault } from "../../faults/storm.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Action, KindFault, Plan, Scenario } from "../schema.ts";
import type { Draw } from "../../draw.ts";

export type StormFault = PlannedFault<Action>;

/** A fault with its times, and with the actions that begin and end it. */
export interface TimedFault {
  readonly fault: StormFault;
  readonly at: TimeMs;
  readonly end: TimeMs;
  readonly actions: Plan["faults"];
}

/** A crash that is `isFinal` has no restart. */
export function timed(fault: StormFault, at: TimeMs, end: TimeMs, isFinal = false): TimedFault {
  const begin = typeof fault.begin === "function" ? fault.begin(end - at) : fault.begin;
  const actions = [
    ...begin.map((action) => ({ at, do: action })),
    ...(isFinal ? [] : fault.end).map((action) => ({ at: end, do: action })),
  ];
  return { fault, at, end, actions };
}

/** Gets the faults of one storm in the order of their beginnings. */
export interface KindStorm {
  /** How long a fault lasts at least, unless the storm's `longest` is shorter. */
  readonly leastMs?: TimeMs;
  /** True when a cut must heal while the load runs (./early-heal.ts). The kind must allow a cut at any earlier time. */
  readonly needsHeal?: boolean;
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
