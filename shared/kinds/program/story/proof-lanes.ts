/** The lanes of a proof: only those that matter, in an order in which few arrows cross a lane. */
import type { NodeId } from "../../../ids.ts";
import { isService } from "../../../trace/node-ids.ts";
import type { Proof } from "../../../trace/proof.ts";
import { valueLabel } from "../../../pictures/story/labels.ts";
import type { Lane } from "../../../pictures/story/picture/rows.ts";
import type { Story, ValueBand } from "../../../pictures/story/types.ts";

/** A cut gets more room, for the words about what it has stopped. */
const cutGap = 0.8;

const isOfSet = ({ value }: Proof, workload: string | null): boolean =>
  value !== null && (workload === "broadcast" || workload === "g-set");

const laneOf = (nodes: readonly NodeId[]): Lane => ({
  name: nodes.length > 2 ? `${nodes.length} nodes` : nodes.join(", "),
  nodes,
});

export function proofLanesOf(
  { marks, stubs, faults, nodes }: Story,
  proof: Proof,
  workload: string | null,
): Lane[] {
  const cut = new Set(faults.flatMap((fault) => (fault.kind === "partition" ? fault.cut : [])));
  const isCut = (a?: NodeId, b?: NodeId) => cut.has(`${a}>${b}`) || cut.has(`${b}>${a}`);
  const busy = new Set([
    ...marks.map(({ node }) => node),
    ...faults.flatMap((fault) =>
      fault.kind === "link" ? [fault.node, fault.peer] : "node" in fault ? [fault.node] : [],
    ),
    ...(isOfSet(proof, workload) ? [] : stubs.flatMap(({ receivers }) => receivers)),
  ]);
  const [stub] = stubs;
  const sender = stub?.from.node ?? [...busy][0];
  // Nodes that only lack the value share a lane.
  const named = new Set<string>([
    ...(isOfSet(proof, workload) ? proof.nodes : []),
    ...stubs.flatMap(({ receivers }) => receivers),
  ]);
  // Before a cut, such a lane would stand among those that have the value, so it is left out.
  const hasCut = [...named].some((node) => isCut(sender, node as NodeId));
  const isTold = (node: NodeId) =>
    !hasCut || isCut(sender, node) || stubs.some(({ receivers }) => receivers.includes(node));
  const idle = Map.groupBy(
    nodes.filter((node) => named.has(node) && !busy.has(node) && isTold(node)),
    (node) => `${isCut(sender, node)} ${proof.nodes.includes(node)}`,
  );
  const lanes = [...busy].filter((node) => !isService(node)).map((node) => laneOf([node]));
  // A service stands between the nodes that use it.
  lanes.splice(Math.ceil(lanes.length / 2), 0, ...[...busy].filter(isService).map((node) => laneOf([node])));
  // The lost message leaves the last lane of its side, towards the first one of the other.
  const rank = ({ nodes: [node] }: Lane): number => {
    if (stub?.receivers.includes(node!) === true) return 2;
    if (isCut(sender, node)) return 3;
    if (stub === undefined) return 0;
    // Idle lanes stay out of the way of the arrows.
    return node === sender ? 1 : busy.has(node!) ? 0 : -1;
  };
  const sorted = [...lanes, ...idle.values().map(laneOf)].sort((a, b) => rank(a) - rank(b));
  return sorted.map((lane, index) => {
    const above = sorted[index - 1]?.nodes[0];
    const isBehind = isCut(above, lane.nodes[0]) || (stub !== undefined && above === sender);
    return isBehind ? { ...lane, gap: cutGap } : lane;
  });
}

/** In a set, a node that no message has reached lacks the value all the time. */
export function lackingBands(
  { bands }: Story,
  lanes: readonly Lane[],
  proof: Proof,
  workload: string | null,
): ValueBand[] {
  if (!isOfSet(proof, workload)) return [];
  const values = [{ id: "", text: `no ${valueLabel(proof.value)}`, tone: "value-old" } as const];
  return lanes
    .map(({ nodes }) => nodes[0]!)
    .filter((node) => proof.nodes.includes(node) && !bands.some((band) => band.node === node))
    .map((node) => ({ node, values, from: -Infinity, to: null, since: -Infinity }));
}
