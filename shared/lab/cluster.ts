/**
 * A running cluster as the commands of the contract see it. `main/lab` has one of real processes, and
 * `shared/simulation/lab` one on virtual time. The modules of this folder work on both.
 */
import type { LabEvents } from "../contract/contract.ts";
import type { LiveDiskFault } from "../contract/storage.ts";
import type { CheckResult } from "../events/checked.ts";
import type { Hand } from "./hand/hand.ts";
import type { Job } from "./hand/job.ts";
import type { Network } from "./network/network.ts";
import type { Tempo } from "./tempo.ts";
import type { LabBackend, LabFaults, LabRecorder, LabSupervisor, LabWorkload } from "./types.ts";
import type { UndoStack } from "./undo.ts";
import type { Zones } from "./zones.ts";

export interface LabCluster {
  readonly backend: LabBackend;
  readonly workload?: LabWorkload | undefined;
  readonly supervisor: LabSupervisor;
  readonly faults: LabFaults;
  readonly disks: { break(id: string, fault: LiveDiskFault): Promise<void> };
  readonly network: Network;
  readonly tempo: Tempo;
  readonly zones: Zones;
  /** Null when its messages cannot be delivered by hand. */
  readonly hand: Hand | null;
  readonly recorder: LabRecorder;
  readonly undo: UndoStack;
  readonly check: {
    /** Resolves with null if it is cancelled. Rejects with LabError. */
    run(leaveByHand: boolean): Promise<CheckResult | null>;
    cancel(): void;
  };
  /** Shows a message to the people who watch the lab. */
  readonly notify: (level: LabEvents["notice"]["level"], text: string) => void;
  /** Records it. Resolves when the running nodes have it. */
  setZoneLatency(ms: number): Promise<void>;
  /** Runs a job of the hand. Rejects with LabError. */
  run<Result>(job: Job<Result>): Promise<Result>;
  /** Rejects with LabError when the context belongs to another cluster. */
  expectKnown(context: Readonly<Record<string, number>>): Promise<void>;
}
