/** How a session of each kind of node is saved as a scenario. The store and the register take the usual way. */
import type { KindSaving } from "../formats/saved-scenario/types.ts";
import type { DetailOf } from "../events/typed.ts";
import { labRequestTimeoutMs } from "../lab/pacer.ts";
import { algorithmSaving } from "./algorithm/lab/saving.ts";
import { programSaving } from "./program/lab/lab.ts";
import { systemSaving } from "./system/lab/lab.ts";

const storeSaving: KindSaving = { cluster: { requestTimeout: labRequestTimeoutMs, traceClients: true } };

/** `cluster`: the first event of the session. */
export const savingOf = (cluster: DetailOf<"cluster">): KindSaving =>
  systemSaving(cluster) ??
  programSaving(cluster) ??
  algorithmSaving(cluster) ??
  (cluster.kind === undefined ? storeSaving : {});
