/** What a storm of real servers has besides the general faults. */
import { restart } from "../../../faults/process.ts";
import type { NodeId } from "../../../ids.ts";
import type { Draw } from "../../../draw.ts";
import type { StormFault, KindStorm } from "../../../scenario/plan/fault.ts";
import { isLeaderFault } from "../../../scenario/run/leader-faults.ts";
import type { Action, Scenario } from "../../../scenario/schema.ts";
import type { PartInfo } from "../schema.ts";
import { ownNodesOf } from "../traits.ts";

/** A shorter fault would end before real servers have noticed it and held an election. */
const leastMs = 2_500;

export function systemStorm(
  scenario: Pick<Scenario, "cluster" | "load" | "network" | "storm">,
  draw: Draw,
): KindStorm {
  const { cluster, load, network, storm } = scenario;
  const info = cluster.system?.info;
  const instances = ownNodesOf(info, cluster.nodes);
  const busy = busyLinks(instances, info?.parts ?? []);
  const someLinks = (nodes: readonly NodeId[]) => {
    if (draw.below(2) === 0) return {};
    if (busy.length > 0) return draw.one(busy);
    const [from, to] = draw.two(nodes);
    return { from, to };
  };
  const faultOf: KindStorm["faultOf"] = (kind, nodes): StormFault | null => {
    if (isLeaderFault(kind))
      // Only the run knows which node is hit, so the action undoes itself, and no other process is hit meanwhile.
      return {
        places: kind === "isolate-leader" ? ["network"] : nodes.map((node) => `process ${node}`),
        isAway: true,
        begin: (length) => [{ name: kind, value: { for: length } }],
        end: [],
      };
    if (kind === "wipe") return wipeOf(draw.one(nodes));
    if (kind === "lose-answers")
      return answerLossOf(draw, load !== undefined, busy.length > 0 ? instances : []);
    if (nodes.length < 2) return null;
    const links = someLinks(nodes);
    if (kind === "reset") return { places: [], begin: [{ name: "reset", value: links }], end: [] };
    return {
      places: [kind],
      begin: [{ name: "link", value: { ...links, bandwidth: 1_000 * draw.between(1, 50) } }],
      end: [{ name: "link", value: { ...links, bandwidth: network?.bandwidth ?? null } }],
    };
  };
  // The end of the storm would cut a later fault short.
  const latest = Math.max(storm!.for - Math.min(leastMs, storm!.longest ?? leastMs), storm!.for / 2);
  return {
    leastMs,
    faultOf,
    allows: (_, at) => at <= latest,
    ...(busy.length > 0 && { link: () => draw.one(busy) }),
  };
}

/** The instances of an application talk to the systems that it includes, and the nodes of each of those to each other. */
function busyLinks(instances: readonly NodeId[], parts: readonly PartInfo[]) {
  return parts.flatMap(({ name, nodes }) => {
    const includer = parts.find((part) => part.name === name.replace(/\.?[^.]+$/u, ""))?.nodes ?? instances;
    const inward = [...includer, ...nodes].flatMap((from) => nodes.map((to) => ({ from, to })));
    const outward = nodes.flatMap((from) => includer.map((to) => ({ from, to })));
    return [...inward, ...outward].filter(({ from, to }) => from !== to) as { from: NodeId; to: NodeId }[];
  });
}

/**
 * It names no receiver, because only the run knows which node takes the writes. A caller that waits for its time-out
 * sends nothing meanwhile, so most losses are resets.
 */
function answerLossOf(draw: Draw, hasClients: boolean, instances: readonly NodeId[]): StormFault {
  const ways: Action<"lose-answers">["value"][] = [
    {},
    ...(hasClients ? [{ callers: "clients" as const }] : []),
    ...(instances.length > 0 ? [{ callers: "nodes" as const, from: draw.one(instances) }] : []),
  ];
  const as = draw.below(5) === 0 ? "timeout" : "reset";
  return {
    places: ["answers"],
    begin: [{ name: "lose-answers", value: { ...draw.one(ways), share: draw.between(3, 7) / 10, as } }],
    end: [{ name: "lose-answers", value: { share: 0 } }],
  };
}

const wipeOf = (node: NodeId): StormFault => ({
  places: [`process ${node}`],
  isAway: true,
  isCrash: true,
  isLoss: true,
  begin: [{ name: "kill", value: node }],
  end: [{ name: "wipe", value: node }, restart(node)],
});
