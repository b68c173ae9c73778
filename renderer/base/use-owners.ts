import { useCallback, useMemo } from "react";
import { asKey, asNodeId, type NodeId } from "../../shared/ids.ts";
import { Ring } from "../../shared/store/ring/ring.ts";
import type { SessionModel } from "../../shared/trace/model.ts";
import { shownNodes, useNames } from "./nodes.ts";

const nobody: readonly NodeId[] = [];

/** Returns a function that finds the owners of a key, in the order of the ring at the cursor. */
export function useOwnersOf(model: SessionModel): (key: string) => readonly NodeId[] {
  const names = useNames(shownNodes(model));
  const virtualNodes = model.cluster?.virtualNodes ?? 0;
  const n = model.cluster?.n ?? 0;
  const ring = useMemo(
    () => (virtualNodes === 0 ? null : Ring.of(names.map(asNodeId), virtualNodes)),
    [names, virtualNodes],
  );
  return useCallback((key) => ring?.owners(asKey(key), n) ?? nobody, [ring, n]);
}

export function useOwners(model: SessionModel, key: string | null): readonly NodeId[] {
  const ownersOf = useOwnersOf(model);
  return useMemo(() => (key === null ? nobody : ownersOf(key)), [ownersOf, key]);
}
