/**
 * Sends one HTTP request to a node, and says what a failure means: a refused connection had no effect, but after a
 * time-out or a broken connection the request may have had one.
 */
import { type Agent, request as openRequest } from "node:http";
import { z } from "zod";
import { LabError, type LabErrorCode } from "../../shared/contract/errors.ts";
import { refusalOf } from "../../shared/lab/answers.ts";
import type { DataRequest } from "../../shared/lab/types.ts";
import { parseJson } from "../../shared/text/json.ts";

export interface HttpTarget {
  readonly id: string;
  /** host:port. */
  readonly address: string;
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
}

/** Longer than a coordinator waits for its replicas, and than a strong request in slow motion (8 s), so that its own answer arrives. */
const answerMs = 10_000;
const answerBytesMax = 64 * 1024 * 1024;

/** The body of an answer that refuses a request. */
export const errorSchema = z.object({
  error: z.object({ code: z.string(), message: z.string(), definite: z.boolean() }),
});

export interface HttpResult {
  /** Undefined when the body is not JSON. */
  readonly body: unknown;
  /** By name in lower case. */
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  readonly ms: number;
}

/** Resolves with the node's answer, whatever its status. Rejects with LabError. */
export function httpRequest(target: HttpTarget, request: HttpRequest, agent?: Agent): Promise<HttpResult> {
  const [host, port] = target.address.split(":");
  const body = request.body === undefined ? null : JSON.stringify(request.body);
  const started = performance.now();
  // A read has no effect, whether it fails or not.
  const harmless = request.method === "GET";
  return new Promise((resolve, reject) => {
    let hasConnected = false;
    const fail = (code: LabErrorCode, message: string, definite: boolean) =>
      reject(new LabError(code, message, definite || harmless));
    const outgoing = openRequest({
      host,
      port,
      method: request.method,
      path: request.path,
      agent: agent ?? false,
      signal: AbortSignal.timeout(answerMs),
      headers: {
        ...(body !== null && {
          "Content-Type": "application/json",
          "Content-Length": Buffer.byteLength(body),
        }),
        ...(request.isLoad === true && { "X-Lightcone-Load": "1" }),
        ...request.headers,
      },
    });
    const failed = (error: Error) => {
      if (error.name === "AbortError" || error.name === "TimeoutError") {
        fail("timed_out", `${target.id} did not answer within ${answerMs / 1000} s.`, false);
      } else if (hasConnected) {
        fail("unreachable", `The connection to ${target.id} broke before it answered.`, false);
      } else {
        fail(
          "unreachable",
          `${target.id} cannot be reached at ${target.address}: choose another node.`,
          true,
        );
      }
    };
    outgoing.on("socket", (socket) => {
      if (socket.connecting) socket.once("connect", () => (hasConnected = true));
      else hasConnected = true;
    });
    outgoing.on("error", failed);
    outgoing.on("response", (response) => {
      const chunks: Buffer[] = [];
      let size = 0;
      response.on("error", failed);
      response.on("data", (chunk: Buffer) => {
        size += chunk.length;
        if (size > answerBytesMax) response.destroy(new Error("too long"));
        else chunks.push(chunk);
      });
      response.on("end", () =>
        resolve({
          body: parseJson(Buffer.concat(chunks).toString("utf8")),
          headers: response.headers,
          ms: performance.now() - started,
        }),
      );
    });
    outgoing.end(body ?? undefined);
  });
}

const methods = { put: "PUT", get: "GET", delete: "DELETE" } as const;

/** A put, get or delete without options. */
export const dataRequest = ({
  op,
  key,
  value,
  isLoad,
}: Pick<DataRequest, "op" | "key" | "value" | "isLoad">): HttpRequest => ({
  method: methods[op],
  path: `/api/v1/data/${encodeURIComponent(key)}`,
  ...(op === "put" && { body: { value } }),
  isLoad,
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
