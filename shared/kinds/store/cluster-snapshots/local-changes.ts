/**
 * The changes that bring the node-local tables of a cluster to those of a snapshot.
 *
 * Clients find such rows only at the node that has them. So they return to the node with the same id, and go to another
 * one only if the operator names it. A node of which the snapshot says nothing keeps its rows.
 */
import type { NodeId } from "../../../ids.ts";
import type { Module } from "../../../node/tables/module.ts";
import { listed } from "../../../text/listed.ts";
import type { ReplaceLocalRows } from "../strong/replace-rows.ts";
import { tableChanges } from "./changes.ts";
import type { LocalTables } from "./content.ts";

/** The operator's choices for the node-local tables of a snapshot, by the node that had them. */
export interface TableChoices {
  readonly moved: ReadonlyMap<NodeId, NodeId>;
  readonly skipped: ReadonlySet<NodeId>;
}

export interface LocalChange {
  readonly node: NodeId;
  readonly write: ReplaceLocalRows;
  /** Number of rows that are restored when it is done. */
  readonly count: number;
}

export type TablesByNode = ReadonlyMap<NodeId, LocalTables>;

/** The tables that each node should have, or why the choices cannot be followed. */
export function placedTables(
  stored: TablesByNode,
  { moved, skipped }: TableChoices,
  modules: ReadonlyMap<string, Module>,
): TablesByNode | string {
  const unknown = [...moved.keys(), ...skipped].find((node) => !stored.has(node));
  if (unknown !== undefined) return `The snapshot has no node-local tables of ${unknown}.`;
  const placed = new Map(
    [...stored]
      .filter(([node]) => !skipped.has(node))
      .map(([node, { rows, wereTaken }]) => [
        node,
        { rows: new Map(moved.has(node) ? [] : rows), wereTaken },
      ]),
  );
  for (const [from, to] of moved) {
    const { rows, wereTaken } = stored.get(from)!;
    const target = placed.getOrInsert(to, { rows: new Map(), wereTaken }).rows;
    for (const [name, [module, table, key, own]] of rows) {
      const other = target.get(name)?.[3];
      const row = other === undefined ? own : modules.get(module)?.combine?.(table, other, own);
      if (row === undefined)
        return `The node-local tables of ${from} cannot move to ${to}, which gets another row "${key}" in ${module}/${table}: choose another node.`;
      target.set(name, [module, table, key, row]);
    }
  }
  return placed;
}

/** Why the rows cannot be restored when only these nodes take part; null when they can. */
export function problemOfTargets(placed: TablesByNode, available: readonly NodeId[]): string | null {
  const missing = [...placed]
    .filter(([node, { rows }]) => rows.size > 0 && !available.includes(node))
    .map(([node]) => node);
  if (missing.length === 0) return null;
  const [node] = missing;
  return `The snapshot has node-local tables for ${listed(missing)}, and no such node serves in this cluster. Start ${node}, or restore its tables on another node with --move-tables ${node}=${available[0]}, or leave them out with --skip-tables ${node}.`;
}

export function localChanges(placed: TablesByNode, present: TablesByNode): LocalChange[] {
  return [...present].flatMap(([node, now]) => {
    const wanted = placed.get(node);
    if (wanted === undefined) return [];
    const { rows, wereTaken } = wanted;
    // A take-over since the snapshot has changed which tables the node's clients mean.
    const changes = tableChanges(rows, now.rows, Number(wereTaken !== now.wereTaken));
    return changes.map(({ write: range, count }) => ({
      node,
      write: { kind: "replace-local-rows", range, wereTaken } as const,
      count,
    }));
  });
}
