/**
 * Answers requests while the node still loads its data: the node listens from the first moment, but replaying a long
 * log takes time.
 *
 * `/livez` is answered as always. `/readyz`, `/api/v1/health` and `/api/v1/storage` report the progress, with a status
 * that makes load balancers wait. All other requests wait for the node, as long as any request may, and are then
 * refused with one sentence. Subscriptions are refused at once, because their clients reconnect by themselves. A peer
 * that dials is cut off, as by a node that does not run yet, which it can handle.
 */
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { NodeId } from "../../../shared/ids.ts";
import { takeUpgrades } from "../../http/upgrades.ts";
import type { RecoveryProgress } from "../../storage/recovery/recovered.ts";
import { peerPath } from "../peers/handshake.ts";
import type { Guard } from "../access/guard.ts";
import { HttpError, refuseConnection, sendError, sendJson, statusOf } from "./http.ts";
import { dataPath, rightForKey } from "./keys.ts";
import { answerProbe, isProbe } from "./probes.ts";
import { targetOf } from "./router.ts";
import { takesUpgrade } from "./server.ts";

const progressPaths: ReadonlySet<string> = new Set(["/api/v1/health", "/api/v1/storage"]);

export class Replaying {
  readonly #server: Server;
  readonly #node: NodeId;
  readonly #guard: Guard;
  readonly #patienceMs: number;
  readonly #endUpgrades: () => void;
  /** Requests that wait, each with its time limit. */
  readonly #waiting = new Map<ServerResponse, { request: IncomingMessage; timer: NodeJS.Timeout }>();
  #progress: RecoveryProgress = { position: 0, rows: 0, transactions: 0 };
  readonly #answer = (request: IncomingMessage, response: ServerResponse) =>
    this.#answered(request, response);

  /** `patienceMs`: how long a request may wait. `feedPaths`: where the running node has WebSockets. */
  constructor(server: Server, node: NodeId, guard: Guard, patienceMs: number, feedPaths: readonly string[]) {
    this.#server = server;
    this.#node = node;
    this.#guard = guard;
    this.#patienceMs = patienceMs;
    server.on("request", this.#answer);
    this.#endUpgrades = takeUpgrades(server, {
      takes: takesUpgrade(feedPaths),
      accept: (request, socket) => this.#refused(request, socket),
    });
  }

  at(progress: RecoveryProgress): void {
    this.#progress = progress;
  }

  /** Hands over to the running node, which also answers the waiting requests. */
  end(): void {
    this.#server.off("request", this.#answer);
    this.#endUpgrades();
    for (const [response, { request, timer }] of this.#waiting) {
      clearTimeout(timer);
      this.#server.emit("request", request, response);
    }
    this.#waiting.clear();
  }

  get #done(): string {
    const { rows, transactions } = this.#progress;
    return `${rows} rows of a snapshot and ${transactions} transactions so far`;
  }

  get #error(): HttpError {
    const message = `${this.#node} is replaying its log (${this.#done}); try again soon.`;
    return new HttpError("replaying", message, ["Retry-After", "1"]);
  }

  #answered(request: IncomingMessage, response: ServerResponse): void {
    try {
      const { path } = targetOf(request);
      if (isProbe(request, path)) {
        const obstacles = [
          { reason: "This node is replaying its log.", detail: `It has read ${this.#done}.` },
        ];
        answerProbe(
          path,
          { failure: null, obstacles, waitsFor: [] },
          this.#guard.allows(request, "read"),
          response,
        );
        return;
      }
      // The other routes are not known yet: the running node checks the right of a request that has waited.
      this.#guard.check(request, path.startsWith(dataPath) ? rightForKey(request) : "read");
      const isRead = request.method === "GET" || request.method === "HEAD";
      if (!isRead || !progressPaths.has(path)) {
        this.#wait(request, response);
        return;
      }
      const body = { status: "replaying", node_id: this.#node, ...this.#progress };
      sendJson(response, statusOf.replaying, body, this.#error.headers);
    } catch (error) {
      sendError(response, error);
    }
  }

  #wait(request: IncomingMessage, response: ServerResponse): void {
    const timer = setTimeout(() => {
      this.#waiting.delete(response);
      request.resume();
      sendError(response, this.#error);
    }, this.#patienceMs);
    this.#waiting.set(response, { request, timer });
    response.once("close", () => {
      clearTimeout(timer);
      this.#waiting.delete(response);
    });
  }

  #refused(request: IncomingMessage, socket: Socket): void {
    socket.on("error", () => socket.destroy());
    if (request.url === peerPath) return void socket.destroy();
    try {
      this.#guard.check(request, "read");
      refuseConnection(socket, this.#error);
    } catch (error) {
      refuseConnection(socket, error);
    }
  }
}
