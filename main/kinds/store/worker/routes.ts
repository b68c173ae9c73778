/** The store's routes, other than the data path. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { isNodeId, type NodeId } from "../../../../shared/ids.ts";
import type { CallOutcome } from "../../../../shared/kinds/store/tables/runtime.ts";
import { parseAddress } from "../../../worker/peers/address.ts";
import { handleAct } from "./act-route.ts";
import { admitted } from "../../../worker/http/admission.ts";
import { readJson } from "../../../worker/http/body.ts";
import type { StoreHost } from "./ask-strong.ts";
import { callError } from "./call-errors.ts";
import { cleanupRoutes } from "./cleanup-routes.ts";
import { tokenOf } from "./data-request.ts";
import { decommissionRoutes } from "./decommission-routes.ts";
import { hints, keyPath, keyState } from "./key-views.ts";
import { compareNow, merkleTree } from "./merkle-routes.ts";
import { raftRoutes } from "./raft-routes.ts";
import { snapshotRoutes } from "./snapshots/routes.ts";
import {
  answerQuery,
  answerStrongQuery,
  meansReplicated,
  namesIn,
  queryPath,
  tableRows,
  tablesPath,
  untilReplicatedAreCurrent,
} from "./table-routes.ts";
import {
  gossipMembers,
  gossipRumours,
  gossipStatus,
  keys,
  ring,
  status,
  topology,
  vectorClock,
  viewPage,
} from "./views.ts";
import { HttpError, sendError, sendJson } from "../../../worker/http/http.ts";
import { keyIn } from "../../../worker/http/keys.ts";
import type { HandlerWith, Routes } from "../../../worker/http/router.ts";
import type { Service } from "./service.ts";

const callPath = "/api/v1/call/";
const argumentsBytesMax = 1024 * 1024;

const rowsShownMax = 1_000;
const eventsShownMax = 1_000;
const keysShownMax = 10_000;
const smallBodyBytesMax = 16 * 1024;

const table: Routes<HandlerWith<Service>> = {
  [`${keyPath}{key}`]: {
    GET: [
      "read",
      ({ subject }, _query, _request, _response, path) => keyState(subject, keyIn(path, keyPath)),
    ],
  },
  [`${callPath}{module}/{reducer}`]: {
    POST: [
      "write",
      (service, query, request, response, path) =>
        handleCall(service.host, path, isReplicated(path, service, query), request, response),
    ],
  },
  [`${tablesPath}{module}/{table}`]: {
    GET: [
      "read",
      async (service, query, _request, _response, path) => {
        const limit = readLimit(query.get("limit"), rowsShownMax);
        const page = { from: query.get("from"), to: query.get("to"), limit };
        const isStrong = isReplicated(path, service, query);
        if (isStrong)
          await untilReplicatedAreCurrent(
            service.tables,
            service.host,
            service.subject.options.requestTimeout,
          );
        return tableRows(service.tables, path, page, isStrong);
      },
    ],
  },
  [`${queryPath}{module}/{query}`]: {
    POST: [
      "read",
      async (service, query, request, _response, path) => {
        const args = await readArguments(request);
        await admitted(service.host.queue, request.socket);
        if (!isReplicated(path, service, query)) return answerQuery(service.tables, path, args);
        return answerStrongQuery(service.tables, service.host, path, args);
      },
    ],
  },
  "/api/v1/vector-clock": {
    GET: [
      "read",
      ({ subject }, query) => vectorClock(subject, readLimit(query.get("limit"), eventsShownMax)),
    ],
  },
  "/api/v1/keys": {
    GET: [
      "read",
      ({ subject }, query) => keys(subject, query.get("after"), readLimit(query.get("limit"), keysShownMax)),
    ],
  },
  "/api/v1/view": {
    GET: [
      "read",
      ({ subject }, query) =>
        viewPage(subject, query.get("after"), readLimit(query.get("limit"), keysShownMax)),
    ],
  },
  "/api/v1/hints": { GET: ["read", ({ subject }) => hints(subject)] },
  "/api/v1/ring": { GET: ["read", ({ subject }, query) => ring(subject, query.get("key"))] },
  "/api/v1/status": { GET: ["read", ({ subject, dataLimit }) => status(subject, dataLimit)] },
  "/api/v1/act": {
    POST: ["write", ({ host }, _query, request, response) => handleAct(host, request, response)],
  },
  "/api/v1/merkle-tree": {
    GET: ["read", ({ subject }, query) => merkleTree(subject, query.get("range"), query.get("prefix"))],
  },
  "/api/v1/anti-entropy": {
    POST: ["operate", ({ subject, host }, query) => compareNow(subject, host, query.get("peer"))],
  },
  "/api/v1/topology": { GET: ["read", ({ subject }) => topology(subject)] },
  ...cleanupRoutes,
  ...decommissionRoutes,
  ...raftRoutes,
  ...snapshotRoutes,
  "/gossip/status": { GET: ["read", ({ subject }) => gossipStatus(subject)] },
  "/gossip/members": { GET: ["read", ({ subject, refusals }) => gossipMembers(subject, refusals)] },
  "/gossip/rumors": { GET: ["read", ({ subject }) => gossipRumours(subject)] },
  "/gossip/join": { POST: ["operate", join] },
  "/gossip/leave": { POST: ["operate", leave] },
};

/** The routes, each with the service as its first argument. */
export function storeRoutes(service: Service): Routes {
  const bound = (methods: Routes<HandlerWith<Service>>[string]) =>
    Object.fromEntries(
      Object.entries(methods).map(([method, [right, each]]) => [
        method,
        [right, each.bind(null, service)] as const,
      ]),
    );
  return Object.fromEntries(Object.entries(table).map(([path, methods]) => [path, bound(methods)]));
}

const isReplicated = (path: string, { tables, subject }: Service, query: URLSearchParams): boolean =>
  meansReplicated(tables, path, query, subject.replica.areTablesReplicated);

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
  service.host.input({ kind: "evict", node: gone });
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
  service.seeds.add(address);
  service.host.command({ kind: "join", addresses: [address] });
  return { status: "joining", ...(node_id === undefined ? {} : { node_id }), address };
}

const badJoin = () => new HttpError("bad_input", joinExample);

function readLimit(text: string | null, max: number): number {
  if (text === null) return 100;
  if (/^[1-9]\d{0,4}$/.test(text)) return Math.min(Number(text), max);
  throw new HttpError("bad_input", `limit must be a whole number from 1 to ${max}, not "${text}".`);
}

/**
 * `POST /api/v1/call/{module}/{reducer}`: the body holds the arguments, and the answer is sent when the change is
 * durable.
 *
 * Throws HttpError when something is wrong with the request.
 */
async function handleCall(
  host: StoreHost,
  path: string,
  isReplicated: boolean,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [module = "", reducer = ""] = namesIn(path, callPath);
  const args = await readArguments(request);
  const token = tokenOf(request);
  await admitted(host.queue, request.socket);
  await new Promise<void>((resolve) => {
    host.call<CallOutcome>({ kind: "call", module, reducer, args, isReplicated, token }, (outcome, id) => {
      resolve();
      if (!outcome.ok) return sendError(response, callError(outcome.error));
      const { result, changed, index, repeated } = outcome;
      sendJson(response, 200, { module, reducer, result, changed, index, repeated, request_id: id });
    });
  });
}

/** An empty body means no arguments. Throws HttpError. */
async function readArguments(request: IncomingMessage): Promise<unknown> {
  const expected = `The body must be the arguments as JSON, like {"account": "anna"}.`;
  const args = await readJson(request, argumentsBytesMax, expected);
  return args === undefined ? {} : args;
}
