/**
 * Sends one HTTP request to a node, and says what a failure means: a refused connection had no effect, but after a
 * time-out or a broken connection the request may have had one.
 */
import type { Agent } from "node:http";
import { z } from "zod";
import { LabError } from "../../shared/contract/errors.ts";
import { NoAnswer, refusalOf } from "../../shared/lab/answers.ts";
import type { DataRequest } from "../../shared/lab/types.ts";
import type { Attempt } from "../../shared/overload/retrying.ts";
import { parseJson } from "../../shared/text/json.ts";
import { CallError, type NodeClient, type NodeRequest } from "../http/node-client.ts";
import { answerMsFor } from "../../shared/lab/pacer.ts";
import type { Shortfall } from "../../shared/shortfall.ts";

export interface HttpTarget extends Pick<NodeRequest, "after"> {
  readonly id: string;
  readonly client: NodeClient;
}

export interface HttpRequest {
  readonly method: "GET" | "PUT" | "POST" | "DELETE";
  /** The path with its query. */
  readonly path: string;
  /** Sent as JSON. */
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** Marks it in the recording as a request of the background load. */
  readonly isLoad?: boolean | undefined;
  /** Of the retrying client. Its timeout replaces `answerMs`. */
  readonly attempt?: Attempt | undefined;
  /** How long to wait for the answer. */
  readonly answerMs?: number;
}

const shortfallSchema: z.ZodType<Shortfall> = z.union([
  z.object({ kind: z.literal("node"), node: z.string() }),
  z.object({ kind: z.literal("replicas"), lower: z.enum(["r", "w"]).optional() }),
]);

/** The body of an answer that refuses a request. */
export const errorSchema = z.object({
  error: z.object({
    code: z.string(),
    message: z.string(),
    definite: z.boolean(),
    // A later release may send another kind.
    shortfall: shortfallSchema.optional().catch(undefined),
  }),
});

export interface HttpResult {
  /** Undefined when the body is not JSON. */
  readonly body: unknown;
  /** By name in lower case. */
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  readonly ms: number;
}

/** Resolves with the node's answer, unless that denies the permission. Rejects with LabError. */
export async function httpRequest(
  target: HttpTarget,
  request: HttpRequest,
  agent?: Agent,
): Promise<HttpResult> {
  const body = request.body === undefined ? undefined : JSON.stringify(request.body);
  const started = performance.now();
  const headers = {
    ...(body !== undefined && { "Content-Type": "application/json" }),
    ...(request.isLoad === true && { "X-Lightcone-Load": "1" }),
    ...(request.attempt && { "X-Lightcone-Attempt": request.attempt.id }),
    ...request.headers,
  };
  const { method, path } = request;
  const answerMs = request.attempt?.timeoutMs ?? request.answerMs ?? answerMsFor();
  const answer = await target.client
    .request({ method, path, headers, body, timeoutMs: answerMs, after: target.after, agent: agent ?? false })
    .catch((error: unknown) =>
      Promise.reject(
        error instanceof CallError
          ? new NoAnswer(failureOf(target, error, answerMs), performance.now() - started)
          : error,
      ),
    );
  const ms = performance.now() - started;
  return { body: parseJson(answer.body.toString("utf8")), headers: answer.headers, ms };
}

function failureOf(
  { id, client }: HttpTarget,
  { kind, message, definite }: CallError,
  answerMs: number,
): Pick<LabError, "code" | "message" | "definite" | "shortfall"> {
  const shortfall = { kind: "node", node: id } as const;
  switch (kind) {
    case "timed_out":
      return {
        code: kind,
        message: `${id} did not answer within ${answerMs / 1000} s.`,
        definite,
        shortfall,
      };
    case "broken":
      return { code: "unreachable", message: `The connection to ${id} broke before it answered.`, definite };
    case "unreachable":
      return {
        code: kind,
        message: `${id} cannot be reached at ${client.address}: choose another node.`,
        definite: true,
        shortfall,
      };
    default:
      return { code: "refused", message, definite };
  }
}

const methods = { put: "PUT", get: "GET", delete: "DELETE" } as const;

/** A put, get or delete without options. */
export const dataRequest = ({
  op,
  key,
  value,
  isLoad,
  client,
  attempt,
}: Pick<DataRequest, "op" | "key" | "value" | "isLoad" | "client" | "attempt">): HttpRequest => ({
  method: methods[op],
  path: `/api/v1/data/${encodeURIComponent(key)}`,
  ...(op === "put" && { body: { value } }),
  ...(client !== undefined && { headers: { "X-Lightcone-Client": encodeURIComponent(client) } }),
  isLoad,
  ...(attempt && { attempt }),
});

/** Throws LabError when the body is a refusal, or anything else that does not fit the schema. */
export function readBody<Value>(node: string, body: unknown, schema: z.ZodType<Value>): Value {
  const parsed = schema.safeParse(body);
  if (parsed.success) return parsed.data;
  throwIfRefused(body);
  throw new LabError("internal", `${node} answered something this lab does not understand.`, false);
}

/** Throws LabError when the body of a node's answer is an error. */
export function throwIfRefused(body: unknown): void {
  const error = errorSchema.safeParse(body).data?.error;
  if (error !== undefined) throw refusalOf(error);
}
