/**
 * The browser host: serves the lab's window as a page on 127.0.0.1, and the lab's contract over a WebSocket.
 *
 * It only passes on frames and files, and knows no commands. `security.ts` decides who may connect. A client that does
 * not read its messages is disconnected when `unreadBytesMax` bytes wait for it, so that the lab's memory stays limited.
 * A window never gets there, because it has flow control.
 */
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import sirv from "sirv";
import { type WebSocket, WebSocketServer } from "ws";
import { decodeFrame, encodeFrame, eventsToJson, jsonEventsQuery } from "../../shared/contract/codec.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { manualFolder } from "../../shared/contract/manual.ts";
import { type LabService, serveConnection } from "../../shared/contract/server.ts";
import { frameBytesMax, labProtocol } from "../../shared/contract/web-socket.ts";
import { originForm, tidyPath } from "../http/addressed.ts";
import { answerHalfClosed } from "../http/half-closed.ts";
import { allowing } from "../http/methods.ts";
import { OfferingMessage, takeUpgrades } from "../http/upgrades.ts";
import { slot } from "./dev/slot.ts";
import { LaunchCodes, launchPath } from "./launch.ts";
import { addressShowing } from "./running.ts";
import { bearerToken, isToken, objection, offeredToken, securityHeaders } from "./security.ts";
import { serveSessionFile } from "./session-files.ts";

/** The second is for a container, whose loopback the user's browser cannot reach. Both include 127.0.0.1. */
export const listenAddresses = ["127.0.0.1", "0.0.0.0"] as const;
export type ListenAddress = (typeof listenAddresses)[number];
export const usualAddress: ListenAddress = "127.0.0.1";

export interface WebHostOptions {
  readonly lab: LabService;
  /** Loopback when absent. The checks of `security.ts` are the same on every address. */
  readonly listen?: ListenAddress | undefined;
  /** 0 uses any free port. */
  readonly port: number;
  /** Folder with the built window. The manual lies beside it. */
  readonly rendererDir: string;
  /** Random when absent. */
  readonly token?: string;
  readonly unreadBytesMax?: number;
}

export interface WebHost {
  /** The address to print: `http://127.0.0.1:PORT/#token=…`. A browser is started with its `launchAddress`. */
  readonly url: string;
  close(): Promise<void>;
}

const launchRefusal =
  'This address works only once, for a few minutes, and for the user who started the lab. Open the address that "lightcone lab" prints.';

export async function startWebHost(options: WebHostOptions): Promise<WebHost> {
  const { lab, rendererDir, unreadBytesMax = 64 * 1024 * 1024 } = options;
  if (!existsSync(join(rendererDir, "index.html"))) {
    throw new LabError("internal", `The window's files are not in ${rendererDir}. Run "npm run build".`);
  }
  const token = options.token ?? randomBytes(32).toString("base64url");
  const dev = await slot.startLightconeDevServer?.();
  const server = createServer({ IncomingMessage: OfferingMessage });
  answerHalfClosed(server);
  const port = await listen(server, options.port, options.listen ?? usualAddress).catch(
    async (error: unknown) => {
      await dev?.close();
      throw error;
    },
  );
  const headers = securityHeaders(port, dev?.nonce);
  // Files are looked up at each request: a build while the lab is running removes files, which must not end the lab.
  const files = sirv(rendererDir, { dev: true, setHeaders: cacheAssets });
  const manual = sirv(join(rendererDir, "..", manualFolder), { dev: true });
  const codes = new LaunchCodes(token);

  async function launch(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const ids = await codes.redeem(request);
    if (ids === null) return refuse(response, 403, launchRefusal);
    const location = addressShowing(
      `/#token=${token}`,
      ids.map((id) => ({ id })),
    );
    response.writeHead(303, { Location: location, "Cache-Control": "no-store", "Content-Length": 0 }).end();
  }

  server.on("request", (request: IncomingMessage, response: ServerResponse) => {
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    const refusal = objection(request, port);
    if (refusal !== null) return refuse(response, 403, refusal);
    const path = pathOf(request);
    const isSession = /^\/sessions(\/|$)/.test(path);
    if (isSession && !isToken(bearerToken(request), token))
      return refuse(response, 401, "The token is missing or wrong.");
    const methods = isSession ? ["GET", "POST"] : ["GET"];
    const method = request.method === "HEAD" ? "GET" : request.method!;
    if (!methods.includes(method)) {
      response.setHeader("Allow", allowing(methods));
      if (method === "OPTIONS") return void response.writeHead(204).end();
      return refuse(response, 405, `Only ${methods.join(" and ")} here.`);
    }
    if (isSession) return void serveSessionFile(lab, path, request, response);
    if (path === launchPath && request.method === "GET") return void launch(request, response);
    const isManual = path.startsWith(`/${manualFolder}/`);
    if (dev !== undefined && !isManual) return dev.serve(request, response);
    request.url = isManual ? path.slice(manualFolder.length + 1) : path;
    (isManual ? manual : files)(request, response, () => refuse(response, 404, "There is nothing here."));
  });

  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: frameBytesMax,
    handleProtocols: () => labProtocol,
  });
  takeUpgrades(server, {
    takes: (request, protocol) =>
      (protocol === "websocket" && pathOf(request) === "/lab") || dev?.takes(request, protocol) === true,
    accept: (request, stream, head) => {
      if (objection(request, port) !== null) return endUpgrade(stream, "403 Forbidden");
      if (dev?.takes(request, "websocket")) return dev.accept(request, stream, head);
      if (!isToken(offeredToken(request), token)) return endUpgrade(stream, "401 Unauthorized");
      const wantsJson = request.url?.endsWith(jsonEventsQuery) === true;
      sockets.handleUpgrade(request, stream, head, (socket) =>
        serveWindow(lab, socket, unreadBytesMax, wantsJson),
      );
    },
  });

  return {
    url: `http://127.0.0.1:${port}/#token=${token}`,
    async close() {
      const closed = new Promise<void>((resolve) => {
        for (const socket of sockets.clients) socket.terminate();
        server.close(() => resolve());
        server.closeAllConnections();
      });
      await Promise.all([closed, dev?.close()]);
    },
  };
}

/** An asset's name has a hash of its content. A browser that keeps the file also keeps its compiled code. */
function cacheAssets(response: ServerResponse, path: string): void {
  if (/^\/assets\/.*\.(js|css)$/.test(path))
    response.setHeader("Cache-Control", "max-age=31536000, immutable");
}

/** The path of a request, without its query. */
const pathOf = ({ url = "" }: IncomingMessage) => tidyPath(originForm(url).replace(/\?.*$/s, ""));

function serveWindow(lab: LabService, socket: WebSocket, unreadBytesMax: number, wantsJson: boolean): void {
  // After an error, the close event says everything that is needed.
  socket.on("error", () => socket.terminate());
  serveConnection(
    lab,
    {
      send(frame) {
        if (socket.readyState !== socket.OPEN) return;
        if (socket.bufferedAmount > unreadBytesMax) socket.terminate();
        else socket.send(encodeFrame(wantsJson ? eventsToJson(frame) : frame));
      },
      onFrame: (listener) =>
        void socket.on("message", (data: Buffer, isBinary) => listener(isBinary ? decodeFrame(data) : null)),
      onClose: (listener) => void socket.on("close", listener),
    },
    () => performance.now(),
  );
}

function listen(server: Server, port: number, address: ListenAddress): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once("error", (error: NodeJS.ErrnoException) => reject(listenError(error, port)));
    server.listen(port, address, () => resolve((server.address() as AddressInfo).port));
  });
}

function listenError(error: NodeJS.ErrnoException, port: number): LabError {
  if (error.code === "EADDRINUSE") {
    return new LabError(
      "port_in_use",
      `Port ${port} is in use by another program. Choose another with --port, or leave it out.`,
    );
  }
  return new LabError("refused", `The lab cannot listen on port ${port}: ${error.message}. Choose another.`);
}

function refuse(response: ServerResponse, status: number, sentence: string): void {
  const text = `${sentence}\n`;
  response.writeHead(status, {
    "Content-Type": "text/plain; charset=utf-8",
    "Content-Length": Buffer.byteLength(text),
    Connection: "close",
  });
  response.end(text);
}

function endUpgrade(stream: Duplex, status: string): void {
  stream.on("error", () => stream.destroy());
  stream.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}
