/**
 * The decommission: a leave after which the process stays alive and out of the cluster.
 *
 * An orchestrator restarts a process that ends, and a node that starts joins again. So the wish is noted in the data
 * directory before anything moves. A start that finds it `begun` goes on with the leave. A start that finds it `done`
 * waits, not ready, until it is ended or an operator lets it rejoin. A directory cannot tell a restarted container
 * from a later scale-up, and staying out is the answer that can do no harm.
 */
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { NodeId } from "../../shared/ids.ts";
import { listed } from "../../shared/text/listed.ts";
import { takeUpgrades } from "../http/upgrades.ts";
import type { NodeStore } from "../storage/node-store.ts";
import type { Notice } from "../terminal/notices.ts";
import type { Guard } from "./access/guard.ts";
import { HttpError } from "./http/http.ts";
import { type Api, handle, type Route } from "./http/router.ts";
import { takesUpgrade } from "./http/server.ts";
import { metricsRoute, readyMetric } from "./process-metrics.ts";

export const decommissionPath = "/api/v1/decommission";

/** The answer of `decommissionPath`. */
export interface DecommissionView {
  readonly node_id: NodeId;
  readonly status: "member" | "decommissioning" | "decommissioned";
  /** While keys move. */
  readonly progress?: {
    readonly keys: number;
    readonly keys_to_send: number;
    readonly waiting_for: readonly string[];
  };
  /** The modules whose node-local tables have rows, and so keep the node from being removed. */
  readonly local_tables?: readonly string[];
  /** Why the last decommission has failed. */
  readonly failure?: string;
}

interface Outsider {
  readonly node: NodeId;
  readonly store: NodeStore;
  readonly server: Server;
  readonly guard: Guard;
  readonly notice: Notice;
  /** The modules that have node-local rows. Releases up to 0.10.7 decommissioned such a node. */
  readonly localModules: readonly string[];
}

/** Answers for a decommissioned node from now on. Resolves when it may rejoin, with the server handed back. */
export async function stayOut({ node, store, server, guard, notice, localModules }: Outsider): Promise<void> {
  const isNeeded = localModules.length > 0;
  const advice = isNeeded
    ? `Keep its data: it has the only copy of its node-local tables of ${listed(localModules)}. Let it join again with "lightcone cluster rejoin", and send it POST /api/v1/raft/take-over.`
    : `Remove it and delete its data, or let it join again with "lightcone cluster rejoin".`;
  const { promise: rejoined, resolve } = Promise.withResolvers<void>();
  const view = (status: DecommissionView["status"]): DecommissionView => ({
    node_id: node,
    status,
    ...(isNeeded && { local_tables: localModules }),
  });
  const rejoin = () => {
    store.decommission = null;
    resolve();
    return view("member");
  };
  const confirm = () => {
    if (isNeeded) throw new HttpError("refused", `${node} is out of the cluster. ${advice}`);
    return view("decommissioned");
  };
  const refusal: Route = [
    "read",
    () => {
      throw new HttpError("unavailable", `${node} is decommissioned. ${advice}`, [], "decommissioned");
    },
  ];
  const api: Api = {
    host: { awake: () => undefined, failure: null },
    readiness: { obstacles: [{ reason: "This node is decommissioned.", detail: advice }], waitsFor: [] },
    feeds: {},
    routes: {
      [decommissionPath]: {
        GET: ["read", () => view("decommissioned")],
        POST: ["operate", confirm],
        DELETE: ["operate", rejoin],
      },
      ...metricsRoute(() => [readyMetric(false)]),
      "/{path}": { GET: refusal, PUT: refusal, POST: refusal, DELETE: refusal },
    },
  };
  const answer = (request: IncomingMessage, response: ServerResponse) =>
    void handle(api, guard, request, response);
  server.on("request", answer);
  // Peers are cut off, as by a node that does not run.
  const endUpgrades = takeUpgrades(server, {
    takes: takesUpgrade([]),
    accept: (_, socket) => socket.destroy(),
  });
  notice(`${node} is decommissioned, and stays out of the cluster. ${advice}`, { event: "decommissioned" });
  await rejoined;
  server.off("request", answer);
  endUpgrades();
}
