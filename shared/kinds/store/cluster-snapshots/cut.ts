/**
 * The data of one node at its cut. States and rows never change in place, so only references are copied. They come
 * from the core and not from the host's tables, which get applied strong rows a little later.
 */
import type { KeyState } from "../../../clock/dotted.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { Key } from "../../../ids.ts";
import type { Hint } from "../replication/types.ts";
import { replicatedName } from "../tables/modules/strong.ts";
import type { Mutation, Row } from "../../../node/tables/types.ts";
import type { Picture } from "../../../node/tables/tables.ts";
import { type OwnTables, ownTablesRow, takeOverPrefix } from "../strong/rows.ts";
import type { StrongStore } from "../strong/store.ts";

/** What decides how the parts of a snapshot are combined. */
export interface CutFacts {
  /** False while the node is joining or being refilled, so that it may lack keys that it owns. */
  readonly hasItsKeys: boolean;
  readonly charter: string | null;
  /** For each Raft group: its first key, and the version of the last entry that the node has applied. */
  readonly groups: readonly { readonly from: string; readonly index: number }[];
}

export interface LocalSnapshot {
  readonly facts: CutFacts;
  readonly clock: VectorClock;
  readonly keyCount: number;
  /** Eventual keys, hints, strong keys, and replicated and node-local tables with their take-overs. It can be read once. */
  rows(): Generator<Mutation>;
  close(): void;
}

interface NodeData extends Pick<LocalSnapshot, "clock">, Pick<CutFacts, "hasItsKeys"> {
  readonly keys: ReadonlyMap<Key, KeyState>;
  readonly hints: readonly Hint[];
  readonly strong: Pick<StrongStore, "charter" | "groups">;
  /** The node-local tables. The cut closes it. */
  readonly local: Picture;
  readonly ownTables: OwnTables;
}

export function cutOf({ keys, hints, strong, local, ownTables, clock, hasItsKeys }: NodeData): LocalSnapshot {
  const names = [...keys.keys()];
  const states = [...keys.values()];
  const pictures = strong.groups.map(({ machine }) => machine.tables.picture());
  const groups = strong.groups.map(({ number, raft, machine, violation }) => ({
    from: strong.charter!.groups[number]!.from,
    index: violation === null ? raft.log.commit + machine.versionOffset : 0,
  }));
  return {
    facts: { hasItsKeys, charter: strong.charter?.id ?? null, groups },
    clock,
    keyCount: names.length,
    *rows() {
      for (const [index, key] of names.entries())
        yield { module: "kv", table: "keys", key, row: states[index] as unknown as Row };
      for (const hint of hints)
        yield {
          module: "kv",
          table: "hints",
          key: `${hint.target} ${hint.key}`,
          row: hint as unknown as Row,
        };
      for (const picture of pictures) {
        for (const row of rowsOf(picture))
          if (row.module !== "strong" || row.table === "keys" || isTakeOver(row))
            yield { ...row, module: replicatedName(row.module) };
      }
      yield ownTablesRow(ownTables);
      yield* rowsOf(local);
    },
    close() {
      for (const picture of [...pictures, local]) picture.close();
    },
  };
}

const isTakeOver = ({ table, key }: Mutation): boolean => table === "facts" && key.startsWith(takeOverPrefix);

function* rowsOf(picture: Picture): Generator<Mutation> {
  for (let [row] = picture.take(1); row !== undefined; [row] = picture.take(1)) yield row;
}
