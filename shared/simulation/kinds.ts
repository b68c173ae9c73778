/** The one place where the simulator chooses between the kinds of node. */
import { kindNamed } from "../kinds.ts";
import { type Cluster, type KindAdapter, plainAdapter } from "./adapter.ts";
import { storeAdapter } from "./store/adapter.ts";

export function adapterOf(cluster: Cluster): KindAdapter {
  const kind = kindNamed(cluster.kind);
  return kind === kindNamed() ? storeAdapter(cluster) : plainAdapter(kind);
}
