/** The nodes of a cluster, as its record keeps them. */
import { z } from "zod";
import { clockStoreSchema, nodeIdSchema } from "../../shared/contract/state.ts";
import { storageSettingsSchema } from "../../shared/contract/storage.ts";
import { zoneLatencyMsMax } from "../../shared/faults/zone-layout.ts";
import { zoneName } from "../../shared/text/settings/terms.ts";

const whole = z.number().int().min(0);

export const rosterSchema = z.object({
  nodes: z.array(
    z.object({
      id: nodeIdSchema,
      port: whole,
      zone: zoneName.optional(),
      clockStore: clockStoreSchema,
      storage: storageSettingsSchema,
    }),
  ),
  /** Nodes that were removed from the cluster; their data directories are still there. */
  removed: z.array(nodeIdSchema),
  /** Number of the last node that was made. Numbers are not used twice. */
  lastNumber: whole,
  /** With zones: the latency between them, as it was last set. */
  zoneLatencyMs: z.number().min(0).max(zoneLatencyMsMax).optional(),
});

/** The nodes of a cluster, and how each is started. */
export type Roster = z.infer<typeof rosterSchema>;
