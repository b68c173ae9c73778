/** Describes the cluster in one line. */
import { isStrongKey } from "../../shared/store/replication/strong-settings.ts";
import { shownNodes } from "../base/nodes.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { plural } from "../base/format.ts";

/** "Store · 5 nodes · N 3, R 2, W 2" at the cursor; null when the session tells of no cluster. */
export function useClusterWords(): string | null {
  const model = useSteadyModel(500);
  if (model.cluster === null) return null;
  const { n, r, w, consistency } = model.cluster;
  const copies = isStrongKey(consistency, "") ? "Raft" : `N ${n}, R ${r}, W ${w}`;
  return `Store · ${plural(shownNodes(model).length, "node")} · ${copies}`;
}
