/** Faults of simulated nodes and their disks. The world carries them out and records them, as it does for scenarios. */
import { LabError } from "../../contract/errors.ts";
import type { LiveDiskFault } from "../../contract/storage.ts";
import type { NodeAct } from "../../faults/table.ts";
import { recordDiskFault } from "../../lab/disk-faults.ts";
import {
  checkRemove,
  checkWipe,
  notRemoved,
  pidOf,
  checkPause,
  checkResume,
  pidToStop,
} from "../../lab/node-checks.ts";
import { NodeNumbers } from "../../lab/node-numbers.ts";
import type { LabFaults, LabNode, LabRecorder, StoreChange } from "../../lab/types.ts";
import type { FaultAction } from "../../scenario/run.types.ts";
import type { World } from "../world.ts";
import type { SimulatedSupervisor } from "./supervisor.ts";
import type { Waits } from "./waits.ts";

export interface SimulatedParts {
  readonly world: World;
  readonly supervisor: SimulatedSupervisor;
  readonly recorder: LabRecorder;
  readonly waits: Waits;
}

export const noStorage = (): LabError =>
  new LabError(
    "refused",
    "A simulated node has no files, so its storage cannot be chosen: install Lightcone on your computer for that.",
  );

export class SimulatedFaults implements LabFaults {
  readonly #parts: SimulatedParts;
  /** The newest act on each node, for which the next one waits. */
  readonly #turns = new WeakMap<LabNode, Promise<unknown>>();
  readonly #numbers: NodeNumbers;

  constructor(parts: SimulatedParts, nodes: readonly string[]) {
    this.#parts = parts;
    this.#numbers = new NodeNumbers(nodes.length).skip(nodes);
  }

  /** The name that `add` gives next. */
  get nextNode(): string {
    return this.#numbers.next;
  }

  /** Does not wait for other acts on the node, so that a node that is leaving can be killed. */
  kill(id: string): Promise<void> {
    return this.#checked("kill", id, pidOf);
  }

  pause(id: string): Promise<void> {
    return this.#inTurn(id, () => this.#checked("pause", id, checkPause));
  }

  resume(id: string): Promise<void> {
    return this.#inTurn(id, () => this.#checked("resume", id, checkResume));
  }

  stop(id: string): Promise<void> {
    return this.#inTurn(id, () => this.#stop(id));
  }

  wipe(id: string): Promise<void> {
    return this.#inTurn(id, () => this.#checked("wipe", id, checkWipe));
  }

  setClock(id: string, offset: number, drift: number): Promise<void> {
    return this.#act({ name: "clock", value: { node: this.#parts.supervisor.get(id).id, offset, drift } });
  }

  remove(id: string): Promise<void> {
    const { supervisor } = this.#parts;
    const check = (node: LabNode) => checkRemove(node, supervisor.all());
    return this.#inTurn(id, async () => {
      const node = supervisor.get(id);
      check(node);
      if (node.status === "running") {
        await this.#stop(id).catch(notRemoved);
        node.machine.isBeingRemoved = true;
      }
      await this.#checked("remove", id, check);
    });
  }

  /** When the node was down and is running again by the time of its turn, there is nothing left to do. */
  async restart(
    id: string,
    clock: "keep" | "lose",
    { clockStore, storage = {} }: StoreChange = {},
  ): Promise<void> {
    const node = this.#parts.supervisor.get(id);
    if (clockStore !== undefined || Object.keys(storage).length > 0) throw noStorage();
    const isOnlyStart = clock === "keep" && node.machine.process === null;
    await this.#inTurn(id, async () => {
      if (isOnlyStart && node.status === "running") return;
      await this.#act({ name: "restart", value: { node: node.id, clock } });
    });
  }

  async add({ zone }: { readonly zone?: string | undefined } = {}): Promise<string> {
    const node = this.#numbers.take();
    this.#parts.world.machines.zones.choose(node, zone);
    const adding = this.#act({ name: "add", value: node });
    this.#parts.supervisor.nodesChanged();
    await Promise.all([adding, this.#inTurn(node, () => adding)]);
    return node;
  }

  break(id: string, fault: LiveDiskFault): Promise<void> {
    const { world, supervisor, recorder } = this.#parts;
    return this.#inTurn(id, async () => {
      if (fault.kind === "fail" && fault.operation === "rename")
        throw new LabError(
          "refused",
          "A simulated disk has no rename operation: make a write or a flush fail instead.",
        );
      const node = supervisor.get(id);
      recordDiskFault(recorder, node, fault);
      if (fault.kind === "power-cut") world.machines.cutPower(node.machine);
      else node.breakDisk(fault);
    });
  }

  async #stop(id: string): Promise<void> {
    const { machine } = this.#parts.supervisor.get(id);
    await this.#checked("stop", id, pidToStop);
    if (machine.leaveFailure !== null) throw new LabError("node_failed", machine.leaveFailure);
  }

  async #checked(name: NodeAct | "remove", id: string, check: (node: LabNode) => unknown): Promise<void> {
    const node = this.#parts.supervisor.get(id);
    check(node);
    await this.#act({ name, value: node.id });
  }

  #act(action: FaultAction): Promise<void> {
    const { world, supervisor, waits } = this.#parts;
    return waits.until((resolve, reject) =>
      world.act(action, (error) => {
        supervisor.nodesChanged();
        if (error === undefined) resolve();
        else reject(new LabError("wrong_state", error));
      }),
    );
  }

  #inTurn(id: string, act: () => Promise<void>): Promise<void> {
    const node = this.#parts.supervisor.get(id);
    const turn = (this.#turns.get(node) ?? Promise.resolve()).then(act, act);
    this.#turns.set(node, turn);
    return turn;
  }
}
