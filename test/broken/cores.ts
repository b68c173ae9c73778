/**
 * The broken cores: for each rule the one place where it is kept, and what the source says there without it. Most are
 * bugs that real systems had.
 *
 * Where a storm would need many seeds, the rule has a scenario of its own in ./scenarios, which takes away whatever else
 * would mend what the broken rule spoils.
 */
import { cleanupCores } from "./cores/cleanup.ts";
import { contextCores } from "./cores/contexts.ts";
import { joinCores } from "./cores/joins.ts";
import { lastingCores } from "./cores/lasting.ts";
import { memberCores } from "./cores/members.ts";
import { raftCores } from "./cores/raft.ts";
import { replicaCores } from "./cores/replicas.ts";
import { retryCores } from "./cores/retries.ts";
import { snapshotCores } from "./cores/snapshots.ts";
import { startCores } from "./cores/starts.ts";
import { treeCores } from "./cores/trees.ts";
import type { BrokenCore } from "./cores/types.ts";
import { versionCores } from "./cores/versions.ts";
import { zoneCores } from "./cores/zones.ts";

export const brokenCores: readonly BrokenCore[] = [
  ...versionCores,
  ...contextCores,
  ...treeCores,
  ...replicaCores,
  ...memberCores,
  ...joinCores,
  ...retryCores,
  ...lastingCores,
  ...startCores,
  ...cleanupCores,
  ...zoneCores,
  ...raftCores,
  ...snapshotCores,
];
