/** A live cluster of real servers: the requests of its load and by hand, and what the window shows of it. */
import type { SystemState } from "../../../../shared/contract/state.ts";
import type { LabRecorder, LabSupervisor, LabWorkload } from "../../../../shared/lab/types.ts";
import type { Tagged } from "../../../../shared/node/types.ts";
import { checkClient } from "../../../../shared/events/checked.ts";
import { RecordedSource } from "../../../../shared/lab/check/recorded-source.ts";
import type { HistorySource } from "../../../../shared/lab/check/source.ts";
import { LiveOperations, usualOperations } from "../../../../shared/kinds/system/live-operations.ts";
import { clientNodesOf } from "../../../../shared/kinds/system/traits.ts";
import type { SystemBackend } from "./backend.ts";
import { checkLocation } from "./named.ts";

export class LiveSystem implements LabWorkload {
  readonly #backend: SystemBackend;
  readonly #supervisor: Pick<LabSupervisor, "all">;
  readonly #recorder: LabRecorder;
  readonly #operations: LiveOperations;
  #clientsAt: string | null = null;

  constructor(backend: SystemBackend, supervisor: Pick<LabSupervisor, "all">, recorder: LabRecorder) {
    this.#backend = backend;
    this.#supervisor = supervisor;
    this.#recorder = recorder;
    this.#operations = new LiveOperations(backend.info.operations, Math.random);
  }

  get state(): { readonly system: SystemState } {
    const nodes = this.#nodes.flatMap((id) => {
      const view = this.#backend.viewOf(id);
      return view === null
        ? []
        : [[id, { role: view.role, addresses: view.addresses, folder: view.folder }] as const];
    });
    const { misbehaviours, logins } = this.#backend;
    return {
      system: { nodes: Object.fromEntries(nodes), logins, clientsAt: this.#clientsAt, misbehaviours },
    };
  }

  /** The load is for the application, and not for its database or its workers. */
  serving(nodes: readonly string[]): readonly string[] {
    return clientNodesOf(this.#backend.info, nodes, this.#nodes[0]);
  }

  async operate(node: string): Promise<true> {
    await this.#backend.invokeAs("load", node, this.#operations.next());
    return true;
  }

  complete(request: Tagged): Tagged {
    return this.#operations.byHand(request);
  }

  /** The checkers know a driver's keys and its set. */
  historySource(): HistorySource | null {
    const { operations } = this.#backend.info;
    if (usualOperations(operations).length < 2) return null;
    return new RecordedSource(
      (key) => (node) =>
        this.#backend.invokeAs(checkClient, node, key === null ? { f: "read" } : { f: "get", key }),
    );
  }

  /** Throws LabError. */
  locateClients(node: string | null): void {
    if (node !== null) checkLocation(node, this.#nodes);
    if (node === this.#clientsAt) return;
    this.#clientsAt = node;
    this.#backend.locateClients(node);
    this.#recorder.lab("note", {
      text: node === null ? "Your clients have no location" : `Your clients are at ${node}`,
    });
  }

  get #nodes(): string[] {
    return this.#supervisor.all().map(({ id }) => id);
  }
}
