/** The backend for Lightcone's own node program: it reaches nodes of any kind over their HTTP API. */
import { Agent } from "node:http";
import { Agent as TlsAgent } from "node:https";
import { z } from "zod";
import type { DataAnswer } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import { asRequestId } from "../../../shared/ids.ts";
import { plainAnswer } from "../../../shared/lab/answers.ts";
import { type KindSettings, labKindOf } from "../../../shared/kinds/labs.ts";
import type { LabCluster } from "../../../shared/lab/cluster.ts";
import { inFlightMax } from "../../../shared/lab/load-limits.ts";
import type { FaultFamily } from "../../../shared/faults/row.ts";
import type { DataRequest, LabKind, LabNode, Need } from "../../../shared/lab/types.ts";
import { NodeTime } from "../../../shared/node/node-time.ts";
import { hostTime } from "../../time.ts";
import type { Tagged } from "../../../shared/node/types.ts";
import { callAnswered, failed } from "../../../shared/scenario/client-answers.ts";
import type { CallAnswer, ClientCall } from "../../../shared/scenario/run.types.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { KindAction, NodeBackend, NodeLaunch, NodeFinder, NodeStarter } from "../backend.ts";
import {
  dataRequest,
  errorSchema,
  type HttpRequest,
  type HttpResult,
  httpRequest,
  readBody,
} from "../http.ts";
import { ChildProcesses } from "./child-processes.ts";
import { roundTripMsMax } from "../../../shared/lab/pacer.ts";
import { ClientTimes } from "../client-times.ts";

/** Long enough for slow motion, and shorter than the lab waits, so that a node reports its own time-out first. */
const requestTimeoutMs = 5 * roundTripMsMax;
const loadConnections = { keepAlive: true, maxSockets: inFlightMax };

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
  readonly now = hostTime.now;
  readonly clientTimes = new ClientTimes();
  readonly source: NodeStarter | NodeFinder;
  readonly faults: readonly FaultFamily[];
  readonly time?: NodeTime;
  readonly #requests = new Map<string, number>();
  /** The copy of a user's algorithm. */
  readonly #codeFile: string | undefined;
  /** Only the load keeps its connections open. */
  readonly #loadAgents = { http: new Agent(loadConnections), https: new TlsAgent(loadConnections) };

  /** A limit of sockets would queue the attempts in the lab, and hide a retry storm from the nodes. */
  readonly #attemptAgent = new Agent({ keepAlive: true });

  /** `from` is the node program to start, or a finder of nodes that run already. */
  constructor(settings: KindSettings, from: string | NodeFinder) {
    this.kind = labKindOf(settings);
    this.#codeFile = settings.code?.path;
    if (typeof from === "string") {
      this.time = new NodeTime(hostTime);
      this.source = new ChildProcesses(from, (launch) => this.kindFlags(launch), this.time);
    } else this.source = from;
    this.faults = this.source.faults;
  }

  obstacle(need: Need, node?: string): string | null {
    return this.source.obstacle?.(need, node) ?? null;
  }

  requestsAt(node: string): number {
    return this.#requests.get(node) ?? 0;
  }

  observe(_events: readonly RecordedEvent[]): void {}

  /** Nodes with fixed members need not find each other. */
  isReady(_nodes: readonly LabNode[]): boolean {
    return true;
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
    for (const agent of [...Object.values(this.#loadAgents), this.#attemptAgent]) agent.destroy();
    if (this.source.role === "finder") this.source.close();
  }

  protected kindFlags({ peers }: NodeLaunch): string[] {
    const { kind, settings } = this.kind.state;
    const members = peers.map(({ id, address }) => `--peer=${id}=${address}`);
    return [
      `--kind=${this.#codeFile ?? kind}`,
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
    const client = this.source.clientOf(id);
    const loadAgent = request.isLoad === true ? this.#loadAgents[client.isTls ? "https" : "http"] : undefined;
    this.#requests.set(id, this.requestsAt(id) + 1);
    try {
      const sentAt = this.now();
      const result = await httpRequest(
        { id, client, after: this.time?.after },
        request,
        request.attempt === undefined ? loadAgent : this.#attemptAgent,
      );
      const { request_id: answered } = (result.body ?? {}) as { request_id?: unknown };
      if (typeof answered === "string" && request.attempt === undefined)
        this.clientTimes.note(answered, sentAt, result.ms);
      return result;
    } finally {
      this.#requests.set(id, this.requestsAt(id) - 1);
    }
  }
}
