/** The parts of a plan that only algorithms have: their actions, traitors, and crashes between two sends. */
import { restart } from "../../../faults/process.ts";
import type { NodeId } from "../../../ids.ts";
import type { Draw } from "../../../draw.ts";
import type { StormFault } from "../../../scenario/plan/fault.ts";
import type { Plan, Scenario } from "../../../scenario/schema.ts";

/** In the order of their times. */
export function actionsLoad({ load, cluster }: Scenario, draw: Draw): Plan["operations"] {
  const drawn = Object.entries(load!.actions!)
    .flatMap(([action, { times, nodes = cluster.nodes, values }]) =>
      Array.from({ length: times }, () => ({
        at: draw.between(0, load!.for),
        node: draw.one(nodes),
        action,
        values,
      })),
    )
    .sort((a, b) => a.at - b.at);
  let unique = 0;
  return drawn.map(({ at, node, action, values }) => {
    const given = values && { value: values === "unique" ? `v${++unique}` : draw.one(values) };
    return { at, client: `client-${node}`, do: { name: "act", value: { node, action, ...given } } };
  });
}

export function betrayals({ storm, cluster }: Scenario, draw: Draw): Plan["faults"] {
  const { traitors = 0 } = storm!;
  if (traitors === 0) return [];
  return draw
    .shuffled(cluster.nodes)
    .slice(0, traitors)
    .map((node) => ({ at: 0, do: { name: "betray", value: node } }));
}

export function crashFault(nodes: readonly NodeId[], draw: Draw): StormFault {
  const node = draw.one(nodes);
  return {
    places: [`process ${node}`],
    isAway: true,
    isCrash: true,
    begin: [{ name: "crash", value: { node, sends: draw.below(nodes.length) } }],
    end: [restart(node)],
  };
}
