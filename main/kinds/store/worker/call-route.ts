/**
 * `POST /api/v1/call/{module}/{reducer}`: the body holds the arguments, and the answer is sent when the change is
 * durable.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { CallOutcome } from "../../../../shared/kinds/store/tables/runtime.ts";
import type { StoreHost } from "./ask-strong.ts";
import { callError } from "./call-errors.ts";
import { readJson } from "../../../worker/http/body.ts";
import { tokenOf } from "./data-request.ts";
import { sendError, sendJson } from "../../../worker/http/http.ts";
import { namesIn } from "./table-routes.ts";

export const callPath = "/api/v1/call/";

const bodyBytesMax = 1024 * 1024;

/** Throws HttpError when something is wrong with the request. */
export async function handleCall(
  host: StoreHost,
  path: string,
  isReplicated: boolean,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [module = "", reducer = ""] = namesIn(path, callPath);
  const args = await readArguments(request);
  const token = isReplicated ? tokenOf(request) : undefined;
  host.call<CallOutcome>({ kind: "call", module, reducer, args, isReplicated, token }, (outcome, id) => {
    if (!outcome.ok) return sendError(response, callError(outcome.error));
    const { result, changed, index, repeated } = outcome;
    sendJson(response, 200, { module, reducer, result, changed, index, repeated, request_id: id });
  });
}

/** An empty body means no arguments. Throws HttpError. */
export async function readArguments(request: IncomingMessage): Promise<unknown> {
  const expected = `The body must be the arguments as JSON, like {"account": "anna"}.`;
  const args = await readJson(request, bodyBytesMax, expected);
  return args === undefined ? {} : args;
}
