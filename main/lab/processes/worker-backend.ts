/** The backend for Lightcone's own node program: a child process on this machine, reached over its HTTP API. */
import { Agent } from "node:http";
import { z } from "zod";
import type { DataAnswer } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import { storageDefaults, type StorageSettings } from "../../../shared/contract/storage.ts";
import { asRequestId } from "../../../shared/ids.ts";
import { plainAnswer } from "../../../shared/lab/answers.ts";
import { type KindSettings, labKindOf } from "../../../shared/lab/kinds.ts";
import { inFlightMax } from "../../../shared/lab/load.ts";
import { allFaults } from "../../../shared/lab/needs.ts";
import type { DataRequest, LabCluster, LabKind, LabNode } from "../../../shared/lab/types.ts";
import type { Tagged } from "../../../shared/node/types.ts";
import { callAnswered, failed } from "../../../shared/scenario/client-answers.ts";
import type { CallAnswer, ClientCall } from "../../../shared/scenario/run.types.ts";
import type { RecordedEvent } from "../../../shared/trace/event.ts";
import { readTraceAfter } from "../../storage/trace-blobs.ts";
import { sharedTime } from "../../time.ts";
import type {
  KindAction,
  NodeBackend,
  NodeLaunch,
  NodeListener,
  NodeProcess,
  NodeSetup,
} from "../backend.ts";
import { loseClock, newestLife, wipe } from "../disks/node-files.ts";
import {
  dataRequest,
  errorSchema,
  type HttpRequest,
  type HttpResult,
  httpRequest,
  readBody,
} from "../http.ts";
import { loopback } from "./ports.ts";
import { startProcess } from "./process-host.ts";

/** Long enough for slow motion, and shorter than the lab waits, so that a node reports its own time-out first. */
const requestTimeoutMs = 8_000;

const resultSchema = z.object({ result: z.unknown(), request_id: z.string() });
const viewSchema = z.object({ view: z.looseObject({}) });
/** A get answers with `values`, a put with `value`, and a delete with `deleted`. */
const valuesSchema = z.union([
  z.object({ values: z.array(z.string()) }).transform(({ values }) => values),
  z.object({ value: z.string() }).transform(({ value }) => [value]),
  z.object({ deleted: z.literal(true) }).transform(() => []),
]);

export class WorkerBackend implements NodeBackend {
  readonly kind: LabKind;
  readonly faults = allFaults;
  readonly readTrace = readTraceAfter;
  readonly newestLife = newestLife;
  readonly #entry: string;
  readonly #addresses = new Map<string, string>();
  /** Only the load keeps its connections open. */
  readonly #loadAgent = new Agent({ keepAlive: true, maxSockets: inFlightMax });

  /** `entry` is the node program. */
  constructor(settings: KindSettings, entry: string) {
    this.kind = labKindOf(settings);
    this.#entry = entry;
  }

  start(launch: NodeLaunch, listener: NodeListener): NodeProcess {
    const { node, diskFaults, cluster, secret } = launch;
    this.#addresses.set(node.id, `${loopback}:${node.port}`);
    const args = [
      `--node-id=${node.id}`,
      `--host=${loopback}`,
      `--port=${node.port}`,
      `--data-dir=${node.dataDir}`,
      `--cluster=${cluster}`,
      `--clock-store=${node.clockStore}`,
      ...storageFlags(node.storage),
      ...diskFaults.map((fault) => `--disk-fault=${JSON.stringify(fault)}`),
      ...this.kindFlags(launch),
    ];
    return startProcess(
      { entry: this.#entry, args, env: { ...sharedTime, LIGHTCONE_SECRET: secret } },
      listener,
    );
  }

  observe(_events: readonly RecordedEvent[]): void {}

  /** Nodes with fixed members need not find each other. */
  isReady(_nodes: readonly LabNode[]): boolean {
    return true;
  }

  erase({ id, dataDir }: NodeSetup, what: "all" | "clock"): void {
    if (what === "all") wipe(dataDir);
    else loseClock(id, dataDir);
  }

  async data(node: string, request: DataRequest): Promise<DataAnswer> {
    const { body, ms } = await this.send(node, dataRequest(request));
    return plainAnswer(node, request.key, readBody(node, body, valuesSchema), ms);
  }

  async call(node: string, request: Tagged): Promise<unknown> {
    const { body } = await this.send(node, this.httpOf({ kind: "call", request }));
    return readBody(node, body, resultSchema).result;
  }

  async ask(node: string, request: ClientCall["request"]): Promise<CallAnswer> {
    const { body } = await this.send(node, this.httpOf(request));
    const answer = this.answerOf(request, body);
    if (answer !== null) return answer;
    const error = errorSchema.safeParse(body).data?.error;
    if (error === undefined)
      return failed("internal", `${node} answered something that is not an answer.`, false);
    return failed(error.code, error.message, error.definite);
  }

  async view(node: string): Promise<object> {
    const { body } = await this.send(node, { method: "GET", path: "/api/v1/view" });
    return readBody(node, body, viewSchema).view;
  }

  async act({ name }: KindAction, _cluster: LabCluster): Promise<void> {
    throw new LabError("refused", `A ${this.kind.state.kind} has no action "${name}".`);
  }

  close(): void {
    this.#loadAgent.destroy();
  }

  protected kindFlags({ peers }: NodeLaunch): string[] {
    const { kind, settings } = this.kind.state;
    const members = peers.map(({ id, address }) => `--peer=${id}=${address}`);
    return [
      `--kind=${kind}`,
      `--settings=${JSON.stringify(settings)}`,
      `--request-timeout=${requestTimeoutMs}`,
      ...members,
    ];
  }

  protected httpOf(request: ClientCall["request"]): HttpRequest {
    if (request.kind === "data") return dataRequest(request);
    if (request.kind === "call") return { method: "POST", path: "/api/v1/request", body: request.request };
    throw new LabError("refused", `A ${this.kind.state.kind} takes no such request.`);
  }

  /** Null when the body is not the answer to a request that succeeded. */
  protected answerOf({ kind }: ClientCall["request"], body: unknown): CallAnswer | null {
    const answer = resultSchema.partial({ result: true }).safeParse(body).data;
    if (answer === undefined) return null;
    if (kind === "call") return "result" in answer ? callAnswered(answer.result) : null;
    const values = valuesSchema.safeParse(body).data;
    return values === undefined ? null : { ok: true, values, request: asRequestId(answer.request_id) };
  }

  protected async send(id: string, request: HttpRequest): Promise<HttpResult> {
    const address = this.#addresses.get(id);
    if (address === undefined) throw new LabError("unreachable", `${id} has not been started.`);
    return httpRequest({ id, address }, request, request.isLoad === true ? this.#loadAgent : undefined);
  }
}

const storageFlags = (storage: StorageSettings) =>
  (Object.keys(storageDefaults) as (keyof StorageSettings)[])
    .filter((name) => storage[name] !== storageDefaults[name])
    .map((name) => `--${name}=${storage[name]}`);
