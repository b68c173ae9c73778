/**
 * The broken stores: for each rule of the log, the snapshots, the clocks, their disks, a start and the tables the one
 * place where it is kept, and what the source says there without it. A test of the file that is named must fail then.
 *
 * A rule that another one keeps as well has no broken twin here, however much it says: with either alone taken out
 * nothing is lost, and no test can tell. Nor has what only processes do that a test starts, for those load the sound
 * source.
 */
import { askingStores } from "./stores/asking.ts";
import { bodyStores } from "./stores/bodies.ts";
import { clockStores } from "./stores/clocks.ts";
import { diskStores } from "./stores/disk.ts";
import { ringStores } from "./stores/rings.ts";
import { droppingStores } from "./stores/dropping.ts";
import { keptStores } from "./stores/kept.ts";
import { lastCopyStores } from "./stores/last-copies.ts";
import { logReadingStores } from "./stores/log-reading.ts";
import { logWritingStores } from "./stores/log-writing.ts";
import { readerStores } from "./stores/readers.ts";
import { recoveryStores } from "./stores/recovery.ts";
import { runtimeStores } from "./stores/runtime.ts";
import { snapshotStores } from "./stores/snapshots.ts";
import type { BrokenStore } from "./stores/types.ts";
import { zoneStores } from "./stores/zones.ts";

export const brokenStores: readonly BrokenStore[] = [
  ...logReadingStores,
  ...logWritingStores,
  ...diskStores,
  ...clockStores,
  ...snapshotStores,
  ...readerStores,
  ...recoveryStores,
  ...askingStores,
  ...lastCopyStores,
  ...keptStores,
  ...droppingStores,
  ...ringStores,
  ...runtimeStores,
  ...bodyStores,
  ...zoneStores,
];
