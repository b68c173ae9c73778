/**
 * The backend for real, unmodified servers, which a system file describes. It is its own starter: the proxies, the
 * clients and the recording all live in the lab's process (docs/design/kinds.md).
 */
import type { DataAnswer } from "../../../../shared/contract/contract.ts";
import { badInput, LabError } from "../../../../shared/contract/errors.ts";
import { withoutAbsent } from "../../../../shared/fields.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import { type KindSettings, labKindOf } from "../../../../shared/kinds/labs.ts";
import type { FaultFamily } from "../../../../shared/faults/row.ts";
import type { Proxies } from "../../../../shared/lab/network/network.ts";
import type { DataRequest, LabKind, LabNode, Need, LabRecorder } from "../../../../shared/lab/types.ts";
import type { Tagged } from "../../../../shared/node/types.ts";
import { failed } from "../../../../shared/scenario/client-answers.ts";
import type { CallAnswer, ClientCall } from "../../../../shared/scenario/run.types.ts";
import type { LoadedSystem, SystemInfo, SystemSettings } from "../../../../shared/node/system-file.ts";
import { infoOf, settingsOf } from "../../../../shared/kinds/system/settings.ts";
import { servedAt } from "../../../../shared/kinds/system/traits.ts";
import type { PortTable, SystemOperation } from "../../../../shared/kinds/system/types.ts";
import type { PortAddresses, SystemLogin, SystemView } from "../../../../shared/contract/system-view.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import type { Json } from "../../../../shared/events/event.ts";
import type { Misbehaviour } from "../../../../shared/trace/misbehaviour.ts";
import type {
  KindAction,
  NodeBackend,
  NodeLaunch,
  NodeListener,
  NodeProcess,
  NodeSetup,
  NodeStarter,
} from "../../../lab/backend.ts";
import { loopback } from "../../../lab/processes/ports.ts";
import { noProcess } from "../../../lab/processes/process-host.ts";
import { type Completion, effectOf } from "./clients.ts";
import { connectionFaultsOf } from "./connection-faults.ts";
import { Host, type HostOptions } from "./host.ts";
import { Life } from "./life.ts";
import { loadSystem } from "./load.ts";
import type { SystemNetwork } from "./network/types.ts";
import { missingPrograms, sentenceOfMissing } from "./programs.ts";

export class SystemBackend implements NodeBackend, NodeStarter {
  readonly role = "starter";
  readonly source: NodeStarter = this;
  readonly faults: readonly FaultFamily[] = ["kill", "pause", "stop", "wipe", "link"];
  readonly kind: LabKind;
  recorder: LabRecorder | null = null;
  readonly info: SystemInfo;
  readonly proxies: Proxies = {
    follow: (links) => {
      for (const [node, { stage }] of this.#lives)
        if (stage === "ended") this.#network?.setLinks(node, links.outgoing(node));
    },
    ...connectionFaultsOf(
      () => this.#network,
      () => this.#host?.renewAddresses(),
    ),
  };
  readonly #loaded: LoadedSystem;
  readonly #settings: SystemSettings;
  readonly #options: HostOptions;
  readonly #lives = new Map<string, Life>();
  /** The clients without a name of their own that have a request under way. */
  readonly #busy = new Set<string>();
  #host: Host | null = null;

  /** Reads the system file, and starts nothing. Throws LabError for a wrong file or setting, or a missing program. */
  constructor({ kind, settings }: Extract<KindSettings, { kind: string }>, options: HostOptions = {}) {
    this.#loaded = loadSystem(kind);
    this.info = infoOf(this.#loaded.system);
    this.#settings = settingsOf(this.info, settings);
    this.kind = labKindOf({ kind, settings: this.#settings, system: this.info });
    this.#options = options;
    const missing = missingPrograms(this.#loaded, this.#settings);
    if (missing.length > 0) throw badInput(sentenceOfMissing(missing));
  }

  /** In the order of their first cases. They stay when the cluster has ended. */
  get misbehaviours(): readonly Misbehaviour[] {
    return this.#host?.misbehaviours.all ?? [];
  }

  get password(): string | undefined {
    return this.#host?.password;
  }

  /** Empty until the cluster has its ports. */
  get logins(): readonly SystemLogin[] {
    return this.#host?.logins ?? [];
  }

  get #network(): SystemNetwork | undefined {
    return this.#host?.opened?.network;
  }

  /** The output of all processes and lives of the node in a run. Of a very long one, the middle is left out. */
  stderrOf(node: string): string {
    return this.#host?.logs.get(node)?.text ?? "";
  }

  obstacle(need: Need): string | null {
    if (need !== "pause" || process.platform !== "win32") return null;
    return "Windows cannot pause a server: kill it instead, or run Lightcone in WSL.";
  }

  start({ node, peers, isRun }: NodeLaunch, listener: NodeListener): NodeProcess {
    const id = asNodeId(node.id);
    const host = (this.#host ??= new Host({
      ...this.#options,
      loaded: this.#loaded,
      settings: this.#settings,
      // The first node starts first, so this is the order of the cluster.
      nodes: [id, ...peers.map((peer) => asNodeId(peer.id))],
      isRun,
      tellLab: listener.onMessage,
    }));
    if (host.setup.nodes.includes(id) && !host.isClosed) {
      const life = new Life(id, host, listener);
      this.#lives.set(id, life);
      return life;
    }
    const stderrTail =
      "Servers learn all their nodes at the first start: start a new cluster with more nodes.";
    queueMicrotask(() => listener.onExit({ code: null, signal: null, stderrTail }));
    return noProcess;
  }

  /** Every event is sent at once, and servers keep no trace of their own. */
  readonly readTrace: NodeStarter["readTrace"] = () => [];
  readonly newestLife: NodeStarter["newestLife"] = () => null;
  observe(): void {}

  /** The next start runs the set-up again. Throws LabError. */
  erase({ id }: NodeSetup, what: "all" | "clock"): void {
    if (what === "clock") return;
    if ((this.#lives.get(id)?.stage ?? "ended") !== "ended")
      throw new LabError("wrong_state", `${id} is starting: wait for that, and then kill it.`);
    try {
      this.#host?.opened?.folders.wipe(id);
    } catch (error) {
      throw new LabError("refused", `The data directory of ${id} cannot be deleted: ${messageOf(error)}.`);
    }
  }

  clientOf(): never {
    throw new LabError("refused", "A real server does not have Lightcone's HTTP API.");
  }

  isReady(nodes: readonly LabNode[]): boolean {
    return nodes.every(({ status }) => status !== "starting");
  }

  /** Gives other programs that dial an advertised port the location of this node. Null: no fault reaches them. */
  locateClients(node: string | null): void {
    this.#host?.opened?.network.locateOutsiders(node);
  }

  async ask(node: string, request: ClientCall["request"], client: string): Promise<CallAnswer> {
    if (request.kind !== "data" && request.kind !== "call")
      throw new LabError("refused", `${this.info.name} takes only the operations of its driver.`);
    const operation =
      request.kind === "data" ? operationOf({ ...request, kind: request.op }) : operationOf(request.request);
    const completion = await this.invoke(node, client, operation);
    if (!completion.ok)
      return {
        ...failed(completion.code, completion.message, completion.definite),
        request: completion.request,
      };
    const values = valuesOf(operation, completion.value);
    return { ok: true, values, result: completion.value, request: completion.request };
  }

  async call(node: string, request: Tagged): Promise<unknown> {
    return (await this.invokeAs("client", node, operationOf(request))).value;
  }

  async data(node: string, request: DataRequest): Promise<DataAnswer> {
    const startedAt = performance.now();
    const operation = operationOf({ ...request, kind: request.op });
    const { value, servedBy = node } = await this.invokeAs(
      request.isLoad ? "load" : "client",
      node,
      operation,
    );
    return {
      key: request.key,
      values: valuesOf(operation, value).map((each) => ({ value: each, dot: "" })),
      context: {},
      coordinator: servedBy,
      replicas: [],
      successful: [],
      failed: [],
      latencyMs: performance.now() - startedAt,
    };
  }

  /** The client is located at `node`. Throws LabError, and sends nothing, when the operation cannot be tried. */
  invoke(node: string, client: string, operation: SystemOperation): Promise<Completion> {
    const { name, operations } = servedAt(this.info, node);
    const isOwn = Object.hasOwn(this.#options.workload?.access ?? {}, operation.f);
    if (!isOwn && !operations.includes(operation.f)) {
      const advice = operations.length === 0 ? "use a client of your own" : `it has ${listed(operations)}`;
      throw badInput(`${name} has no operation "${operation.f}": ${advice}.`);
    }
    const clients = this.#host?.opened?.clients ?? null;
    if (clients === null || this.#lives.get(node)?.stage !== "ready") {
      const { f: type, key } = operation;
      const sent = {
        node,
        op: effectOf(type, this.#options.workload),
        type,
        ...withoutAbsent({ key }),
        client,
      };
      this.recorder?.lab("request-ended", { ...sent, ms: 0, error: "unreachable", definite: true });
      throw new LabError("unreachable", `${node} is not running, or is not ready yet.`);
    }
    return clients.invoke(asNodeId(node), client, operation);
  }

  portsOf(node: string): PortTable[string] {
    return this.#host?.opened ? this.#host.portsOf(node) : {};
  }

  /** Also of a node that starts or is down. Null until the cluster has its ports. */
  viewOf(node: string): SystemView | null {
    const folders = this.#host?.opened?.folders;
    const life = this.#lives.get(node);
    if (folders === undefined || life === undefined) return null;
    const addresses = Object.entries(this.portsOf(node)).map(
      ([name, { listen, advertise }]): [string, PortAddresses] => [
        name,
        {
          listen: `${loopback}:${listen}`,
          ...(advertise !== listen && { advertise: `${loopback}:${advertise}` }),
        },
      ],
    );
    return {
      role: life.role,
      addresses: Object.fromEntries(addresses),
      folder: folders.pathOf(node),
      pids: life.pids,
      log: this.#host!.logs.get(node)!.last,
      misbehaviours: this.misbehaviours,
    };
  }

  /** A run asks for views at its end, so a bypass of its last second is recorded too. */
  async view(node: string): Promise<SystemView> {
    if (this.#host?.setup.isRun === true) await this.#host.opened?.network.lookForBypasses();
    const view = this.viewOf(node);
    if (view === null) throw new LabError("unreachable", `${node} has not been started.`);
    return view;
  }

  /** The driver's `ready`: true, or a clause that says what is missing. */
  async readinessOf(node: string): Promise<true | string> {
    const life = this.#lives.get(node);
    if (life?.stage !== "ready") return "it does not run";
    return (await life.unsteadiness()) ?? (await this.#host!.opened!.drivers.get(node)?.ready(node)) ?? true;
  }

  async act({ name }: KindAction): Promise<void> {
    throw new LabError("refused", `A real server has no action "${name}".`);
  }

  close(): void {
    for (const life of this.#lives.values()) life.close();
    this.#host?.close();
  }

  /** A client has one request at a time, so this takes the first free one with that stem. Rejects with LabError. */
  async invokeAs(stem: string, node: string, operation: SystemOperation): Promise<Completion & { ok: true }> {
    let client = `${stem} at ${node}`;
    for (let number = 2; this.#busy.has(client); number += 1) client = `${stem} ${number} at ${node}`;
    this.#busy.add(client);
    try {
      const completion = await this.invoke(node, client, operation);
      if (completion.ok) return completion;
      const { code, message, definite } = completion;
      throw new LabError(code === "timeout" ? "timed_out" : "refused", message, definite);
    } finally {
      this.#busy.delete(client);
    }
  }
}

const operationOf = ({
  kind,
  key,
  value,
}: {
  kind: string;
  key?: string;
  value?: Json | undefined;
}): SystemOperation => ({
  f: kind,
  ...withoutAbsent({ key, value }),
});

/** The values that the key has after a put, a get or a delete. */
function valuesOf({ f, value: written = null }: SystemOperation, result: Json): string[] {
  const value = f === "put" ? written : f === "get" ? result : null;
  return value === null ? [] : [typeof value === "string" ? value : JSON.stringify(value)];
}
