/**
 * The backend for programs that speak Maelstrom's protocol on stdin and stdout. It is its own starter: the network, the
 * services and the clients all live in the lab's process (docs/design/kinds.md).
 */
import { isList, isMap, Numeral, type Value } from "../../../../shared/checks/value.ts";
import type { DataAnswer } from "../../../../shared/contract/contract.ts";
import { LabError } from "../../../../shared/contract/errors.ts";
import { withoutAbsent } from "../../../../shared/fields.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import { type KindSettings, labKindOf } from "../../../../shared/kinds/labs.ts";
import type { FaultFamily } from "../../../../shared/faults/row.ts";
import type { LabKind, LabNode, Need, LabRecorder } from "../../../../shared/lab/types.ts";
import type { Tagged } from "../../../../shared/node/types.ts";
import type { ProgramCounts, ProgramView } from "../../../../shared/kinds/program/counts.ts";
import type { ProgramSettings } from "../../../../shared/kinds/program/settings.ts";
import type { Client, Completion, ProgramRequest } from "../../../../shared/kinds/program/types.ts";
import { callAnswered, failed } from "../../../../shared/scenario/client-answers.ts";
import type { CallAnswer, ClientCall } from "../../../../shared/scenario/run.types.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import type {
  KindAction,
  NodeBackend,
  NodeLaunch,
  NodeListener,
  NodeProcess,
  NodeStarter,
} from "../../../lab/backend.ts";
import { noProcess } from "../../../lab/processes/process-host.ts";
import { resolveCommand } from "./command.ts";
import { Host, type HostOptions } from "./host.ts";
import { ProgramProcess } from "./program-process.ts";
import { type Spawned, Workplace } from "../../../lab/hosting/workplace.ts";
import { programOf } from "../../../../shared/kinds/program/lab/lab.ts";
import type { LiveHistory } from "../../../../shared/kinds/program/live-history.ts";
import { effectOf } from "./clients.ts";

const viewLines = 20;

function answerOf(completion: Completion): CallAnswer {
  const answer = completion.ok
    ? callAnswered(completion.result)
    : failed(completion.code, completion.message, completion.definite);
  return { ...answer, ...withoutAbsent({ request: completion.request }) };
}

export class ProgramBackend implements NodeBackend, NodeStarter {
  readonly role = "starter";
  readonly source: NodeStarter = this;
  readonly faults: readonly FaultFamily[] = ["kill", "pause", "link"];
  readonly kind: LabKind;
  recorder: LabRecorder | null = null;
  /** In a live lab, it is told of each request. */
  history: LiveHistory | null = null;
  readonly settings: ProgramSettings;
  readonly #options: HostOptions;
  readonly #workplace = new Workplace("program");
  readonly #processes = new Map<string, ProgramProcess>();
  /** The clients of a scenario or a load, by node and name. */
  readonly #named = new Map<string, Client>();
  /** The clients for requests by hand that have none under way, by node. */
  readonly #idle = new Map<string, Client[]>();
  #sentByHand = 0;
  #host: Host | null = null;

  /** Starts nothing. Throws LabError when the settings are not valid. */
  constructor(settings: KindSettings, options: HostOptions = {}) {
    this.kind = labKindOf(settings);
    this.settings = programOf(settings)!;
    this.#options = options;
  }

  /** Null before the first start. They stay when the cluster has ended. */
  get counts(): ProgramCounts | null {
    return this.#host?.counts ?? null;
  }

  /** The stderr of all lives of the node in a run. Of a very long one, the middle is left out. */
  stderrOf(node: string): string {
    return this.#host?.logs.get(node)?.text ?? "";
  }

  obstacle(need: Need): string | null {
    if (need !== "pause" || process.platform !== "win32") return null;
    return "Windows cannot pause a program: kill it instead, or run Lightcone in WSL.";
  }

  start({ node, peers, isRun }: NodeLaunch, listener: NodeListener): NodeProcess {
    const id = asNodeId(node.id);
    // The first node starts first, so this is the order of the cluster.
    const nodes = [id, ...peers.map((peer) => asNodeId(peer.id))];
    const host = (this.#host ??= new Host(this.settings, nodes, isRun, this.#options, this.recorder));
    host.trace.secrets = this.#workplace.secrets;
    const spawned = host.nodes.includes(id)
      ? this.#spawn()
      : Promise.resolve("Programs learn all their nodes from init: start a new cluster with more nodes.");
    if (spawned instanceof Promise) {
      void spawned.then((stderrTail) => listener.onExit({ code: null, signal: null, stderrTail }));
      return noProcess;
    }
    const started = new ProgramProcess(id, spawned, host, listener);
    this.#processes.set(id, started);
    return started;
  }

  /** Every event is sent at once, and programs have no files that the lab knows. */
  readonly readTrace: NodeStarter["readTrace"] = () => [];
  readonly newestLife: NodeStarter["newestLife"] = () => null;
  erase(): void {}
  observe(): void {}

  clientOf(): never {
    throw new LabError("refused", "A program has no HTTP API.");
  }

  isReady(nodes: readonly LabNode[]): boolean {
    return nodes.every(({ status }) => status !== "starting");
  }

  async ask(node: string, request: ClientCall["request"], client: string): Promise<CallAnswer> {
    if (request.kind !== "call")
      throw new LabError("refused", "A program takes only the requests of its workload.");
    const host = this.#hostOf(node, request.request);
    const name = `${node} ${client}`;
    if (!this.#named.has(name))
      this.#named.set(name, host.clientOn(host.clients.open(asNodeId(node), client)));
    const ended = this.history?.begin(node, client, request);
    const answer = answerOf(await this.#named.get(name)!.invoke(request.request as ProgramRequest));
    ended?.(answer);
    return answer;
  }

  async call(node: string, request: Tagged): Promise<unknown> {
    const host = this.#hostOf(node, request);
    const idle = this.#idle.get(node) ?? [];
    this.#idle.set(node, idle);
    const client = idle.pop() ?? host.clientOn(host.clients.open(asNodeId(node)));
    const ended = this.history?.begin(node, `by hand ${++this.#sentByHand}`, { kind: "call", request });
    const completion = await client.invoke(request as ProgramRequest);
    ended?.(answerOf(completion));
    idle.push(client);
    if (completion.ok) return withPlainNumbers(completion.result);
    throw errorOf(completion);
  }

  async view(node: string): Promise<ProgramView> {
    const { counts } = this;
    if (counts === null) throw new LabError("unreachable", `${node} has not been started.`);
    return { counts, log: this.#processes.get(node)?.output.log.last(viewLines) ?? [] };
  }

  async data(): Promise<DataAnswer> {
    throw new LabError("refused", "A program takes only the requests of its workload.");
  }

  async act({ name }: KindAction): Promise<void> {
    throw new LabError("refused", `A program has no action "${name}".`);
  }

  close(): void {
    this.#host?.close();
    this.#workplace.close();
  }

  /** The program may have gone, or been built anew, since the last start. */
  #spawn(): Spawned | Promise<string> {
    try {
      return this.#workplace.spawn(resolveCommand(this.settings.command, process.cwd()));
    } catch (error) {
      return Promise.resolve(messageOf(error));
    }
  }

  /** Throws LabError when the node takes no requests, so that nothing is sent. */
  #hostOf(node: string, request: Tagged): Host {
    if (this.#processes.get(node)?.isServing === true) return this.#host!;
    const sent = { node, op: effectOf(request.kind, request as ProgramRequest), type: request.kind };
    this.recorder?.lab("request-ended", { ...sent, ms: 0, error: "unreachable", definite: true });
    throw new LabError("unreachable", `${node} is not running, or has not answered init yet.`);
  }
}

/** The lab's transports have no exact numbers, so a number that they would round becomes the text of its digits. */
function withPlainNumbers(value: Value): Value {
  if (value instanceof Numeral) return value.text;
  if (isList(value)) return value.map(withPlainNumbers);
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, withPlainNumbers(field)]));
}

function errorOf({ code, message, definite, shortfall }: Completion & { readonly ok: false }): LabError {
  const labCode = code === "timeout" ? "timed_out" : code === "bad-request" ? "bad_input" : "refused";
  return new LabError(labCode, message, definite, undefined, shortfall);
}
