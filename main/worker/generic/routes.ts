/** The HTTP API of a kind of node that brings none: its keys, its own requests and its view. */
import type { IncomingMessage } from "node:http";
import type { RequestId, TimeMs } from "../../../shared/ids.ts";
import type { KeyRequest, KeyResult, NodeKind, Outcome, Tagged } from "../../../shared/node/types.ts";
import { sentence } from "../../../shared/text/settings/problem.ts";
import { parseBySchema } from "../../../shared/text/settings/shape.ts";
import { z } from "zod";
import type { NodeParts } from "../adapter.ts";
import { notDurable } from "../host.ts";
import { inFlight } from "../limits/in-flight.ts";
import { nodeTime } from "../node-time.ts";
import { readJson } from "../http/body.ts";
import { errorBody, type ErrorCode, HttpError, sendJson, statusOf, type Target } from "../http/http.ts";
import { bodyBytesMax, checkValue, dataPath, keyIn, operationOf, clientIn } from "../http/keys.ts";
import { anyShapeLimits } from "../limits/json.ts";
import type { Api, Routes } from "../http/router.ts";

export function genericApi(
  kind: NodeKind,
  parts: NodeParts,
  timeoutMs: TimeMs,
): Pick<Api, "data" | "routes"> {
  const { node, core } = parts;
  const routes: Routes = {
    "/api/v1/request": {
      POST: ["write", async (_query, request) => ask(parts, await readRequest(kind, request), timeoutMs)],
    },
    "/api/v1/view": {
      GET: [
        "read",
        () => {
          const { phase, clock } = core;
          return {
            node_id: node,
            kind: kind.name,
            phase,
            vector_clock: { clocks: clock },
            view: core.view(),
          };
        },
      ],
    },
  };
  const handleKey: NonNullable<Api["data"]> = async (target, request, response) => {
    const asked = await readKeyRequest(target, request);
    const { op, key, value } = asked;
    const { result, request_id } = await ask(parts, asked, timeoutMs);
    const { values } = result as KeyResult;
    if (op === "put") return sendJson(response, 200, { key, value, request_id });
    if (op === "delete") return sendJson(response, 200, { key, deleted: true, request_id });
    if (values.length > 0) return sendJson(response, 200, { key, value: values[0], values, request_id });
    const absent = errorBody("not_found", `There is no value under the key "${key}".`);
    sendJson(response, 404, { ...absent, key, values, request_id });
  };
  const data: Api["data"] = (target, request, response) =>
    inFlight.during(request, () => handleKey(target, request, response));
  return kind.features.includes("keys") ? { data, routes } : { routes };
}

/** Rejects with HttpError. A node need not answer every request, so the time limit is kept here. */
function ask(
  { node, host }: NodeParts,
  request: Tagged,
  timeoutMs: TimeMs,
): Promise<{ result: unknown; request_id: RequestId }> {
  return new Promise((resolve, reject) => {
    const late = `The node did not respond within ${timeoutMs} ms; the request may still take effect.`;
    const cancel = nodeTime.after(timeoutMs, () =>
      reject(new HttpError("timed_out", late, [], "timed_out", false, { shortfall: { kind: "node", node } })),
    );
    host.call<Outcome>(request, (outcome, id) => {
      cancel();
      if (outcome.ok) return resolve({ result: outcome.result ?? null, request_id: id });
      const { code, message, definite, shortfall } = outcome.error;
      reject(new HttpError(httpCodeOf(code), message, [], code, definite, { shortfall }));
    });
  });
}

/** A code that the kind has defined counts as a refusal. */
function httpCodeOf(code: string): ErrorCode {
  if (code === notDurable.code) return "unavailable";
  return Object.hasOwn(statusOf, code) ? (code as ErrorCode) : "refused";
}

/** Throws HttpError. */
async function readRequest(kind: NodeKind, request: IncomingMessage): Promise<Tagged> {
  const expected = `The body must be a request as a JSON object, with its name in "kind".`;
  const body = await readJson(request, bodyBytesMax, expected, anyShapeLimits);
  if (typeof body !== "object" || body === null) throw new HttpError("bad_input", expected);
  const shape = parseBySchema(
    z.object({ request: kind.requests }),
    { source: { request: body } },
    "the body",
  );
  if ("value" in shape) return shape.value.request;
  throw new HttpError("bad_input", sentence(shape.problems[0]!.message));
}

/** Throws HttpError. */
async function readKeyRequest({ path, query }: Target, request: IncomingMessage): Promise<KeyRequest> {
  const key = keyIn(path, dataPath);
  const op = operationOf(request);
  if (query !== "") throw new HttpError("bad_input", "This kind of node takes no options after the key.");
  // Ignoring one would break the promise that the client expects from it.
  const header = ["idempotency-key", "x-lightcone-context", "x-lightcone-session"].find(
    (name) => name in request.headers,
  );
  if (header !== undefined)
    throw new HttpError("bad_input", `This kind of node does not take the header ${header}.`);
  const client = clientIn(request);
  const asked: KeyRequest = {
    kind: "data",
    op,
    key,
    ...("x-lightcone-load" in request.headers && { isLoad: true }),
    ...(client !== undefined && { client }),
  };
  if (op === "get") return asked;
  const expected =
    op === "put" ? `The body must be exactly like {"value": "text"}.` : "The body must be empty.";
  const body = (await readJson(request, bodyBytesMax, expected)) ?? {};
  // `Object.keys` would make a string for each element.
  if (Array.isArray(body) && body.length > 0) throw new HttpError("bad_input", expected);
  if (typeof body !== "object" || Object.keys(body).join() !== (op === "put" ? "value" : ""))
    throw new HttpError("bad_input", expected);
  return { ...asked, ...("value" in body && { value: checkValue(body.value) }) };
}
