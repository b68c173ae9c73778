import { useCallback, useMemo } from "react";
import { asKey, asNodeId, type NodeId } from "../../shared/ids.ts";
import { readerFor } from "../../shared/kinds/readers.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import { shownNodes, useNames } from "./nodes.ts";

const nobody: readonly NodeId[] = [];

/** Returns a function that finds the owners of a key at the cursor. */
function useOwnersOf(model: SessionModel): (key: string) => readonly NodeId[] {
  const names = useNames(shownNodes(model));
  const { cluster, replication, moves } = model;
  return useCallback(
    (key) => readerFor(cluster).ownersOf({ replication, moves }, names.map(asNodeId), asKey(key)),
    [cluster, replication, moves, names],
  );
}

export function useOwners(model: SessionModel, key: string | null): readonly NodeId[] {
  const find = useOwnersOf(model);
  return useMemo(() => (key === null ? nobody : find(key)), [find, key]);
}
