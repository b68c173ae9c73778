/** Finds the join or leave that the ring shows at a moment. */
import { asNodeId, type NodeId } from "../../../../shared/ids.ts";
import type { RecordedEvent } from "../../../../shared/trace/event.ts";
import { lowerBound } from "../../../../shared/trace/event-log.ts";
import type { SessionModel } from "../../../../shared/trace/model.ts";
import type { ModelMove } from "../../../../shared/kinds/store/trace/owners.ts";
import { detailOf } from "../../../../shared/trace/typed.ts";

export interface RingChange {
  readonly kind: "join" | "leave";
  readonly node: NodeId;
  /** True when nothing has happened, and somebody only asks what would. */
  readonly isPreview: boolean;
}

export const isOver = ({ phase }: ModelMove): boolean => phase === "done" || phase === "given up";

/**
 * The newest join or leave that is under way or happened in the last `recentMs`. `lab` are the lab's own events.
 * The start of a cluster is not a join: no key had an owner before. One without news `after` a time is left out.
 */
export function changeAt(
  lab: readonly RecordedEvent[],
  model: SessionModel,
  recentMs: number,
  after = -Infinity,
): RingChange | null {
  const clusterEvent = lab.find(({ name }) => name === "cluster");
  const founders = new Set(detailOf(clusterEvent, "cluster").nodes);
  const isThere = (node: NodeId) => (model.nodes.get(node)?.status ?? "removed") !== "removed";
  const since = model.at - recentMs;
  const found: (Omit<RingChange, "isPreview"> & { readonly at: number })[] = [];
  const removed = new Set<NodeId>();
  const [from, to] = [since, model.at].map((end) => lowerBound(lab, ({ at }) => at <= end));
  for (const event of lab.slice(from, to)) {
    const { name, at } = event;
    const node = detailOf(event, "node-added", "node-removed").node as NodeId | undefined;
    if (node === undefined) continue;
    if (name === "node-removed") removed.add(node);
    if (name === "node-removed" && !isThere(node)) found.push({ kind: "leave", node, at });
    if (name === "node-added" && isThere(node) && (!founders.has(node) || removed.has(node)))
      found.push({ kind: "join", node, at });
  }
  for (const move of model.moves.values()) {
    const { kind, about: node, at } = move;
    if (!isThere(node)) continue;
    const isUnderWay = !isOver(move) && model.nodes.get(move.node)?.status === "running";
    // The lab removes a node only some time after its keys have gone.
    const hasJustLeft = move.phase === "done" && at > since;
    if (kind === "leave" && (isUnderWay || hasJustLeft)) found.push({ kind, node, at });
    if (kind === "join" && isUnderWay && !founders.has(node)) found.push({ kind, node, at });
  }
  const newest = found.sort((a, b) => a.at - b.at).at(-1);
  return newest === undefined || newest.at < after
    ? null
    : { kind: newest.kind, node: newest.node, isPreview: false };
}

/** The name that the lab would give to the next node. It does not use the number of a removed node again. */
export function nextName({ nodes }: Pick<SessionModel, "nodes">): NodeId {
  const numbers = [...nodes.keys()].map((node) => Number(/^node-(\d+)$/.exec(node)?.[1] ?? 0));
  return asNodeId(`node-${Math.max(0, ...numbers) + 1}`);
}
