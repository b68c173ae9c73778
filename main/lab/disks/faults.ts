/** Faults of disks that the lab makes on purpose. Each is recorded before it takes effect; see faults.ts. */
import { LabError } from "../../../shared/contract/errors.ts";
import type { FileDamage, LiveDiskFault } from "../../../shared/contract/storage.ts";
import { recordDiskFault } from "../../../shared/lab/disk-faults.ts";
import { copyDirectory, expectCopy, freeLabel, putBack } from "./copies.ts";
import { type PlannedDamage, planDamage } from "./file-damage.ts";
import { planRecordDamage } from "./log-records.ts";
import type { Recorder } from "../../sessions/recorder.ts";
import { planRot } from "./rot.ts";
import type { NodeBackend } from "../backend.ts";
import type { Supervisor } from "../processes/supervisor.ts";

export class DiskFaults {
  readonly #supervisor: Supervisor;
  readonly #recorder: Recorder;
  readonly #source: NodeBackend["source"];

  constructor(supervisor: Supervisor, recorder: Recorder, source: NodeBackend["source"]) {
    this.#source = source;
    this.#supervisor = supervisor;
    this.#recorder = recorder;
  }

  /**
   * Breaks the disk of a running node. Resolves when the fault is in force; for a power cut, when the process has
   * ended.
   */
  break(id: string, fault: LiveDiskFault): Promise<void> {
    return this.#supervisor.inTurn(id, (node) => {
      if (this.#source.role === "finder") this.#source.checkDiskFault(fault);
      recordDiskFault(this.#recorder, node, fault);
      return node.breakDisk(fault);
    });
  }

  /** Works whether the node runs or not. */
  damage(id: string, damage: FileDamage): Promise<PlannedDamage> {
    return this.#supervisor.inTurn(id, async ({ dataDir, pid }) => {
      const planned =
        damage.kind === "record"
          ? planRecordDamage({ dataDir, isRunning: pid !== null, file: damage.file }, damage.offset)
          : planDamage(dataDir, damage);
      this.#recorder.lab("damage", { node: id, ...damage });
      planned.make();
      return planned;
    });
  }

  /**
   * Flips a bit in the newest values of this many keys, in the part of the log that the next start reads. Not recorded
   * by itself.
   */
  rot(id: string, count: number): Promise<void> {
    return this.#supervisor.inTurn(id, async (node) => {
      for (const planned of planRot(this.#supervisor.locationOf(node), count)) planned.make();
    });
  }

  /** Returns the label of the copy. */
  copy(id: string, wanted?: string): Promise<string> {
    return this.#supervisor.inTurn(id, async (node) => {
      const label = wanted ?? freeLabel(node.dataDir);
      this.#recorder.lab("disk-copy", { node: id, label });
      await node.whilePaused(() => copyDirectory(node.dataDir, label));
      return label;
    });
  }

  /** Returns a function that undoes it. */
  putBack(id: string, label: string): Promise<() => void> {
    return this.#supervisor.inTurn(id, async (node) => {
      if (node.pid !== null) {
        throw new LabError(
          "wrong_state",
          `${id} is ${node.status}: stop or kill it before its disk is exchanged.`,
        );
      }
      expectCopy(node.dataDir, label);
      this.#recorder.lab("old-disk", { node: id, of: label });
      return putBack(node.dataDir, label);
    });
  }
}
