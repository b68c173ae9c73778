/** The store's commands. */
import type { KindCommands } from "../../cli/kind-commands.ts";
import { clusterCommand } from "./cli/cluster.ts";
import { clusterSnapshotCommand } from "./cli/cluster-snapshot.ts";
import { mergeCheckCommand } from "./cli/merge-check.ts";
import { restoreCommand } from "./cli/restore.ts";
import { snapshotCommand } from "./cli/snapshot.ts";
import { speedCommand } from "./cli/speed.ts";

export const storeCommands: KindCommands = {
  commands: () => ({
    hunt: [speedCommand()],
    "check-store": [mergeCheckCommand()],
    inspect: [snapshotCommand(), restoreCommand(), clusterCommand(), clusterSnapshotCommand()],
  }),
};
