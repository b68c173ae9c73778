/** The clients of a run on real processes: they use the node's HTTP API, and interpret its answers and failures. */
import { z } from "zod";
import { LabError } from "../../../shared/contract/errors.ts";
import type { CallAnswer, ClientCall } from "../../../shared/scenario/run.types.ts";
import type { StoreView } from "../../../shared/scenario/store/requests.ts";
import { type Key, type NodeId, asKey, asNodeId, asRequestId } from "../../../shared/ids.ts";
import type { KeyState } from "../../../shared/clock/dotted.ts";
import type { MemberStatus } from "../../../shared/trace/names.ts";
import { callAnswered, dataAnswered, failed, harmless } from "../../../shared/scenario/client-answers.ts";
import { actAnswered, strongAnswered } from "../../../shared/scenario/store/requests.ts";
import { answerSchema, dataExchange } from "./data.ts";
import { errorSchema, exchange, type Exchange, type HttpTarget } from "../http.ts";

const clock = z.record(z.string(), z.number());
const actSchema = z.object({
  ok: z.literal(true),
  id: z.string().optional(),
  request_id: z.string().transform(asRequestId),
});
const transactionSchema = z.object({
  succeeded: z.boolean(),
  results: z.array(
    z.object({ key: z.string(), value: z.string().nullable().exactOptional(), version: z.number() }),
  ),
});
const steeredSchema = z.union([z.object({ groups: z.array(z.unknown()) }), z.object({ id: z.string() })]);

/** Always resolves. `target` is null when the node does not exist. */
export async function askNode(target: HttpTarget | null, call: ClientCall): Promise<CallAnswer> {
  if (target === null) return failed("unreachable", `There is no node "${call.node}" here.`, true);
  try {
    const body = await exchange(target, exchangeOf(call.request));
    return harmless(call, readAnswer(call, body));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return harmless(call, failed(error.code, error.message, error.definite));
  }
}

function exchangeOf(request: ClientCall["request"]): Exchange {
  if (request.kind === "call") return { method: "POST", path: "/api/v1/request", body: request.request };
  if (request.kind === "act") return { method: "POST", path: "/api/v1/act", body: request.act };
  if (request.kind === "transaction") {
    const headers = request.token === undefined ? {} : { "Idempotency-Key": request.token };
    return { method: "POST", path: "/api/v1/transaction", body: request.body, headers };
  }
  if (request.kind === "steer") {
    const { kind, ...body } = request.order;
    return {
      method: "POST",
      path: kind === "cluster-snapshot" ? "/api/v1/cluster-snapshots" : `/api/v1/raft/${kind}`,
      body: kind === "recover" ? { accept_data_loss: true } : body,
    };
  }
  const { kind: _, quorum, session, expected, ...asked } = request;
  const plain = dataExchange({ ...asked, ...quorum, ...(typeof session === "string" && { session }) });
  return expected === undefined ? plain : { ...plain, body: { value: asked.value, if: expected } };
}

function readAnswer({ request, node }: ClientCall, body: unknown): CallAnswer {
  const answer = readSuccess(request, body);
  if (answer !== null) return answer;
  const refusal = errorSchema.safeParse(body);
  if (!refusal.success) return failed("internal", `${node} answered something that is not an answer.`, false);
  const { code, message, definite } = refusal.data.error;
  return failed(code, message, definite);
}

function readSuccess(request: ClientCall["request"], body: unknown): CallAnswer | null {
  switch (request.kind) {
    case "data":
      return readData(body, request.op);
    case "call":
      return errorSchema.safeParse(body).success ? null : callAnswered(body);
    case "act":
      return readAct(body);
    case "steer":
      return steeredSchema.safeParse(body).success ? strongAnswered() : null;
    case "transaction": {
      const parsed = transactionSchema.safeParse(body);
      return parsed.success ? strongAnswered(parsed.data) : null;
    }
  }
}

function readData(body: unknown, op: string): CallAnswer | null {
  const parsed = answerSchema.safeParse(body);
  if (!parsed.success) return null;
  const { values, dots, dot, context, session, repeated, request_id } = parsed.data;
  return dataAnswered({
    values,
    dots: op === "get" || dot === undefined ? dots : [dot],
    context,
    session,
    repeated,
    request: asRequestId(request_id),
  });
}

function readAct(body: unknown): CallAnswer | null {
  const parsed = actSchema.safeParse(body);
  return parsed.success ? actAnswered(parsed.data.id, parsed.data.request_id) : null;
}

const statuses: Readonly<Record<string, MemberStatus>> = {
  alive: "alive",
  suspected: "suspect",
  dead: "dead",
  left: "left",
};
const membersSchema = z.object({
  cluster_members: z.record(
    z.string(),
    z.object({
      node_id: z.string().transform(asNodeId),
      status: z.string().transform((word) => statuses[word]!),
      incarnation: z.number(),
    }),
  ),
});
const ringSchema = z.object({ virtual_nodes: z.number(), nodes: z.record(z.string(), z.unknown()) });
const dotText = z.string().transform((text) => {
  const colon = text.lastIndexOf(":");
  return { node: asNodeId(text.slice(0, colon)), counter: Number(text.slice(colon + 1)) };
});
const keysSchema = z.object({
  keys: z.array(
    z.object({
      key: z.string().transform(asKey),
      context: clock,
      versions: z.array(z.object({ dot: dotText, value: z.string().nullable(), at: z.number() })),
    }),
  ),
  next: z.string().nullable(),
});
const keysLimit = 10_000;

/** The state that a running node shows. Rejects with LabError when the node does not answer. */
export async function viewOf(target: HttpTarget): Promise<StoreView> {
  const get = (path: string) => exchange(target, { method: "GET", path });
  const [members, ring, keys] = await Promise.all([
    get("/gossip/members").then((body) => membersSchema.parse(body)),
    get("/api/v1/ring").then((body) => ringSchema.parse(body)),
    allKeys(get),
  ]);
  return {
    node: asNodeId(target.id),
    running: true,
    members: Object.values(members.cluster_members).map(({ node_id: node, status, incarnation }) => ({
      node,
      status,
      incarnation,
    })),
    ring: Object.keys(ring.nodes).map((node) => asNodeId(node)),
    virtualNodes: ring.virtual_nodes,
    keys,
  };
}

async function allKeys(get: (path: string) => Promise<unknown>): Promise<(readonly [Key, KeyState])[]> {
  const all: (readonly [Key, KeyState])[] = [];
  for (let after: string | null = ""; after !== null;) {
    const query: string = `limit=${keysLimit}&after=${encodeURIComponent(after)}`;
    const { keys, next } = keysSchema.parse(await get(`/api/v1/keys?${query}`));
    for (const { key, context, versions } of keys) all.push([key, { context, versions }]);
    after = next;
  }
  return all;
}

/** The state of a node that is not running. */
export const notRunning = (node: NodeId, virtualNodes: number): StoreView => ({
  node,
  running: false,
  members: [],
  ring: [],
  virtualNodes,
  keys: [],
});
