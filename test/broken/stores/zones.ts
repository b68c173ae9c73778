/** What a start and a cleanup do about zones, where no scenario can show it. */
import type { BrokenStore } from "./types.ts";

const foundBy = "test/shared/kinds/store/replication/rebalance/zone-changes.test.ts";
const restored = "test/shared/kinds/store/replica/restored.test.ts";
const formerZones = {
  file: "shared/kinds/store/replication/rebalance/start.ts",
  find: "former.zone === undefined ? undefined : ring.zones",
};

export const zoneStores: readonly BrokenStore[] = [
  {
    name: "empty-disk-takes-any-zone",
    rule: "a member on an empty disk is refused in another zone",
    edits: [
      {
        file: "shared/kinds/store/replica/replica.ts",
        find: "this.#parts.zoneChanges.refusalBy(body as ReplicationMessage)",
        put: "null",
      },
    ],
    foundBy,
    breaks: "on an empty disk in another zone",
  },
  {
    name: "old-disk-adopts-without-resync",
    rule: "a directory without the settings of its ring had no zones",
    edits: [
      { file: "shared/kinds/store/replica/parts.ts", find: "restored.topology.length > 0", put: "false" },
    ],
    foundBy,
    breaks: "a disk without the settings of its ring",
  },
  {
    name: "former-ring-forgets-zones",
    rule: "the former ring of a start has the zones that it had",
    edits: [{ ...formerZones, put: "undefined" }],
    foundBy: restored,
    breaks: "a ring with zones changed",
  },
  {
    name: "former-ring-has-new-zones",
    rule: "the ring before an adoption has no zones",
    edits: [{ ...formerZones, put: "ring.zones" }],
    foundBy: restored,
    breaks: "zones were adopted",
  },
  {
    name: "fingerprint-forgets-zones",
    rule: "an owner confirms a cleanup only to a node that knows the same zones",
    edits: [
      { file: "shared/kinds/store/replication/cleanup.ts", find: '${zone ? `${zone};` : ""}', put: "" },
    ],
    foundBy: "test/shared/kinds/store/replica/cleanup.test.ts",
    breaks: "a member in another zone",
  },
];
