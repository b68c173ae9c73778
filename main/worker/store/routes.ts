/** The routes of the HTTP API. The data path is checked first; everything else is in a table. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { isNodeId, type NodeId } from "../../../shared/ids.ts";
import { originForm, tidyPath } from "../../http/addressed.ts";
import { allowing } from "../../http/methods.ts";
import { parseAddress } from "../peers/address.ts";
import { handleAct, type RunAct } from "./act-route.ts";
import { readJson } from "../http/body.ts";
import { callPath, handleCall, readArguments, type RunCall } from "./call-route.ts";
import { dataMethods, dataPath, keyIn } from "./data-request.ts";
import { type DataService, handleData } from "./data-routes.ts";
import { hints, keyPath, keyState } from "./key-views.ts";
import {
  type Guard,
  HttpError,
  notAllowed,
  type RequestHead,
  send,
  sendError,
  sendJson,
  type Target,
} from "../http/http.ts";
import { uploads } from "../limits/uploads.ts";
import { compareNow, merkleTree } from "./merkle-routes.ts";
import { answerProbe, isProbe, passes, probePaths } from "../http/probes.ts";
import { raftRoutes, type RunStrong } from "./raft-routes.ts";
import { snapshotRoutes } from "./snapshots/routes.ts";
import type { ClusterSnapshots } from "./snapshots/service.ts";
import { health, type StorageService, takeSnapshot } from "./storage-routes.ts";
import { subscribePath } from "./subscription-query.ts";
import {
  answerQuery,
  answerStrongQuery,
  meansReplicated,
  queryPath,
  type TableService,
  tableRows,
  tablesPath,
} from "./table-routes.ts";
import {
  type Subject,
  gossipMembers,
  gossipRumours,
  gossipStatus,
  keys,
  ring,
  status,
  topology,
  vectorClock,
} from "./views.ts";

export interface Service {
  readonly subject: Subject;
  readonly data: DataService;
  readonly act: RunAct;
  readonly call: RunCall;
  readonly strong: RunStrong;
  readonly tables: TableService;
  readonly storage: StorageService;
  readonly snapshots: ClusterSnapshots;
  join(address: string): void;
  leave(): void;
  /** Removes another member that will not return. */
  evict(node: NodeId): void;
  /**
   * Starts a comparison with this peer, or with the next one in turn. Returns the name of the comparison in the trace.
   */
  readonly compare: (peer: NodeId | null) => string;
  metrics(): string;
  /** Resolves at once unless the node is paused. */
  awake(): Promise<void> | undefined;
}

type Handler = (
  service: Service,
  query: URLSearchParams,
  request: IncomingMessage,
  response: ServerResponse,
) => unknown;

const rowsShownMax = 1_000;
const eventsShownMax = 1_000;
const keysShownMax = 10_000;
const smallBodyBytesMax = 16 * 1024;

/** A handler's result is sent as JSON. It returns undefined when it has answered by itself. */
const table: Readonly<Record<string, Readonly<Record<string, Handler>>>> = {
  "/api/v1/vector-clock": {
    GET: ({ subject }, query) => vectorClock(subject, readLimit(query.get("limit"), eventsShownMax)),
  },
  "/api/v1/keys": {
    GET: ({ subject }, query) =>
      keys(subject, query.get("after"), readLimit(query.get("limit"), keysShownMax)),
  },
  "/api/v1/hints": { GET: ({ subject }) => hints(subject) },
  "/api/v1/ring": { GET: ({ subject }, query) => ring(subject, query.get("key")) },
  "/api/v1/status": { GET: ({ subject }) => status(subject) },
  "/api/v1/act": { POST: ({ act }, _query, request, response) => handleAct(request, response, act) },
  "/api/v1/merkle-tree": {
    GET: ({ subject }, query) => merkleTree(subject, query.get("range"), query.get("prefix")),
  },
  "/api/v1/anti-entropy": {
    POST: ({ subject, compare }, query) => compareNow(subject, compare, query.get("peer")),
  },
  "/api/v1/storage": { GET: ({ storage }) => storage.view() },
  "/api/v1/snapshot": { POST: ({ subject, storage }) => takeSnapshot(subject.node, storage) },
  "/api/v1/health": { GET: ({ subject, storage }) => health(subject.node, storage) },
  "/api/v1/topology": { GET: ({ subject }) => topology(subject) },
  ...raftRoutes,
  ...snapshotRoutes,
  "/gossip/status": { GET: ({ subject }) => gossipStatus(subject) },
  "/gossip/members": { GET: ({ subject }) => gossipMembers(subject) },
  "/gossip/rumors": { GET: ({ subject }) => gossipRumours(subject) },
  "/gossip/join": { POST: join },
  "/gossip/leave": {
    POST: leave,
  },
  "/metrics": {
    GET: (service, _query, _request, response) =>
      send(response, 200, "text/plain; version=0.0.4; charset=utf-8", service.metrics()),
  },
};

type PathHandler = (
  path: string,
  service: Service,
  query: URLSearchParams,
  request: IncomingMessage,
  response: ServerResponse,
) => unknown;

const isReplicated = (path: string, { tables, subject }: Service, query: URLSearchParams): boolean =>
  meansReplicated(tables, path, query, subject.replica.areTablesReplicated);

/** Paths that are only known by their beginning. */
const prefixes: readonly (readonly [string, Readonly<Record<string, PathHandler>>])[] = [
  [keyPath, { GET: (path, { subject }) => keyState(subject, keyIn(path, keyPath)) }],
  [
    callPath,
    {
      POST: (path, service, query, request, response) =>
        handleCall(service.call, path, isReplicated(path, service, query), request, response),
    },
  ],
  [
    tablesPath,
    {
      GET: (path, service, query) => {
        const limit = readLimit(query.get("limit"), rowsShownMax);
        const page = { from: query.get("from"), to: query.get("to"), limit };
        return tableRows(service.tables, path, page, isReplicated(path, service, query));
      },
    },
  ],
  [
    queryPath,
    {
      POST: async (path, service, query, request) => {
        const args = await readArguments(request);
        if (!isReplicated(path, service, query)) return answerQuery(service.tables, path, args);
        return answerStrongQuery(service.tables, service.strong, path, args);
      },
    },
  ],
];

/** Paths at which a WebSocket can be opened. */
export const feedPaths: readonly string[] = ["/ws", subscribePath];

/** Answers every request; errors become answers too. */
export async function handle(
  service: Service,
  guard: Guard,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  try {
    const target = targetOf(request);
    const isForProbe = isProbe(request, target.path);
    if (!isForProbe) {
      guard.check(request);
      uploads.open(request, response);
    }
    const pause = service.awake();
    if (pause !== undefined) await pause;
    if (isForProbe) {
      const { obstacles, waitsFor } = service.subject.replica;
      const { failure } = service.storage;
      answerProbe(target.path, { failure, obstacles, waitsFor }, passes(guard, request), response);
    } else if (request.method === "OPTIONS") sendOptions(target.path, response);
    else if (target.path.startsWith(dataPath)) await handleData(service.data, target, request, response);
    else await handleTable(service, target, request, response);
  } catch (error) {
    sendError(response, error);
  }
}

/** Paths that end with a key, which may contain slashes. */
const keyPaths: readonly string[] = [dataPath, keyPath];

export function targetOf({ url = "" }: RequestHead): Target {
  const target = originForm(url);
  const queryAt = target.indexOf("?");
  const path = queryAt === -1 ? target : target.slice(0, queryAt);
  const query = queryAt === -1 ? "" : target.slice(queryAt + 1);
  if (path.startsWith(dataPath)) return { path, query };
  const [before = ""] = /^(?:\/+[^/]+){3}\//.exec(path) ?? [];
  const keyPath = keyPaths.find((known) => known === `${tidyPath(before)}/`);
  const key = path.slice(before.length);
  return { path: keyPath === undefined || key === "" ? tidyPath(path) : keyPath + key, query };
}

/** Lists the methods of a path, without any header that would allow a page of another site to use them. */
function sendOptions(path: string, response: ServerResponse): void {
  const methods = path === "*" ? ["GET", "PUT", "POST", "DELETE"] : methodNamesAt(path);
  response.writeHead(204, { Allow: allowing(methods) });
  response.end();
}

async function handleTable(
  service: Service,
  { path, query }: Target,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const names = methodNamesAt(path);
  // HEAD is answered like GET: Node leaves the body out.
  const method = request.method === "HEAD" ? "GET" : request.method!;
  if (!names.includes(method)) throw notAllowed(`${path} takes ${names.join(", ")}.`, names);
  if (feedPaths.includes(path)) {
    throw new HttpError("upgrade_required", `${path} is a WebSocket: open ws://HOST:PORT${path}.`, [
      "Upgrade",
      "websocket",
      "Connection",
      "Upgrade, close",
    ]);
  }
  const handler = methodsAt(path)![method]!;
  const answer = await handler(service, new URLSearchParams(query), request, response);
  if (answer !== undefined) sendJson(response, 200, answer);
}

/** Throws HttpError "not_found". */
function methodNamesAt(path: string): readonly string[] {
  if (path.startsWith(dataPath)) return dataMethods;
  if (feedPaths.includes(path) || probePaths.includes(path)) return ["GET"];
  const methods = methodsAt(path);
  if (methods !== undefined) return Object.keys(methods);
  throw new HttpError("not_found", `There is nothing at ${path}; the paths are ${pathList()}.`);
}

function methodsAt(path: string): Readonly<Record<string, Handler>> | undefined {
  if (Object.hasOwn(table, path)) return table[path];
  const found = prefixes.find(([prefix]) => path.startsWith(prefix))?.[1];
  if (found === undefined) return undefined;
  const bound = Object.entries(found).map(([method, handler]): [string, Handler] => [
    method,
    (...args) => handler(path, ...args),
  ]);
  return Object.fromEntries(bound);
}

const pathList = () =>
  [
    `${dataPath}{key}`,
    `${keyPath}{key}`,
    `${callPath}{module}/{reducer}`,
    `${tablesPath}{module}/{table}`,
    `${queryPath}{module}/{query}`,
    ...Object.keys(table),
    ...probePaths,
    ...feedPaths,
  ].join(", ");

const leaveExample = `The body must be like {"node_id": "node-3"}, or empty.`;

/** Without a body, this node leaves. With the id of another node, that node is removed because it will not return. */
async function leave(service: Service, _query: URLSearchParams, request: IncomingMessage) {
  const { node } = service.subject;
  const body = await readJson(request, smallBodyBytesMax, leaveExample);
  const gone = body === undefined ? node : nodeIdIn(body);
  if (gone === node) {
    service.leave();
    return { status: "leaving", node_id: node };
  }
  if (!service.subject.replica.members().some((member) => member.node === gone)) {
    throw new HttpError("not_found", `${node} knows no member ${gone}; GET /gossip/members lists them.`);
  }
  service.evict(gone);
  return { status: "left", node_id: gone };
}

function nodeIdIn(body: unknown): NodeId {
  const { node_id } = (body ?? {}) as { node_id?: unknown };
  if (typeof node_id === "string" && isNodeId(node_id)) return node_id;
  throw new HttpError("bad_input", leaveExample);
}

const joinExample = `The body must be like {"address": "localhost:8083"}: where a node of the cluster is reached.`;

async function join(service: Service, _query: URLSearchParams, request: IncomingMessage) {
  const body = await readJson(request, smallBodyBytesMax, joinExample);
  const { node_id, address } = (body ?? {}) as { node_id?: unknown; address?: unknown };
  if (typeof address !== "string" || parseAddress(address) === null) throw badJoin();
  if (node_id !== undefined && (typeof node_id !== "string" || !isNodeId(node_id))) throw badJoin();
  if (!service.subject.options.gossip) {
    throw new HttpError(
      "unavailable",
      "This node runs without gossip; start it with --gossip=true to join others.",
    );
  }
  service.join(address);
  return { status: "joining", ...(node_id === undefined ? {} : { node_id }), address };
}

const badJoin = () => new HttpError("bad_input", joinExample);

function readLimit(text: string | null, max: number): number {
  if (text === null) return 100;
  if (/^[1-9]\d{0,4}$/.test(text)) return Math.min(Number(text), max);
  throw new HttpError("bad_input", `limit must be a whole number from 1 to ${max}, not "${text}".`);
}
