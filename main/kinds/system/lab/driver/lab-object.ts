/** The object `lab` of one call of a driver. Wrong arguments throw a TypeError, so that they count as mistakes. */
import { once, setMaxListeners } from "node:events";
import { Agent, type IncomingMessage, request as httpRequest } from "node:http";
import { connect } from "node:net";
import { listed } from "../../../../../shared/text/listed.ts";
import type { HttpReply, HttpRequest, DriverLab } from "./api.ts";
import type { LabLine } from "./lab-line.ts";
import type { Call, Start } from "./messages.ts";

export class Refusal extends Error {}

export const resultBytesMax = 16 * 2 ** 20;
const host = "127.0.0.1";
/** Many servers close an idle connection after a few seconds. A request that meets that close has an unknown outcome. */
const agent = new Agent({ keepAlive: true, timeout: 1_500 });

/** `onDial` gets each node that the driver turns to. */
export function labOf(
  start: Start,
  call: Call,
  line: LabLine,
  signal: AbortSignal,
  onDial: (node: string) => void,
): DriverLab {
  const { nodes, ports, settings, folders } = start;
  setMaxListeners(0, signal);
  const address: DriverLab["address"] = async (node, port) => {
    const { listen } = numbersOf(start, node, port);
    // No fault may come between a node and the lab's own questions about it.
    const isProbe = node === call.node && (call.name === "role" || call.name === "ready");
    const number = isProbe ? listen : await line.portFrom(call.node, node, port);
    signal.throwIfAborted();
    onDial(node);
    return { host, port: number };
  };
  return {
    node: call.node,
    nodes,
    settings,
    password: start.login?.password ?? "",
    client: call.client,
    dir: folders[call.node]!,
    signal,
    address,
    async dial(node, port) {
      const socket = connect({ ...(await address(node, port)), noDelay: true });
      signal.addEventListener("abort", () => socket.destroy(signal.reason as Error));
      // Faults reset connections all the time. The driver sees that when it reads or writes.
      await once(
        socket.on("error", () => undefined),
        "connect",
      );
      return socket;
    },
    async http(node, port, request = {}) {
      if (typeof request !== "object")
        throw new TypeError('lab.http takes a request such as { path: "/status" }');
      return exchange((await address(node, port)).port, request, signal);
    },
    nodeAt(portNumber) {
      for (const node of Object.keys(ports))
        for (const [port, { listen, advertise }] of Object.entries(ports[node]!))
          if ([listen, advertise].includes(Number(portNumber))) return { node, port };
      return null;
    },
    advertised: (node, port) => numbersOf(start, node, port).advertise,
    async run(command) {
      if (!Array.isArray(command) || command.length === 0)
        throw new TypeError('lab.run takes a list, such as ["my-client", "status"]');
      return line.run(call.node, command.map(String), signal);
    },
    refused: (message = "The server has refused.") => new Refusal(message),
  };
}

function numbersOf({ ports }: Start, node: string, port: string) {
  // The table also has the nodes of included systems.
  const nodes = Object.keys(ports);
  if (!nodes.includes(node))
    throw new TypeError(`there is no node "${node}": the nodes are ${listed(nodes)}`);
  const own = ports[node]!;
  if (Object.hasOwn(own, port)) return own[port]!;
  throw new TypeError(`there is no port "${port}": the system file has ${listed(Object.keys(own))}`);
}

async function exchange(port: number, request: HttpRequest, signal: AbortSignal): Promise<HttpReply> {
  const { body, path = "/", method = body === undefined ? "GET" : "POST" } = request;
  const isPlain = body === undefined || typeof body === "string" || body instanceof Uint8Array;
  const payload = isPlain ? body : JSON.stringify(body);
  const headers = {
    ...(!isPlain && { "content-type": "application/json" }),
    ...(payload !== undefined && { "content-length": Buffer.byteLength(payload) }),
    ...request.headers,
  };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    httpRequest({ host, port, method, path, headers, agent, signal }, resolve)
      .on("error", reject)
      .end(payload);
  });
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    if ((bytes += chunk.length) > resultBytesMax)
      throw new Error(`The reply to ${path} is larger than 16 MB.`);
    chunks.push(chunk);
  }
  const text = Buffer.concat(chunks).toString();
  return { status: response.statusCode!, headers: response.headers, text, json: jsonIn(text) };
}

function jsonIn(text: string): unknown {
  try {
    return text === "" ? undefined : JSON.parse(text);
  } catch {
    return undefined;
  }
}
