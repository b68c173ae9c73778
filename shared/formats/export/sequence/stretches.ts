/** What lasts in a figure: partitions, the times in which a node does not run, what it holds, and its bars. */
import type { NodeId } from "../../../ids.ts";
import type { ValueTone } from "../../../pictures/story/tones.ts";
import type { Figure } from "./figure.ts";
import type { Work } from "./types.ts";

type Lasting =
  | { readonly kind: "partition"; readonly cut: readonly string[] }
  | { readonly kind: "halt"; readonly node: NodeId }
  | { readonly kind: "gap"; readonly node: NodeId }
  | { readonly kind: "band"; readonly node: NodeId; readonly tones: readonly ValueTone[] }
  /** `depth` counts the bars between it and its lane. */
  | { readonly kind: "bar"; readonly node: NodeId; readonly hasFailed: boolean; readonly depth: number };

export type Stretch = Lasting & { readonly top: number; bottom: number };

export function stretchesOf({ placed, bottom }: Figure): Stretch[] {
  const all: Stretch[] = [];
  const open = new Map<string | Work, Stretch>();
  const held = new Map<NodeId, readonly ValueTone[]>();
  /** Ends what went by this name. */
  const set = (name: string | Work, y: number, lasting: Lasting | null) => {
    if (open.has(name)) open.get(name)!.bottom = y;
    open.delete(name);
    if (lasting !== null) open.set(name, (all[all.length] = { ...lasting, top: y, bottom }));
  };
  const barsOf = (node: NodeId) => [...open].filter(([, each]) => each.kind === "bar" && each.node === node);
  for (const { row, at } of placed) {
    const [, y] = at;
    if (row.kind === "fault" && row.gap !== undefined) {
      const node = row.node!;
      set(`gap ${node}`, y, row.gap === "begins" ? { kind: "gap", node } : null);
      for (const name of [`band ${node}`, ...barsOf(node).map(([work]) => work)]) set(name, y, null);
      held.delete(node);
    } else if (row.kind === "fault") {
      const cut = row.standing.find((fault) => fault.kind === "partition")?.partition.cut;
      set("partition", y, cut === undefined ? null : { kind: "partition", cut });
      const halted = row.standing.flatMap((fault) =>
        fault.kind === "process" ? (fault.node as NodeId) : [],
      );
      for (const [name, each] of open)
        if (each.kind === "halt" && !halted.includes(each.node)) set(name, y, null);
      for (const node of halted)
        if (!open.has(`halt ${node}`)) set(`halt ${node}`, y, { kind: "halt", node });
      for (const node of row.down)
        for (const name of [`band ${node}`, ...barsOf(node).map(([work]) => work)]) set(name, y, null);
    }
    if (row.kind !== "step") continue;
    const { node, holds, opens, closes } = row;
    if (holds !== null) held.set(node, holds);
    if (holds !== null || !open.has(`band ${node}`))
      set(`band ${node}`, y, { kind: "band", node, tones: held.get(node) ?? [] });
    set(`halt ${node}`, y, null);
    for (const work of opens) {
      const depths = barsOf(node).map(([, bar]) => bar.kind === "bar" && bar.depth);
      const depth = [0, 1].find((each) => !depths.includes(each)) ?? 1;
      set(work, y, { kind: "bar", node, hasFailed: work.hasFailed, depth });
    }
    for (const work of closes) set(work, y, null);
  }
  return all;
}
