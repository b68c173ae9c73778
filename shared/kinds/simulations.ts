/** The one place where the simulator chooses between the kinds of node. */
import { isAlgorithmFile } from "../text/code-file.ts";
import { kindOf } from "./algorithm/kind.ts";
import type { LoadedAlgorithm } from "./algorithm/types.ts";
import { kindNamed } from "./cores.ts";
import type { Module } from "../node/tables/module.ts";
import { whyOnlyReal } from "../scenario/only-real.ts";
import { type Cluster, type KindAdapter, plainAdapter } from "../simulation/adapter.ts";
import { storeAdapter } from "./store/simulation/adapter.ts";

export { type Hand, handOf, type Waiting } from "./algorithm/by-hand/hand.ts";

export function adapterOf(
  cluster: Cluster,
  algorithm?: LoadedAlgorithm,
  modules?: readonly Module[],
): KindAdapter {
  if (algorithm !== undefined) return plainAdapter(kindOf(algorithm));
  const onlyReal = whyOnlyReal(cluster);
  if (onlyReal !== null) throw new RangeError(onlyReal);
  if (isAlgorithmFile(cluster.kind)) throw new RangeError(`The algorithm ${cluster.kind} is not loaded.`);
  if (cluster.modules?.[0] !== undefined && modules === undefined)
    throw new RangeError(
      `The module ${cluster.modules[0]} is code, which cannot run here: use "lightcone simulate".`,
    );
  const kind = kindNamed(cluster.kind);
  return kind === kindNamed() ? storeAdapter(cluster, modules) : plainAdapter(kind);
}
