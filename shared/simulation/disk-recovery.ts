/**
 * The recovery modes of a real node, for a start on a simulated disk with damaged values.
 *
 * A simulated disk stores rows, not log records. So "truncate" drops every row that was written at or after the first
 * damaged one, and does not restore earlier values of those keys. A log that was compacted up to that point would give
 * the same result. Rows without a number in the log, such as those of the register, are all dropped.
 */
import type { Key } from "../ids.ts";
import { Tables } from "../node/tables/tables.ts";
import type { LossCause, Mutation } from "../node/tables/types.ts";

/** Where a kind of node keeps its data. */
export interface DiskLayout {
  /** The table of the values that can rot. */
  readonly module: string;
  readonly table: string;
  /** The deletions of rows that are lost together with the clock. */
  readonly lostWithClock: readonly Mutation[];
  /** The rows with which a node goes on when others can refill it. Absent when they cannot. */
  readonly keptOnRebuild?: (tables: Tables) => Iterable<Mutation>;
  /** The row that tells the node that it goes on with a part of its data. */
  readonly markOfLoss?: (cause: LossCause, sound: Tables) => Mutation;
}

export interface Recovery {
  readonly mode: "rebuild" | "strict" | "truncate" | "salvage";
  /** True when the node could ask others for the lost data. */
  readonly hasPeers: boolean;
}

interface Recovered {
  readonly tables: Tables;
  /** Texts about what was done, each to follow the node's name. */
  readonly lines: readonly string[];
}

/**
 * Returns the tables after recovery, or a sentence that says why the node does not start. Without damage, returns the
 * tables themselves.
 */
export function recovered(
  tables: Tables,
  damaged: ReadonlySet<Key>,
  { mode, hasPeers }: Recovery,
  { module, table, keptOnRebuild, markOfLoss }: DiskLayout,
): Recovered | string {
  const [first] = damaged;
  if (first === undefined) return { tables, lines: [] };
  const others = damaged.size === 1 ? "" : ` and ${damaged.size - 1} more`;
  const what = `the value of key ${JSON.stringify(first)}${others}`;
  const drop = (key: string) => tables.apply({ module, table, key, row: undefined });
  if (markOfLoss && (mode === "salvage" || mode === "truncate")) tables.apply(markOfLoss(mode, tables));
  switch (mode) {
    case "rebuild": {
      if (!hasPeers || keptOnRebuild === undefined) return refusal(what);
      for (const key of damaged) drop(key);
      const kept = new Tables(tables.index);
      for (const row of keptOnRebuild(tables)) kept.apply(row);
      return {
        tables: kept,
        lines: [`found damage (${what}), holds its intact rows back and resyncs from the others`],
      };
    }
    case "strict":
      return refusal(what);
    case "salvage": {
      for (const key of damaged) drop(key);
      return { tables, lines: [`found damage (${what}), left that out and goes on`] };
    }
    case "truncate": {
      const indexOf = (key: Key) => tables.mutation(module, table, key)?.from?.index ?? 0;
      const end = Math.min(...Array.from(damaged, indexOf));
      for (const { key } of tables.rows(module, table)) if (indexOf(key as Key) >= end) drop(key);
      return { tables, lines: [`found damage (${what}) and goes on with what was written before it`] };
    }
  }
}

const refusal = (what: string) =>
  `node.db is damaged (${what}); restore a copy, or wipe the node and let it start empty.`;
