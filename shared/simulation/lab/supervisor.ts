/** Shows the machines of a simulated world as the nodes of a lab, and passes the lab's pace to them. */
import type { NodeState } from "../../contract/contract.ts";
import type { NodeStatus } from "../../contract/state.ts";
import { type LiveDiskFault, storageDefaults, type StorageSettings } from "../../contract/storage.ts";
import type { NodeId } from "../../ids.ts";
import { withDiskFault } from "../../lab/disk-faults.ts";
import { nodeIn } from "../../lab/node-checks.ts";
import type { PaceMessage } from "../../lab/pacer.ts";
import type { LabNode, LabSupervisor } from "../../lab/types.ts";
import type { Machine } from "../machines.ts";
import { simulatedAddress } from "../network.ts";
import type { World } from "../world.ts";

class SimulatedNode implements LabNode {
  readonly id: NodeId;
  readonly machine: Machine;
  life: number | null = null;
  /** Why its last life ended by itself. */
  error: string | null = null;
  diskFaults: readonly LiveDiskFault[] = [];

  readonly #storage: StorageSettings;

  constructor(machine: Machine, storage: StorageSettings) {
    this.#storage = storage;
    this.id = machine.node;
    this.machine = machine;
  }

  get status(): NodeStatus {
    return this.machine.status;
  }

  get pid(): number | null {
    const { process, status, pid } = this.machine;
    return process !== null || status === "starting" ? pid : null;
  }

  get state(): NodeState {
    const { id, pid, life, status, error } = this;
    const stores = { clockStore: "sqlite", storage: this.#storage, dataDir: "" } as const;
    return { id, address: simulatedAddress(id), pid, life, status, error, ...stores };
  }

  breakDisk(fault: Exclude<LiveDiskFault, { kind: "power-cut" }>): void {
    const { disk } = this.machine;
    const before = this.diskFaults;
    const faults = (this.diskFaults = withDiskFault(before, fault));
    if (fault.kind === "fail") disk.fail(fault);
    for (const each of before) if (each.kind === "fail" && !faults.includes(each)) disk.endFailure(each);
    const slowMs = faults.findLast((each) => each.kind === "slow")?.ms;
    disk.slowUs = slowMs === undefined ? null : Math.round(slowMs * 1_000);
    disk.isFull = faults.some(({ kind }) => kind === "full");
  }
}

export class SimulatedSupervisor implements LabSupervisor {
  readonly #world: World;
  readonly #storage: StorageSettings;
  #nodes: ReadonlyMap<string, SimulatedNode> = new Map();

  constructor(world: World, sync = storageDefaults.sync) {
    this.#storage = { ...storageDefaults, sync };
    this.#world = world;
  }

  all(): SimulatedNode[] {
    return [...this.#nodes.values()];
  }

  get(id: string): SimulatedNode {
    return nodeIn(this.#nodes, id);
  }

  wallOf(id: string): Machine["wall"] {
    return this.get(id).machine.wall;
  }

  statusOf(id: string): NodeStatus | undefined {
    return this.#nodes.get(id)?.status;
  }

  /** Simulated nodes follow at once. */
  fence(): Promise<void> {
    return Promise.resolve();
  }

  /** Call it when machines were added or removed. */
  nodesChanged(): void {
    const nodes = this.#world.machines
      .all()
      .map((each) => this.#nodes.get(each.node) ?? new SimulatedNode(each, this.#storage));
    this.#nodes = new Map(nodes.map((node) => [node.id, node]));
  }

  started(id: NodeId, life: number): void {
    Object.assign(this.get(id), { life, error: null });
    this.#world.links.senderStarted(id);
  }

  /** The faults of a disk end with the life of its node, as in the real lab. */
  ended(id: NodeId, error: string | null): void {
    const node = this.get(id);
    node.error = error;
    node.breakDisk({ kind: "heal" });
  }

  /** Brings the counts of the link table up to date. */
  countLinks(): void {
    for (const { from, to, counts } of this.#world.network.links())
      this.#world.links.count(from, { [to]: { ...counts } });
  }

  send(id: string, message: PaceMessage): void {
    const { id: from, machine } = this.get(id);
    if (message.kind === "retime") return machine.process?.command(message);
    for (const { id: to } of this.all())
      if (to !== from) this.#world.network.link(from, to).travelMs = message.travel?.to[to] ?? 0;
  }
}
