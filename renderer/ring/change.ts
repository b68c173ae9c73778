/** Finds the join or leave that the ring shows at a moment. */
import { asNodeId, type NodeId } from "../../shared/ids.ts";
import { text, texts } from "../../shared/trace/detail.ts";
import type { RecordedEvent } from "../../shared/trace/event.ts";
import { lowerBound } from "../../shared/trace/history.ts";
import type { ModelMove, SessionModel } from "../../shared/trace/model.ts";

export interface RingChange {
  readonly kind: "join" | "leave";
  readonly node: NodeId;
  /** True when nothing has happened, and somebody only asks what would. */
  readonly isPreview: boolean;
}

export const isOver = ({ phase }: ModelMove): boolean => phase === "done" || phase === "given up";

/**
 * The newest join or leave of the last `recentMs`, or else one that is still under way. `lab` are the lab's own events.
 * The start of a cluster is not a join: no key had an owner before.
 */
export function changeAt(
  lab: readonly RecordedEvent[],
  model: SessionModel,
  recentMs: number,
): RingChange | null {
  const founding = lab.find(({ name }) => name === "cluster");
  const founders = new Set(texts(founding?.detail?.["nodes"]));
  const isThere = (node: NodeId) => (model.nodes.get(node)?.status ?? "removed") !== "removed";
  const [from, to] = [model.at - recentMs, model.at].map((end) => lowerBound(lab, ({ at }) => at <= end));
  for (const event of lab.slice(from, to).toReversed()) {
    const node = text(event.detail?.["node"]) as NodeId | null;
    if (node === null) continue;
    if (event.name === "node-removed" && !isThere(node)) return { kind: "leave", node, isPreview: false };
    if (event.name !== "node-added" || !isThere(node)) continue;
    const isBack = () =>
      lab.some((old) => old.name === "node-removed" && old.at <= event.at && old.detail?.["node"] === node);
    if (!founders.has(node) || isBack()) return { kind: "join", node, isPreview: false };
  }
  for (const move of model.moves.values()) {
    const { kind, about: node } = move;
    if (isOver(move) || model.nodes.get(move.node)?.status !== "running" || !isThere(node)) continue;
    if (kind === "leave" || (kind === "join" && !founders.has(node))) return { kind, node, isPreview: false };
  }
  return null;
}

/** The name that the lab would give to the next node. It does not use the number of a removed node again. */
export function nextName({ nodes }: Pick<SessionModel, "nodes">): NodeId {
  const numbers = [...nodes.keys()].map((node) => Number(/^node-(\d+)$/.exec(node)?.[1] ?? 0));
  return asNodeId(`node-${Math.max(0, ...numbers) + 1}`);
}
