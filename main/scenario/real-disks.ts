/**
 * Applies a scenario's disk faults to real processes, with the same meaning as in the simulator.
 *
 * A fault of the lab ends with the process. But a disk that a scenario makes full or slow stays so, even over restarts,
 * until the scenario changes it, unless it says "untilDown". And "tear" means that the next kill becomes a power cut.
 */
import type { LiveDiskFault } from "../../shared/contract/storage.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { withoutAbsent } from "../../shared/fields.ts";
import type { NodeId } from "../../shared/ids.ts";
import type { FaultAction } from "../../shared/scenario/run.types.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import type { Cluster } from "../lab/cluster.ts";
import type { ManagedNode } from "../lab/processes/managed-node.ts";

type ValueOf<Name extends FaultAction["name"]> = Extract<FaultAction, { readonly name: Name }>["value"];
type DiskChange = ValueOf<"disk">;

export class RealDisks {
  readonly #cluster: Cluster;
  /** Directory names for the copies of each snapshot, whose own name may not be a valid one. */
  readonly #labels: ReadonlyMap<string, string>;
  readonly #torn = new Set<NodeId>();

  constructor(cluster: Cluster, scenario: Scenario) {
    this.#cluster = cluster;
    const wanted = scenario.steps
      .flatMap((step) => step.do)
      .flatMap((action) => (action.name === "old-disk" ? [action.value.of] : []));
    this.#labels = new Map([...new Set(wanted)].map((name, index) => [name, `snapshot-${index + 1}`]));
  }

  /** Called when the scenario takes a snapshot. If an old disk from it is needed later, every disk is copied. */
  async keep(snapshot: string): Promise<void> {
    const label = this.#labels.get(snapshot);
    if (label === undefined) return;
    const { disks, supervisor } = this.#cluster;
    await Promise.all(supervisor.all().map(({ id }) => disks.copy(id, label)));
  }

  /** Rejects with LabError when the change is not possible. */
  async change({ node: id, ...changes }: DiskChange): Promise<void> {
    const node = this.#cluster.supervisor.get(id);
    const { slow, full, untilDown = false, fail, tear, rot } = changes;
    if (fail !== undefined && node.status !== "running")
      throw new LabError(
        "wrong_state",
        `${id} is ${node.status}: its disk has no operation that could fail.`,
      );
    this.#cluster.recorder.lab("disk", { node: id, ...withoutAbsent(changes) });
    if (slow !== undefined) node.untilDown.slow = untilDown;
    if (full !== undefined) node.untilDown.full = untilDown;
    if (slow !== undefined || full !== undefined) await this.#setLasting(node, { slow, full });
    if (fail !== undefined) await node.breakDisk({ kind: "fail", ...fail });
    if (tear === true) this.#torn.add(id);
    if (tear === false) this.#torn.delete(id);
    if (rot !== undefined) await this.#cluster.disks.rot(id, rot);
  }

  async kill(id: NodeId): Promise<void> {
    const { supervisor, faults } = this.#cluster;
    const isTorn = this.#torn.delete(id) && supervisor.get(id).status === "running";
    await (isTorn ? faults.cutPower(id) : faults.kill(id));
  }

  async putBack({ node, of }: ValueOf<"old-disk">): Promise<void> {
    await this.#cluster.disks.putBack(node, this.#labels.get(of) ?? of);
  }

  async #setLasting(node: ManagedNode, change: Pick<DiskChange, "slow" | "full">): Promise<void> {
    const { slow = slowOf(node), full = isFull(node) } = change;
    const faults: LiveDiskFault[] = [];
    if (slow > 0) faults.push({ kind: "slow", ms: slow });
    if (full) faults.push({ kind: "full" });
    node.lastingFaults = faults;
    if (node.pid === null) return;
    for (const fault of [{ kind: "heal" } as const, ...faults]) await node.breakDisk(fault);
  }
}

function slowOf({ lastingFaults }: ManagedNode): number {
  const slow = lastingFaults.find((fault) => fault.kind === "slow");
  return slow?.ms ?? 0;
}

const isFull = ({ lastingFaults }: ManagedNode) => lastingFaults.some(({ kind }) => kind === "full");
