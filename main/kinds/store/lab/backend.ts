/** The backend for the store: the node program with the store's flags, its readiness, and its part of the HTTP API. */
import { setImmediate } from "node:timers/promises";
import { z } from "zod";
import type { CommandResults, DataAnswer } from "../../../../shared/contract/contract.ts";
import { LabError } from "../../../../shared/contract/errors.ts";
import { withoutAbsent } from "../../../../shared/fields.ts";
import { Readiness } from "../../../../shared/kinds/store/lab/readiness.ts";
import type { StoreSettings } from "../../../../shared/kinds/store/lab/settings.ts";
import type { GroupStatus, RaftOrder, StoreOperator } from "../../../../shared/kinds/store/lab/types.ts";
import { whyNotRemovable } from "../../../../shared/kinds/store/tables/local-rows.ts";
import type { LabCluster } from "../../../../shared/lab/cluster.ts";
import type { DataRequest, LabNode } from "../../../../shared/lab/types.ts";
import type { CallAnswer, ClientCall } from "../../../../shared/scenario/run.types.ts";
import type { Scenario } from "../../../../shared/scenario/schema.ts";
import { quorumOf } from "../../../../shared/kinds/store/scenario/quorum.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import type { KindAction, NodeFinder, NodeLaunch } from "../../../lab/backend.ts";
import { errorSchema, type HttpRequest, readBody, throwIfRefused } from "../../../lab/http.ts";
import { WorkerBackend } from "../../../lab/processes/worker-backend.ts";
import { dataAnswerOf, storeDataRequest } from "./data.ts";
import { storeFlags } from "./flags.ts";
import { storeAnswerOf, storeHttpOf } from "./scenario-calls.ts";
import { answerMsFor } from "../../../../shared/lab/pacer.ts";

const comparisonSchema = z.object({ exchange: z.string().nullable().optional() });
const rangesSchema = z.object({ ranges: z.array(z.object({ range: z.string(), keys: z.number() })) });
const treeNodeSchema = z.object({ is_leaf: z.boolean(), entries: z.array(z.object({ key: z.string() })) });
const viewPageSchema = z.object({
  view: z.looseObject({ keys: z.array(z.unknown()) }),
  next: z.string().nullable(),
});
const decommissionSchema = z.object({ node_id: z.string(), local_tables: z.array(z.string()).default([]) });
const viewKeysMax = 10_000;
const raftSchema = z.object({
  groups: z.array(
    z.object({ role: z.string(), term: z.number(), voters: z.array(z.string()), voters_pinned: z.boolean() }),
  ),
});

export function storeSettingsOf(cluster: Scenario["cluster"]): StoreSettings {
  const { preset, virtualNodes, gossip, membership, replication = {}, modules } = cluster;
  const [quorum, requestTimeoutMs] = [quorumOf(cluster), Math.max(1, Math.round(cluster.requestTimeout))];
  return {
    preset,
    quorum,
    virtualNodes,
    gossip,
    membership,
    replication,
    requestTimeoutMs,
    merges: {},
    modules,
    ...withoutAbsent({
      zones: cluster.zones,
      zoneAware: cluster.zoneAware,
      zoneLatencyMs: cluster.zoneLatency,
    }),
  };
}

export class StoreBackend extends WorkerBackend implements StoreOperator {
  readonly #settings: StoreSettings;
  readonly #readiness: Readiness;
  /** What a scenario has changed for later starts: by node, or null for all nodes. */
  readonly #changes = new Map<
    string | null,
    { n?: number; r?: number; w?: number; virtualNodes?: number; zoneAware?: boolean }
  >();

  constructor(settings: StoreSettings, from: string | NodeFinder) {
    super(settings, from);
    this.#settings = settings;
    this.#readiness = new Readiness(settings);
  }

  override observe(events: readonly RecordedEvent[]): void {
    this.#readiness.observe(events);
  }

  override isReady(nodes: readonly LabNode[]): boolean {
    return this.#readiness.isReady(nodes);
  }

  override async data(node: string, request: DataRequest): Promise<DataAnswer> {
    const answerMs = answerMsFor(request.consistency);
    return dataAnswerOf(node, await this.send(node, { ...storeDataRequest(request), answerMs }));
  }

  /** Joins the pages of the core's own view, which the simulator reads directly. */
  override async view(node: string): Promise<object> {
    const pageAfter = async (key: string) => {
      const path = `/api/v1/view?limit=${viewKeysMax}&after=${encodeURIComponent(key)}`;
      return readBody(node, await this.#get(node, path), viewPageSchema);
    };
    const pages = [await pageAfter("")];
    for (let { next } = pages[0]!; next !== null; { next } = pages.at(-1)!) pages.push(await pageAfter(next));
    return { ...pages[0]!.view, keys: pages.flatMap(({ view }) => view.keys) };
  }

  override async act({ name, value }: KindAction, { supervisor, recorder }: LabCluster): Promise<void> {
    if (name === "compare") {
      recorder.lab("compare", { node: value.node, with: value.with });
      await this.compare(supervisor.get(value.node).id, supervisor.get(value.with).id);
      return;
    }
    const { node, ...change } = withoutAbsent(value);
    const id = node === undefined ? null : supervisor.get(node).id;
    recorder.lab("settings", withoutAbsent(value));
    const before = this.#changes.get(id);
    if (id === null) this.#changes.clear();
    this.#changes.set(id, { ...before, ...change });
  }

  /** The results are in the trace: the answer only names the exchange, so that a window can follow its events. */
  async compare(node: string, peer: string): Promise<CommandResults["merkle.compare"]> {
    const path = `/api/v1/anti-entropy?peer=${encodeURIComponent(peer)}`;
    const { body } = await this.send(node, { method: "POST", path });
    const refusal = errorSchema.safeParse(body).data?.error;
    if (refusal !== undefined) throw new LabError("refused", refusal.message, refusal.definite);
    return { exchange: readBody(node, body, comparisonSchema).exchange ?? null };
  }

  async keysByRange(node: string): Promise<ReadonlyMap<string, number>> {
    const body = await this.#get(node, "/api/v1/merkle-tree");
    return new Map(rangesSchema.safeParse(body).data?.ranges.map(({ range, keys }) => [range, keys]));
  }

  async keysInLeaf(node: string, range: string, prefix: string): Promise<readonly string[] | null> {
    const path = `/api/v1/merkle-tree?range=${encodeURIComponent(range)}&prefix=${prefix}`;
    const body = await this.#get(node, path);
    const { is_leaf: isLeaf = true, entries = [] } = treeNodeSchema.safeParse(body).data ?? {};
    return isLeaf ? entries.map(({ key }) => key) : null;
  }

  nextTurn(): Promise<void> {
    return setImmediate();
  }

  async raftGroups(node: string): Promise<readonly GroupStatus[]> {
    const body = await this.#get(node, "/api/v1/raft").catch(() => null);
    const groups = raftSchema.safeParse(body).data?.groups ?? [];
    return groups.map(({ voters_pinned: isPinned, ...group }) => ({ ...group, isPinned }));
  }

  async whyNotRemovable(node: string): Promise<string | null> {
    const body = await this.#get(node, "/api/v1/decommission");
    return whyNotRemovable(node, readBody(node, body, decommissionSchema).local_tables);
  }

  async steer(node: string, { kind, ...body }: RaftOrder): Promise<void> {
    throwIfRefused((await this.send(node, { method: "POST", path: `/api/v1/raft/${kind}`, body })).body);
  }

  protected override kindFlags(launch: NodeLaunch): string[] {
    const own = this.#settings;
    const changes = { ...this.#changes.get(null), ...this.#changes.get(launch.node.id) };
    const { virtualNodes = own.virtualNodes, zoneAware = own.zoneAware, ...quorum } = changes;
    return storeFlags({ ...own, quorum: { ...own.quorum, ...quorum }, virtualNodes, zoneAware }, launch);
  }

  protected override httpOf(request: ClientCall["request"]): HttpRequest {
    return request.kind === "call" ? super.httpOf(request) : storeHttpOf(request);
  }

  protected override answerOf(request: ClientCall["request"], body: unknown): CallAnswer | null {
    return request.kind === "call" ? super.answerOf(request, body) : storeAnswerOf(request, body);
  }

  async #get(node: string, path: string): Promise<unknown> {
    return (await this.send(node, { method: "GET", path })).body;
  }
}
