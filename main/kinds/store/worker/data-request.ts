/**
 * Parses a request to `/api/v1/data/{key}`: its path, query, headers and body. Every mistake of a client is refused
 * here, with one sentence that says what to write instead.
 *
 * The causal context can be in the body of a PUT or DELETE (`context`: plain JSON, as answers show it). For every
 * method it can also be in the header `X-Lightcone-Context`, sealed; the body wins. A session is always sealed, in the
 * header `X-Lightcone-Session` or in the body's `session`.
 */
import type { IncomingMessage } from "node:http";
import { isContext } from "../../../../shared/clock/dotted.ts";
import type { VectorClock } from "../../../../shared/clock/vector-clock.ts";
import type { Mutable } from "../../../../shared/mutable.ts";
import type { Expected } from "../../../../shared/kinds/store/replication/types.ts";
import { isFields } from "../../../../shared/text/json.ts";
import { readJson } from "../../../worker/http/body.ts";
import { parseQuery } from "./data-query.ts";
import { HttpError, type RequestHead, shortened, type Target } from "../../../worker/http/http.ts";
import type { DataOperation } from "../../../../shared/node/types.ts";
import type { StoreRequest } from "../../../../shared/kinds/store/replica/types.ts";
import type { Tokens } from "./tokens.ts";
import type { Key } from "../../../../shared/ids.ts";
import { optionsProblem } from "../../../../shared/kinds/store/replication/request-problems.ts";
import {
  bodyBytesMax,
  checkValue,
  dataPath,
  keyIn,
  operationOf,
  refuse,
  clientIn,
} from "../../../worker/http/keys.ts";

/** The client's own name for a request: visible ASCII. */
const tokenPattern = /^[\x21-\x7e]{1,100}$/;

const attemptCharsMax = 100;

export type DataRequest = Extract<StoreRequest, { kind: "data" }>;

interface Body {
  readonly value?: string | undefined;
  readonly context?: VectorClock | undefined;
  /** The session as the client sent it, sealed. */
  readonly session?: string | undefined;
  readonly expected?: Expected | undefined;
}

/** What a node adds to a request that does not say it. */
export interface RequestDefaults {
  readonly tokens: Tokens;
  /** Number of replicas of a key. */
  readonly replicas: number;
  readonly isStrong: (key: Key) => boolean;
}

/** A mistake in the head is refused before the body is read. Throws HttpError. */
export async function readDataRequest(
  target: Target,
  request: IncomingMessage,
  defaults: RequestDefaults,
): Promise<DataRequest> {
  const head = parseHead(target, request, defaults);
  const { op } = head;
  const json = op === "get" ? undefined : await readJson(request, bodyBytesMax, bodyShapes[op]);
  return withBody(head, json, defaults);
}

/** Like `readDataRequest`, when the body has been read already. */
export const parseDataRequest = (
  target: Target,
  request: RequestHead,
  json: unknown,
  defaults: RequestDefaults,
): DataRequest => withBody(parseHead(target, request, defaults), json, defaults);

interface Head {
  readonly op: DataOperation;
  readonly key: Key;
  readonly asked: ReturnType<typeof parseQuery>;
  readonly token: string | undefined;
  readonly context: VectorClock | undefined;
  /** The session, sealed. */
  readonly sealed: string | undefined;
  readonly isLoad: boolean;
  readonly attempt: string | undefined;
  readonly client: string | undefined;
}

function parseHead(
  { path, query }: Target,
  request: RequestHead,
  { tokens, replicas }: RequestDefaults,
): Head {
  const key = keyIn(path, dataPath);
  const op = operationOf(request);
  const asked = query === "" ? {} : parseQuery(query, replicas);
  const token = op === "get" ? undefined : tokenOf(request);
  const sealedContext = headerOf(request, "x-lightcone-context");
  const context = sealedContext === undefined ? undefined : tokens.readContext(sealedContext);
  const isLoad = headerOf(request, "x-lightcone-load") !== undefined;
  const sealed = headerOf(request, "x-lightcone-session");
  const attempt = headerOf(request, "x-lightcone-attempt")?.slice(0, attemptCharsMax);
  return { op, key, asked, token, context, sealed, isLoad, attempt, client: clientIn(request) };
}

function withBody(head: Head, json: unknown, { tokens, isStrong }: RequestDefaults): DataRequest {
  const { op, key, asked, token } = head;
  const body = op === "get" ? {} : parseBody(json, op);
  const context = body.context ?? head.context;
  const sealed = body.session ?? head.sealed;
  const session = sealed === undefined ? undefined : tokens.readSession(sealed);
  const consistency = asked.consistency ?? (session === undefined ? undefined : "causal");
  const parsed: Mutable<DataRequest> = { kind: "data", op, key, ...asked };
  if (body.value !== undefined) parsed.value = body.value;
  if (context !== undefined) parsed.context = context;
  if (body.expected !== undefined) parsed.expected = body.expected;
  if (token !== undefined) parsed.token = token;
  if (consistency !== undefined) parsed.consistency = consistency;
  if (session !== undefined || consistency === "causal") parsed.session = session ?? {};
  if (head.isLoad) parsed.isLoad = true;
  if (head.attempt !== undefined) parsed.attempt = { id: head.attempt };
  if (head.client !== undefined) parsed.client = head.client;
  refuse(optionsProblem(parsed, isStrong));
  return parsed;
}

/** The client's name for a write. Throws HttpError. */
export function tokenOf(request: RequestHead): string | undefined {
  const token = headerOf(request, "idempotency-key");
  if (token === undefined || tokenPattern.test(token)) return token;
  throw new HttpError("bad_input", "Idempotency-Key must be 1 to 100 visible ASCII characters.");
}

function headerOf(request: RequestHead, name: string): string | undefined {
  const header = request.headers[name];
  return typeof header === "string" ? header : undefined;
}

const bodyShapes = {
  put: `The body must be a JSON object like {"value": "text"}.`,
  delete: `The body must be a JSON object like {"context": {"node-1": 7}}, or empty.`,
};

/** A PUT must have a body and a DELETE may have one. */
function parseBody(body: unknown, op: "put" | "delete"): Body {
  if (op === "delete" && body === undefined) return {};
  if (typeof body !== "object" || body === null || Array.isArray(body)) {
    throw new HttpError("bad_input", bodyShapes[op]);
  }
  const { value, context, session, if: expected } = body as Record<string, unknown>;
  if (context !== undefined && !isContext(context)) {
    throw new HttpError(
      "bad_input",
      `"context" must map node names to positive whole numbers, as returned in an earlier response.`,
    );
  }
  if (session !== undefined && typeof session !== "string") {
    throw new HttpError("bad_input", `"session" must be text, as returned in an earlier response.`);
  }
  for (const name in body) {
    if (name === "value" ? op === "put" : ["context", "session", "if"].includes(name)) continue;
    const known = op === "put" ? `"value", "context", "session" and "if"` : `"context", "session" and "if"`;
    throw new HttpError("bad_input", `The body has "${shortened(name, 60)}"; it takes ${known}.`);
  }
  return {
    value: op === "put" ? checkValue(value) : undefined,
    context,
    session,
    expected: expected === undefined ? undefined : checkExpected(expected),
  };
}

function checkExpected(expected: unknown): Expected {
  // The entries of a long string or array would fill the heap.
  const fields = isFields(expected) ? expected : {};
  const [name, given] = Object.keys(fields).length === 1 ? Object.entries(fields)[0]! : [];
  if (name === "value") return { value: given === null ? null : checkValue(given) };
  if (name === "version" && Number.isSafeInteger(given) && (given as number) >= 0)
    return { version: given as number };
  throw new HttpError(
    "bad_input",
    `"if" must be like {"value": "text"} or {"version": 7}. A key without a value has the value null and the version 0.`,
  );
}
