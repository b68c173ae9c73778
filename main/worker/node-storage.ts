/**
 * Opens a node's storage, before anything else, in this order: the disk with the faults it was started with, then the
 * store, which restores the node's data, then the clock.
 */
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import type { NodeId, TimeMs } from "../../shared/ids.ts";
import type { RecoveryFacts } from "../../shared/events/names.ts";
import type { RecoveryReport } from "../../shared/node/recovered-event.ts";
import { FaultyDisk } from "../storage/disk/faulty-disk.ts";
import { RealDisk } from "../storage/disk/real-disk.ts";
import { NodeStore } from "../storage/node-store.ts";
import type { RecoveryProgress } from "../storage/recovery/recovered.ts";
import type { Notice } from "../terminal/notices.ts";
import { heapBytesMax } from "./limits/heap.ts";
import { heapRoom } from "./limits/heap-at-start.ts";
import { importClockPlugIn, type NodeClocks, openClocks, startClock } from "./node-clocks.ts";
import type { NodeOptions } from "./options.ts";
import type { DataLayout } from "../storage/data-layout.ts";

export interface NodeStorage {
  readonly disk: FaultyDisk;
  readonly store: NodeStore;
  /** Null when the clock lies in the node's own file and is committed with the data. */
  readonly clocks: NodeClocks | null;
  readonly clock: VectorClock | null;
  /** What the start did, in sentences. */
  readonly lines: readonly string[];
  /** The same as values. */
  readonly facts: RecoveryFacts;
  /** True when a person should know about some of it. */
  readonly isUnusual: boolean;
  /** The line about a fault of the user's clock store, which a lab shows too. */
  readonly warning: string | undefined;
  /** The position at which the log ended after the recovery. */
  readonly recoveredTo: number;
  /** Duration of the recovery in milliseconds. */
  readonly recoveryMs: number;
  close(): Promise<void>;
}

export const recoveryReport = ({ lines, recoveryMs, facts }: NodeStorage): RecoveryReport => ({
  lines,
  ms: Math.round(recoveryMs),
  ...facts,
});

/**
 * When it throws, everything is undone. `report` receives a sentence about each later problem that was survived,
 * `replaying` the progress.
 */
export async function openNodeStorage(
  options: NodeOptions,
  node: NodeId,
  layout: DataLayout,
  now: () => TimeMs,
  report: Notice,
  replaying: (progress: RecoveryProgress) => void,
): Promise<NodeStorage> {
  const plugIn = await importClockPlugIn(options, report);
  const began = performance.now();
  const disk = new FaultyDisk(new RealDisk());
  for (const fault of options.diskFaults) disk.arm(fault);
  const { dataDir, cluster, log, snapshots, sync, recovery } = options;
  const settings = { dataDir, node, cluster, log, snapshots, sync, recovery, disk, now, report };
  const { logDir, segmentSize: segmentBytes, logRetention: retainedBytes } = options;
  const ofLog = { logDir, segmentBytes, retainedBytes };
  const heap = heapRoom(heapBytesMax(), dataDir, report);
  const store = await NodeStore.open({ ...settings, ...ofLog, ...layout, heap }, replaying).catch(
    async (error: unknown) => {
      await plugIn?.kill();
      throw error;
    },
  );
  // Registered after the stores, so that they have taken back everything unflushed before the process is killed.
  disk.onPowerCut(() => process.kill(process.pid, "SIGKILL"));
  let clocks: NodeClocks | null = null;
  try {
    const setup = { options, node, disk, store, plugIn, report };
    clocks = await openClocks(setup);
    const start = await startClock(setup, clocks);
    return {
      disk,
      store,
      clocks,
      clock: start.clock,
      lines: [...store.lines, ...start.lines],
      facts: {
        ...store.recovery,
        ...(start.clock !== null && { loadedClock: start.clock }),
        ...(start.repair !== undefined && { clockRepair: start.repair }),
      },
      isUnusual: store.isUnusual || start.lines.length > 0,
      warning: start.warning,
      recoveredTo: store.log.last,
      recoveryMs: performance.now() - began,
      close: async () => {
        try {
          await clocks?.close();
        } finally {
          store.close();
        }
      },
    };
  } catch (error) {
    await (plugIn === null ? clocks?.close() : plugIn.kill());
    store.close();
    throw error;
  }
}
