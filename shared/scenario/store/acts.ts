/** Turns the actions on Raft groups into requests to a node, or into plain faults. */
import type { NodeId } from "../../ids.ts";
import type { Steering } from "../run.types.ts";
import type { Action } from "../schema.ts";
import type { LeaderFaultName } from "./schema/actions.ts";

export function steeringOf({ name: kind, value }: Extract<Action, { readonly name: Steering["kind"] }>): {
  node: NodeId;
  order: Steering;
} {
  if (kind === "recover" || kind === "cluster-snapshot") return { node: value.node, order: { kind } };
  const { group = 0 } = value;
  if (kind === "transfer") return { node: value.node ?? value.to, order: { kind, group, to: value.to } };
  return {
    node: value.node,
    order: kind === "voters" ? { kind, group, nodes: value.nodes } : { kind, group },
  };
}

export const leaderFaults: Readonly<
  Record<LeaderFaultName, (leader: NodeId) => readonly [begin: Action, end: Action]>
> = {
  "kill-leader": (node) => [
    { name: "kill", value: node },
    { name: "restart", value: { node, clock: "keep" } },
  ],
  "pause-leader": (node) => [
    { name: "pause", value: node },
    { name: "resume", value: node },
  ],
  "isolate-leader": (node) => [
    { name: "isolate", value: node },
    { name: "heal", value: "cuts" },
  ],
};
