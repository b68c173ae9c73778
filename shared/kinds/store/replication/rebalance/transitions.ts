/**
 * The transitions between the phases of a record, each with its reason.
 *
 * Every record that a node raises is checked against this table, so a new rule cannot add a transition unnoticed.
 * Records that are heard from others are not checked, because the steps in between may have been missed. The manual
 * repeats the table (docs/clusters.md), and a test compares the two.
 */
import type { NodeId } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { Phase, TopologyRecord } from "./records.ts";

/** `new`: the node has no record yet. */
type From = Phase | "new";
type Edges = Partial<Record<From, Phase>>;

const toRebuilding: Edges = {
  entering: "rebuilding",
  serving: "rebuilding",
  rebuilding: "rebuilding",
  leaving: "rebuilding",
};
const toJoining: Edges = { joining: "joining", exiting: "joining", left: "joining" };
const toLeaving: Edges = { serving: "leaving", rebuilding: "leaving" };

/** For each reason, the phases in which it can apply, and the phase that follows. */
export const transitions = {
  "first start": { new: "joining" },
  bootstrap: { new: "serving", joining: "serving" },
  "cluster restart": { joining: "rebuilding" },
  "cluster not found": { joining: "rebuilding" },
  "found a cluster with data": { serving: "joining", rebuilding: "joining" },
  "owners agreed": {
    joining: "entering",
    entering: "serving",
    rebuilding: "serving",
    leaving: "exiting",
    exiting: "left",
  },
  restart: { serving: "serving", leaving: "serving" },
  "back while evicted": { leaving: "rebuilding" },
  rejoin: { ...toJoining, rebuilding: "joining" },
  "changed ring": {
    joining: "joining",
    entering: "rebuilding",
    serving: "rebuilding",
    rebuilding: "rebuilding",
  },
  "lost data": { ...toRebuilding, ...toJoining },
  leave: { ...toLeaving, joining: "left", exiting: "left", left: "left" },
  evicted: { ...toLeaving, entering: "leaving", leaving: "leaving", exiting: "exiting", joining: "left" },
  "join abandoned": { joining: "exiting" },
  "join upheld": { joining: "joining", entering: "entering" },
} as const satisfies Record<string, Edges>;

export type Reason = keyof typeof transitions;

/** Raises a record to the phase `to`. Unless `fields` say otherwise, it is this node's own, and this node moves it. */
export type Transition = (
  fx: ReplicationEffects,
  to: Phase,
  reason: Reason,
  fields?: { readonly [Name in "node" | "by" | "holds" | "disks"]?: TopologyRecord[Name] | undefined },
) => void;

export function assertTransition(node: NodeId, from: From, to: Phase, reason: Reason): void {
  const edges: Edges = transitions[reason];
  if (edges[from] !== to)
    throw new Error(`${node} cannot go from ${from} to ${to} for the reason "${reason}".`);
}
