/** The kinds of node in the lab. Each fills in a `KindLab` (../lab/kind-lab.ts). */
import { z } from "zod";
import { badInput } from "../contract/errors.ts";
import type { KindInfo } from "../contract/state.ts";
import { type KindLab, namedSettingsSchema, type NewCluster, plainLab } from "../lab/kind-lab.ts";
import type { LabKind } from "../lab/types.ts";
import type { NodeKind } from "../node/types.ts";
import { messageOf } from "../text/phrases.ts";
import { type AlgorithmCode, algorithmLab } from "./algorithm/lab/lab.ts";
import { algorithmInfoSchema } from "./algorithm/lab/settings.ts";
import type { AlgorithmInfo } from "./algorithm/types.ts";
import { kindNamed, kinds } from "./cores.ts";
import { programLab } from "./program/lab/lab.ts";
import { storeLab } from "./store/lab/lab.ts";
import { storeSettingsSchema } from "./store/lab/settings.ts";
import { systemLab } from "./system/lab/lab.ts";
import { systemInfoSchema } from "./system/lab/settings.ts";

/** The handlers of the commands that only some kinds have. */
export { storeHandlers as kindHandlers } from "./store/lab/commands.ts";

export const kindSettingsSchema = z.union([
  namedSettingsSchema.extend({
    algorithm: algorithmInfoSchema.optional(),
    system: systemInfoSchema.optional(),
  }),
  storeSettingsSchema,
]);
/** The kind of a cluster's nodes with its settings, as `cluster.json` keeps them. Without `kind`, it is the store. */
export type KindSettings = z.infer<typeof kindSettingsSchema> & AlgorithmCode;

/** The first that owns a cluster counts. The register needs nothing but its core. */
const labs: readonly KindLab<KindSettings>[] = [
  storeLab,
  algorithmLab,
  programLab,
  systemLab,
  plainLab(coreNamed),
];

const labOf = (known: Partial<KindSettings>) => labs.find((lab) => lab.owns(known))!;

const knownOf = (kind: string | undefined) =>
  kind === undefined || kind === kindNamed().name ? {} : { kind };

function coreNamed(name: string): NodeKind {
  try {
    return kindNamed(name);
  } catch (error) {
    throw badInput(messageOf(error));
  }
}

/** `algorithm` describes a user's file. Throws LabError when the parameters do not fit the kind. */
export function kindSettingsFor(params: NewCluster, algorithm?: AlgorithmInfo): KindSettings {
  if (params.clientsAt !== undefined)
    throw badInput('Only the clients of real servers have a location: leave out "clientsAt".');
  const known = { ...knownOf(params.kind), algorithm };
  return labOf(known).settingsFor(params, known);
}

/** The nodes of a new cluster: their number, or their names. Throws LabError. */
export const nodesFor = (params: NewCluster, given: KindSettings): number | string[] =>
  labOf(given).nodesFor(params, given);

export const labKindOf = (given: KindSettings): LabKind => labOf(given).labKindOf(given);

export const listKinds = (): KindInfo[] => kinds.map((core) => labOf(knownOf(core.name)).infoOf(core));
