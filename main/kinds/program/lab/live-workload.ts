/** The workload of a live cluster of programs: the clients of its load, and what the window shows of it. */
import type { ProgramState } from "../../../../shared/contract/state.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import type { LabSupervisor, LabWorkload } from "../../../../shared/lab/types.ts";
import type { Tagged } from "../../../../shared/node/types.ts";
import type { HistorySource } from "../../../../shared/lab/check/source.ts";
import { now } from "../../../time.ts";
import { LiveHistory } from "../../../../shared/kinds/program/live-history.ts";
import { LiveRequests } from "../../../../shared/kinds/program/live-requests.ts";
import { protocols } from "../../../../shared/kinds/program/protocols/all.ts";
import type { ProgramRequest } from "../../../../shared/kinds/program/types.ts";
import type { ProgramBackend } from "./backend.ts";
import { workloads } from "../../../../shared/workloads/all.ts";

/** A node gets further clients only while its first ones wait, as at a high rate or in a partition. */
const clientsPerNodeMax = 8;

export class LiveWorkload implements LabWorkload {
  readonly #backend: ProgramBackend;
  readonly #supervisor: Pick<LabSupervisor, "all">;
  /** The numbers of the clients that have a request under way. Client i stays with node i % nodes. */
  readonly #waiting = new Set<number>();
  readonly #history: LiveHistory;
  #made: LiveRequests | undefined;

  constructor(backend: ProgramBackend, supervisor: Pick<LabSupervisor, "all">) {
    this.#backend = backend;
    this.#supervisor = supervisor;
    this.#history = backend.history = new LiveHistory(backend.settings, now);
  }

  get state(): { readonly program: ProgramState } {
    const name = this.#backend.settings.workload;
    const { about } = workloads[name];
    const misbehaviours = this.#backend.counts?.misbehaviours ?? [];
    return { program: { about, requests: protocols[name].byHand, misbehaviours } };
  }

  async operate(node: string): Promise<boolean | null> {
    const client = this.#idleClient(node);
    if (client === null) return null;
    this.#waiting.add(client);
    try {
      const request = this.#requests.next(client);
      return (await this.#backend.ask(node, { kind: "call", request }, `c${client + 1}`)).ok;
    } finally {
      this.#waiting.delete(client);
    }
  }

  complete(request: Tagged): Tagged {
    return this.#requests.byHand(request as ProgramRequest);
  }

  historySource(): HistorySource {
    return this.#history.source((...asked) => this.#backend.ask(...asked));
  }

  /** It is made at its first use, because the nodes are not known before the cluster starts. */
  get #requests(): LiveRequests {
    return (this.#made ??= new LiveRequests(
      { settings: this.#backend.settings, nodes: this.#supervisor.all().map(({ id }) => asNodeId(id)) },
      Math.random,
    ));
  }

  /** The first choice is random, because the clients of a node may have different tasks. */
  #idleClient(node: string): number | null {
    const nodes = this.#supervisor.all();
    const place = nodes.findIndex(({ id }) => id === node);
    const { clientsPerNode = 1 } = workloads[this.#backend.settings.workload];
    const first = Math.floor(Math.random() * clientsPerNode);
    for (let turn = 0; turn < clientsPerNodeMax; turn++) {
      const client = ((first + turn) % clientsPerNodeMax) * nodes.length + place;
      if (!this.#waiting.has(client)) return client;
    }
    return null;
  }
}
