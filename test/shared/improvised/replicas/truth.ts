/** What a node holds, from its own tables. No event is read here. */
import type { KeyState } from "../../../../shared/clock/dotted.ts";
import type { Key, NodeId } from "../../../../shared/ids.ts";
import type { Entry } from "../../../../shared/kinds/store/raft/types.ts";
import {
  isCounted,
  type TopologyRecord,
} from "../../../../shared/kinds/store/replication/rebalance/records.ts";
import type { Hint } from "../../../../shared/kinds/store/replication/types.ts";
import type { Command } from "../../../../shared/kinds/store/strong/operations.ts";

export interface TableRow {
  readonly key: string;
  readonly row: unknown;
  readonly from?: { readonly index: number } | undefined;
}

export interface NodeTruth {
  readonly node: NodeId;
  readonly keys: ReadonlyMap<Key, KeyState>;
  readonly hints: readonly Hint[];
  readonly strong: ReadonlyMap<Key, string>;
  /** The strong keys of the puts in its first Raft log whose changes it has not saved. */
  readonly logged: readonly Key[];
  /** The nodes that own keys, as far as it knows. */
  readonly ring: readonly NodeId[];
}

type RowsOf = (module: string, table: string) => Promise<readonly TableRow[]>;

async function loggedKeys(rowsOf: RowsOf): Promise<Key[]> {
  const applied = (await rowsOf("raft", "state")).find(({ key }) => key === "applied 0")?.row;
  return (await rowsOf("raft", "log")).flatMap(({ key, row }) => {
    const write = (row as Entry<Command>).command?.write;
    const isUnsaved = Number(key.split(" ")[1]) > (applied as { index: number }).index;
    return isUnsaved && write?.kind === "put" ? (write.key as Key) : [];
  });
}

export async function truthOf(node: string, rowsOf: RowsOf): Promise<NodeTruth> {
  const self = new Map((await rowsOf("node", "self")).map(({ key, row }) => [key, row]));
  const quarantinedUpTo = (self.get("aside") ?? -1) as number;
  const keys = (await rowsOf("kv", "keys")).filter(({ from }) => (from?.index ?? 0) > quarantinedUpTo);
  const strong = await rowsOf("strong", "keys");
  return {
    node: node as NodeId,
    keys: new Map(keys.map(({ key, row }) => [key as Key, row as KeyState])),
    hints: (await rowsOf("kv", "hints")).map(({ row }) => row as Hint),
    strong: new Map(strong.map(({ key, row }) => [key as Key, (row as { value: string }).value])),
    logged: await loggedKeys(rowsOf),
    ring: ((self.get("topology") ?? []) as TopologyRecord[])
      .filter(isCounted)
      .map((each) => each.node)
      .sort(),
  };
}
