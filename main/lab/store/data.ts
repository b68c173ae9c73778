/** Client operations through a chosen node, over the ordinary HTTP API. */
import type { Agent } from "node:http";
import { z } from "zod";
import type { DataAnswer } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import { refusalOf, shownBeside } from "../../../shared/lab/answers.ts";
import type { DataRequest } from "../../../shared/lab/types.ts";
import { errorSchema, type Exchange, type HttpTarget, wholeExchange } from "../http.ts";

const methods = { put: "PUT", get: "GET", delete: "DELETE" } as const;

/** The part of a node's answer to a data request that is used here and by the clients of scenarios. */
export const answerSchema = z.object({
  key: z.string(),
  values: z.array(z.string()),
  siblings: z.array(z.object({ value: z.string(), dot: z.string() })),
  dots: z.array(z.string()),
  /** For a put or delete: the dot of the new version. */
  dot: z.string().optional(),
  context: z.record(z.string(), z.number()),
  coordinator: z.string(),
  replication_nodes: z.array(z.string()),
  replication_result: z.object({
    successful_nodes: z.array(z.string()),
    failed_nodes: z.array(z.string()),
  }),
  request_id: z.string(),
  session: z.string().optional(),
  repeated: z.literal(true).optional(),
  merge_error: z.string().optional(),
});

const raftSchema = z.object({ group: z.number(), term: z.number(), index: z.number(), version: z.number() });

/** Resolves with the answer in the form of the contract; rejects with LabError. */
export async function sendData(target: HttpTarget, request: DataRequest, agent?: Agent): Promise<DataAnswer> {
  const started = performance.now();
  const { body, headers } = await wholeExchange(target, dataExchange(request), agent);
  const latencyMs = performance.now() - started;
  const answer = answerSchema.safeParse(body);
  if (answer.success) {
    const { key, values, siblings, context, coordinator, session, repeated, merge_error } = answer.data;
    const raft = raftSchema.safeParse(body).data;
    const sealed = headers["x-lightcone-context"];
    const { successful_nodes: successful, failed_nodes: failed } = answer.data.replication_result;
    return {
      key,
      values: siblings,
      ...shownBeside(siblings, values),
      ...(merge_error !== undefined && { mergeError: merge_error }),
      context,
      ...(typeof sealed === "string" && { sealed }),
      coordinator,
      replicas: answer.data.replication_nodes,
      successful,
      failed,
      ...(session !== undefined && { session }),
      ...(repeated && { repeated }),
      ...(raft && { raft }),
      latencyMs,
    };
  }
  throwIfRefused(body);
  throw new LabError("internal", `${target.id} answered something this lab does not understand.`, false);
}

/** Throws LabError when the body of a node's answer is an error. */
export function throwIfRefused(body: unknown): void {
  const error = errorSchema.safeParse(body).data?.error;
  if (error !== undefined) throw refusalOf(error);
}

/** The request in the form that the node expects. */
export function dataExchange(request: DataRequest): Exchange {
  const { op, key, value, context, n, r, w, sloppy, token, consistency, session, forward } = request;
  const asked = Object.entries({ n, r, w, sloppy, consistency, forward }).filter(
    ([, word]) => word !== undefined,
  );
  const shown = typeof context === "string" ? undefined : context;
  const query = asked.map(([name, word]) => `${name}=${word}`).join("&");
  return {
    method: methods[op],
    path: `/api/v1/data/${encodeURIComponent(key)}${query && `?${query}`}`,
    ...(op === "put" && { body: { value, context: shown, if: request.if } }),
    ...(op === "delete" &&
      (shown ?? request.if) !== undefined && { body: { context: shown, if: request.if } }),
    headers: {
      ...(typeof context === "string" && { "X-Lightcone-Context": context }),
      ...(token !== undefined && { "Idempotency-Key": token }),
      ...(session !== undefined && { "X-Lightcone-Session": session }),
      ...(request.isLoad === true && { "X-Lightcone-Load": "1" }),
    },
  };
}
