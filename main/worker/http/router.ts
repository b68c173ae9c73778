/** Finds the answer to a request. The data path is checked first; everything else is in a table. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { originForm, tidyPath } from "../../http/addressed.ts";
import { allowing } from "../../http/methods.ts";
import type { Grant, Right } from "../access/rights.ts";
import type { Host } from "../host.ts";
import { inFlight } from "../limits/in-flight.ts";
import { uploads } from "../limits/uploads.ts";
import type { Guard } from "../access/guard.ts";
import {
  HttpError,
  notAllowed,
  type RequestHead,
  sendError,
  sendJson,
  type Target,
  unknownRoute,
} from "./http.ts";
import { dataMethods, dataPath, rightForKey } from "./keys.ts";
import { answerProbe, isProbe, type Probed, probePaths } from "./probes.ts";

/** Its result is sent as JSON. It returns undefined when it has answered by itself. */
type Handler = (
  query: URLSearchParams,
  request: IncomingMessage,
  response: ServerResponse,
  path: string,
) => unknown;

export type HandlerWith<Service> = (service: Service, ...given: Parameters<Handler>) => unknown;

/** A handler, and the right that a client needs for it. */
export type Route<Each = Handler> = readonly [right: Right, handler: Each];

/** Routes by path and method. A path with a `{placeholder}` matches all paths that begin like it. */
export type Routes<Each = Handler> = Readonly<Record<string, Readonly<Record<string, Route<Each>>>>>;

interface Feed {
  /** The connection is closed when its client loses this right. */
  readonly right: Right;
  accept(request: IncomingMessage, socket: Duplex, head: Buffer, grant: Grant): Promise<void>;
  close(): void;
}

export interface Api {
  readonly host: Pick<Host, "awake" | "failure">;
  readonly readiness: Omit<Probed, "failure">;
  /** Answers the requests below `dataPath`. Absent when the node has no keys. */
  readonly data?: (target: Target, request: IncomingMessage, response: ServerResponse) => Promise<void>;
  readonly routes: Routes;
  /** WebSockets by path. */
  readonly feeds: Readonly<Record<string, Feed>>;
}

/** Answers every request; errors become answers too. */
export async function handle(
  api: Api,
  guard: Guard,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  try {
    const target = targetOf(request, api.routes);
    const isForProbe = isProbe(request, target.path);
    if (!isForProbe) {
      const right = rightOf(api, request, target.path);
      guard.check(request, right);
      const isClientLoad = right === "write" || target.path.startsWith(dataPath);
      if (isClientLoad && inFlight.isCrowded) throw inFlight.refuse(["Connection", "close"]);
      uploads.open(request, response);
    }
    // An orchestrator would kill a node that a lab has paused, if it did not answer that it is alive.
    const pause = target.path === "/livez" ? undefined : api.host.awake();
    if (pause !== undefined) await pause;
    if (isForProbe) {
      const { obstacles, waitsFor } = api.readiness;
      const { failure } = api.host;
      answerProbe(target.path, { failure, obstacles, waitsFor }, guard.allows(request, "read"), response);
    } else if (request.method === "OPTIONS") sendOptions(api, target.path, response);
    else if (api.data && target.path.startsWith(dataPath)) await api.data(target, request, response);
    else await handleRoute(api, target, request, response);
  } catch (error) {
    sendError(response, error);
  }
}

/** Tidies the slashes of the path, except in a key at its end: below `dataPath`, and in routes that end with `{key}`. */
export function targetOf({ url = "" }: RequestHead, routes?: Routes): Target {
  const target = originForm(url);
  const queryAt = target.indexOf("?");
  const path = queryAt === -1 ? target : target.slice(0, queryAt);
  const query = queryAt === -1 ? "" : target.slice(queryAt + 1);
  if (path.startsWith(dataPath)) return { path, query };
  const [before = ""] = /^(?:\/+[^/]+){3}\//.exec(path) ?? [];
  const prefix = `${tidyPath(before)}/`;
  const key = path.slice(before.length);
  const hasKey = key !== "" && (prefix === dataPath || routes?.[`${prefix}{key}`] !== undefined);
  return { path: hasKey ? prefix + key : tidyPath(path), query };
}

/** A request that no route takes learns only which paths and methods exist, and needs the least right. */
export function rightOf({ data, routes, feeds }: Api, request: RequestHead, path: string): Right {
  if (data && path.startsWith(dataPath)) return rightForKey(request);
  if (Object.hasOwn(feeds, path)) return feeds[path]!.right;
  return methodsAt(routes, path)?.[methodOf(request)]?.[0] ?? "read";
}

/** HEAD is answered like GET: Node leaves the body out. */
const methodOf = ({ method }: RequestHead): string => (method === "HEAD" ? "GET" : method!);

/** Lists the methods of a path, without any header that would allow a page of another site to use them. */
function sendOptions(api: Api, path: string, response: ServerResponse): void {
  const methods = path === "*" ? ["GET", "PUT", "POST", "DELETE"] : methodNamesAt(api, path);
  response.writeHead(204, { Allow: allowing(methods) });
  response.end();
}

async function handleRoute(
  api: Api,
  { path, query }: Target,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const names = methodNamesAt(api, path);
  const method = methodOf(request);
  if (!names.includes(method)) throw notAllowed(`${path} takes ${names.join(", ")}.`, names);
  if (Object.hasOwn(api.feeds, path)) {
    throw new HttpError(
      "upgrade_required",
      `${path} is a WebSocket: open ws://HOST:PORT${path}, or wss:// with TLS.`,
      ["Upgrade", "websocket", "Connection", "Upgrade, close"],
    );
  }
  const [right, handler] = methodsAt(api.routes, path)![method]!;
  const run = () => handler(new URLSearchParams(query), request, response, path);
  // An operator must be able to act on an overloaded node.
  const answer = await (right === "operate" ? run() : inFlight.during(request, run));
  if (answer !== undefined) sendJson(response, 200, answer);
}

/** Throws HttpError "not_found". */
function methodNamesAt({ data, routes, feeds }: Api, path: string): readonly string[] {
  if (data && path.startsWith(dataPath)) return dataMethods;
  if (Object.hasOwn(feeds, path) || probePaths.includes(path)) return ["GET"];
  const methods = methodsAt(routes, path);
  if (methods !== undefined) return Object.keys(methods);
  const paths = [
    ...(data ? [`${dataPath}{key}`] : []),
    ...Object.keys(routes),
    ...probePaths,
    ...Object.keys(feeds),
  ];
  throw unknownRoute(path, `the paths are ${paths.join(", ")}`);
}

function methodsAt(routes: Routes, path: string): Routes[string] | undefined {
  if (Object.hasOwn(routes, path)) return routes[path];
  const matches = (route: string) =>
    route.includes("{") && path.startsWith(route.slice(0, route.indexOf("{")));
  return Object.entries(routes).find(([route]) => matches(route))?.[1];
}
