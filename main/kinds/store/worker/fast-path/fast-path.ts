/**
 * The fast path: answers plain requests for keys without Node's HTTP server.
 *
 * That server makes two streams and a dozen events for each request, which takes longer than the replication of a put.
 * So each connection begins here, and stays as long as its requests are plain and correct. At the first other request
 * it goes to Node's server for good. Both ways share the guard, the checks of a request and the text of its answer, so
 * a client cannot tell them apart.
 */
import type { Server } from "node:http";
import type { Socket } from "node:net";
import { decodeJson } from "../../../../worker/http/body.ts";
import { type DataRequest, parseDataRequest } from "../data-request.ts";
import { runData } from "../data-routes.ts";
import type { Guard } from "../../../../worker/access/guard.ts";
import { sendError } from "../../../../worker/http/http.ts";
import { rightForKey } from "../../../../worker/http/keys.ts";
import { targetOf } from "../../../../worker/http/router.ts";
import type { Service } from "../service.ts";
import { Connection, type ConnectionOwner } from "./connection.ts";

type Served = Pick<Service, "data" | "awake" | "drain">;

/** Takes the new connections of the server. The returned function closes those that are still on the fast path. */
export function addFastPath(server: Server, service: Served, guard: Guard): () => void {
  const listeners = server.listeners("connection") as ((socket: Socket) => void)[];
  const sockets = new Map<Socket, Connection>();
  service.drain.include(() => sockets.keys().filter((socket) => sockets.get(socket)!.isAnswering));
  /** A connection is announced again after each offer to upgrade that was ignored (main/http/upgrades.ts). */
  const handedOver = new WeakSet<Socket>();
  const serve = (socket: Socket) => listeners.forEach((listener) => listener.call(server, socket));
  const owner: ConnectionOwner = {
    idleMs: server.keepAliveTimeout,
    arrivalMs: server.requestTimeout,
    admits(socket, { method, url, headers }) {
      const request = { method, url, headers, socket };
      return guard.allows(request, rightForKey(request));
    },
    take(socket, { method, url, headers }, body, responder) {
      if (service.awake() !== undefined || service.drain.hasBegun) return false;
      const request = { method, url, headers, socket };
      if (!guard.allows(request, rightForKey(request))) return false;
      let asked: DataRequest;
      try {
        const json = method === "GET" ? undefined : decodeJson(body, "");
        asked = parseDataRequest(targetOf(request), request, json, service.data);
      } catch {
        return false; // Node's server meets the same error, and answers it.
      }
      try {
        runData(service.data, asked, socket, responder);
      } catch (error) {
        sendError(responder, error);
        // An answer that still comes must not be taken for that of the next request.
        socket.destroySoon();
      }
      return true;
    },
    handOver(socket) {
      sockets.delete(socket);
      handedOver.add(socket);
      serve(socket);
      socket.resume();
    },
    refuse: (socket, code) => server.emit("clientError", Object.assign(new Error(code), { code }), socket),
  };
  server.removeAllListeners("connection").on("connection", (socket: Socket) => {
    if (handedOver.has(socket)) return serve(socket);
    socket.once("close", () => sockets.delete(socket));
    sockets.set(socket, new Connection(socket, owner));
  });
  return () => {
    for (const socket of sockets.keys()) socket.destroy();
  };
}
