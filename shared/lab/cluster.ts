/**
 * A running cluster as the commands of the contract see it. `main/lab` has one of real processes, and
 * `shared/lab/simulated` one on virtual time. The modules of this folder work on both.
 */
import type { LabEvents } from "../contract/contract.ts";
import type { LiveDiskFault } from "../contract/storage.ts";
import type { Network } from "./network/network.ts";
import type { Tempo } from "./tempo.ts";
import type { LabBackend, LabFaults, LabRecorder, LabSupervisor, LabWorkload } from "./types.ts";
import type { UndoStack } from "./undo.ts";

export interface LabCluster {
  readonly backend: LabBackend;
  readonly workload?: LabWorkload | undefined;
  readonly supervisor: LabSupervisor;
  readonly faults: LabFaults;
  readonly disks: { break(id: string, fault: LiveDiskFault): Promise<void> };
  readonly network: Network;
  readonly tempo: Tempo;
  readonly recorder: LabRecorder;
  readonly undo: UndoStack;
  /** Shows a message to the people who watch the lab. */
  readonly notify: (level: LabEvents["notice"]["level"], text: string) => void;
  /** Rejects with LabError when the context belongs to another cluster. */
  expectKnown(context: Readonly<Record<string, number>>): Promise<void>;
}
