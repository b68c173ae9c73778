/** What a start does about zones, where no scenario can show it. */
import type { BrokenStore } from "./types.ts";

const foundBy = "test/shared/kinds/store/replication/rebalance/zone-changes.test.ts";

export const zoneStores: readonly BrokenStore[] = [
  {
    name: "zones-leave-no-mark",
    rule: "earlier releases refuse a directory with zones",
    edits: [{ file: "main/storage/start-marks.ts", find: "hasZones?.(tables) === true", put: "false" }],
    foundBy: "test/main/storage/start-marks.test.ts",
    breaks: "has a format of its own",
  },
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
];
