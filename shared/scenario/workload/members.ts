/**
 * Lets a planned load follow the members of the cluster. A plan draws its nodes from the first members, because only the
 * run knows when a join or a leave takes effect. So the node of each request is settled when the request is sent.
 */
import { drawFrom } from "../../draw.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Action, Plan, Scenario } from "../schema.ts";

/** Gives the node that a request is sent to, in place of the planned one. */
export type Route = (planned: NodeId) => NodeId;

const isMove = ({ name }: Action): boolean => name === "add" || name === "remove";

/** Whether a node is added or removed during the run. */
export const changesMembers = ({ steps }: Pick<Scenario, "steps">, faults: Plan["faults"]): boolean =>
  steps.some((step) => step.do.some(isMove)) || faults.some((fault) => isMove(fault.do));

/**
 * Each of the `members` gets an equal share. A request keeps its node, unless that has left or a new node takes the
 * request. The choice depends on its planned time, so it stays when the minimiser removes other requests.
 */
export function memberFor(
  planned: NodeId,
  plannedAt: TimeMs,
  first: readonly NodeId[],
  members: readonly NodeId[],
): NodeId {
  if (members.length === 0) return planned;
  const drawn = drawFrom(Math.round(plannedAt * 10) * first.length + first.indexOf(planned) + 1).one(members);
  return members.includes(planned) && first.includes(drawn) ? planned : drawn;
}
