/** The requests of a scenario's clients in the store's HTTP API, and what its answers mean. */
import { z } from "zod";
import { actAnswered, strongAnswered } from "../../../../shared/kinds/store/scenario/answers.ts";
import type { CallAnswer, ClientCall, DataRequest } from "../../../../shared/scenario/run.types.ts";
import { asRequestId } from "../../../../shared/ids.ts";
import { callAnswered, dataAnswered } from "../../../../shared/scenario/client-answers.ts";
import type { ModuleRequest } from "../../../../shared/kinds/store/scenario/requests.ts";
import { answerSchema, storeDataRequest } from "./data.ts";
import type { HttpRequest } from "../../../lab/http.ts";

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
const resultSchema = z.object({ result: z.json() });
const steeredSchema = z.union([z.object({ groups: z.array(z.unknown()) }), z.object({ id: z.string() })]);

type StoreCall = Exclude<ClientCall["request"], { readonly kind: "call" }>;

export function storeHttpOf(request: StoreCall): HttpRequest {
  if (request.kind === "act") return { method: "POST", path: "/api/v1/act", body: request.act };
  if (request.kind === "transaction") {
    const headers = request.token === undefined ? {} : { "Idempotency-Key": request.token };
    return { method: "POST", path: "/api/v1/transaction", body: request.body, headers };
  }
  if (request.kind === "reduce" || request.kind === "query") return moduleHttpOf(request);
  if (request.kind === "steer") {
    const { kind, ...body } = request.order;
    return {
      method: "POST",
      path: kind === "cluster-snapshot" ? "/api/v1/cluster-snapshots" : `/api/v1/raft/${kind}`,
      body: kind === "recover" ? { accept_data_loss: true } : body,
    };
  }
  const { kind: _, quorum, session, expected, ...asked } = request as DataRequest;
  const plain = storeDataRequest({ ...asked, ...quorum, ...(typeof session === "string" && { session }) });
  return expected === undefined ? plain : { ...plain, body: { value: asked.value, if: expected } };
}

function moduleHttpOf({ kind, module, name, args, consistency, token }: ModuleRequest): HttpRequest {
  const query = consistency === undefined ? "" : `?consistency=${consistency}`;
  const headers = token === undefined ? {} : { "Idempotency-Key": token };
  const path = `/api/v1/${kind === "reduce" ? "call" : "query"}/${module}/${name}${query}`;
  return { method: "POST", path, body: args, headers };
}

export function storeAnswerOf(request: StoreCall, body: unknown): CallAnswer | null {
  switch (request.kind) {
    case "data":
      return readData(body, request.op);
    case "act": {
      const act = actSchema.safeParse(body).data;
      return act === undefined ? null : actAnswered(act.id, act.request_id);
    }
    case "reduce":
    case "query": {
      const answer = resultSchema.safeParse(body).data;
      return answer === undefined ? null : callAnswered(answer.result);
    }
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
  const named = op === "get" || dot === undefined ? dots : [dot];
  const request = asRequestId(request_id);
  return dataAnswered({ ok: true, values, dots: named, context, request }, session, repeated);
}
