/** What the lab asks its nodes, over their ordinary HTTP API. */
import { Agent } from "node:http";
import { z } from "zod";
import type { CommandResults, DataAnswer } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import { inFlightMax } from "../../../shared/lab/load.ts";
import type { DataRequest, GroupStatus, NodeClient, RaftOrder } from "../../../shared/lab/types.ts";
import { sendData, throwIfRefused } from "./data.ts";
import { errorSchema, type Exchange, exchange, type HttpTarget } from "../http.ts";

const comparisonSchema = z.object({ exchange: z.string().nullable().optional() });
const rangesSchema = z.object({ ranges: z.array(z.object({ range: z.string(), keys: z.number() })) });
const raftSchema = z.object({
  groups: z.array(
    z.object({ role: z.string(), term: z.number(), voters: z.array(z.string()), voters_pinned: z.boolean() }),
  ),
});

export class HttpNodeClient implements NodeClient {
  readonly #targetOf: (node: string) => HttpTarget;
  /** Only the load keeps its connections open. */
  readonly #loadAgent = new Agent({ keepAlive: true, maxSockets: inFlightMax });

  constructor(targetOf: (node: string) => HttpTarget) {
    this.#targetOf = targetOf;
  }

  data(node: string, request: DataRequest): Promise<DataAnswer> {
    return sendData(this.#targetOf(node), request, request.isLoad === true ? this.#loadAgent : undefined);
  }

  /** The results are in the trace: the answer only names the exchange, so that a window can follow its events. */
  async compare(node: string, peer: string): Promise<CommandResults["merkle.compare"]> {
    const path = `/api/v1/anti-entropy?peer=${encodeURIComponent(peer)}`;
    const body = await this.#ask(node, { method: "POST", path });
    const refusal = errorSchema.safeParse(body).data?.error;
    if (refusal !== undefined) throw new LabError("refused", refusal.message, refusal.definite);
    const answer = comparisonSchema.safeParse(body);
    if (!answer.success)
      throw new LabError("internal", `${node} answered something this lab does not understand.`, false);
    return { exchange: answer.data.exchange ?? null };
  }

  async keysByRange(node: string): Promise<ReadonlyMap<string, number>> {
    const body = await this.#ask(node, { method: "GET", path: "/api/v1/merkle-tree" });
    return new Map(rangesSchema.safeParse(body).data?.ranges.map(({ range, keys }) => [range, keys]));
  }

  async raftGroups(node: string): Promise<readonly GroupStatus[]> {
    const body = await this.#ask(node, { method: "GET", path: "/api/v1/raft" }).catch(() => null);
    const groups = raftSchema.safeParse(body).data?.groups ?? [];
    return groups.map(({ voters_pinned: isPinned, ...group }) => ({ ...group, isPinned }));
  }

  async steer(node: string, { kind, ...body }: RaftOrder): Promise<void> {
    throwIfRefused(await this.#ask(node, { method: "POST", path: `/api/v1/raft/${kind}`, body }));
  }

  close(): void {
    this.#loadAgent.destroy();
  }

  #ask(node: string, request: Exchange): Promise<unknown> {
    return exchange(this.#targetOf(node), request);
  }
}
