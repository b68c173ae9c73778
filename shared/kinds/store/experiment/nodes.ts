/** The setting `nodes` of an experiment: the cluster with more or fewer nodes, and the actions that it cannot have. */
import { firstZones } from "../../../faults/zone-layout.ts";
import type { NodeId } from "../../../ids.ts";
import { describeAction } from "../../../scenario/describe.ts";
import { allActionsOf, Names } from "../../../scenario/parse/names.ts";
import { actionProblems } from "../../../scenario/parse/problems.ts";
import type { Action, Scenario } from "../../../scenario/schema.ts";
import { listed } from "../../../text/listed.ts";
import { withFaults } from "./faults.ts";

/** The first `count` of the nodes. Further ones continue the letters A, B, C, or else the numbers. */
function nodesOf(nodes: readonly NodeId[], count: number): NodeId[] {
  const areLetters = count <= 26 && nodes.every((node) => /^[A-Z]$/.test(node));
  const all = new Set(nodes.slice(0, count));
  for (let place = nodes.length; all.size < count; place += 1)
    all.add((areLetters ? String.fromCodePoint(65 + (place % 26)) : `node-${place + 1}`) as NodeId);
  return [...all];
}

/** A new node is in the smallest zone. The nodes that join during the run keep theirs. */
function zonesOf(
  { zones, nodes: before }: Scenario["cluster"],
  nodes: readonly NodeId[],
): Scenario["cluster"]["zones"] {
  if (zones === undefined || Array.isArray(zones)) return zones;
  const joining = Object.entries(zones).flatMap(([zone, members]) =>
    members.filter((node) => !before.includes(node as NodeId)).map((node) => [node, zone] as const),
  );
  const all = new Map([...firstZones(zones, nodes), ...joining]);
  return Object.fromEntries(Map.groupBy(all.keys(), (node) => all.get(node)!));
}

/** In a partition, the new nodes are on the largest side. On no side, they would bridge it. */
export function withNodes(scenario: Scenario, count: number): Scenario {
  const before = scenario.cluster.nodes;
  const nodes = nodesOf(before, count);
  const [added, zones] = [nodes.slice(before.length), zonesOf(scenario.cluster, nodes)];
  const widened = (action: Action): Action => {
    if (action.name !== "partition") return action;
    const { groups } = action.value;
    const sizes = groups.map((side) => side.length);
    const largest = sizes.indexOf(Math.max(...sizes));
    return {
      ...action,
      value: { ...action.value, groups: groups.with(largest, [...groups[largest]!, ...added]) },
    };
  };
  return {
    ...withFaults(scenario, widened),
    cluster: { ...scenario.cluster, nodes, ...(zones && { zones }) },
  };
}

/** `before`: the nodes of the original, whose actions had no problem. */
export function* nodeProblems(scenario: Scenario, before: readonly NodeId[]): Generator<string> {
  const { nodes } = scenario.cluster;
  const [missing, added] = [before.slice(nodes.length), nodes.slice(before.length)];
  const names = new Names(scenario);
  for (const { action, path } of allActionsOf(scenario)) {
    const node = action.value as NodeId;
    if (action.name === "add" && added.includes(node))
      yield `the run adds ${node} later, so the cluster cannot begin with it`;
    if (
      (action.name === "remove" && missing.includes(node)) ||
      actionProblems(action, path, names).length > 0
    )
      yield `the cluster would lack ${listed(missing)}, which "${describeAction(action)}" needs`;
  }
}
