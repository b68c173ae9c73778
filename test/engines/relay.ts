/** Stands in for a published or forwarded port: connections to the sandbox's loopback go on to a container. */
import { connect, createServer, type Server } from "node:net";
import { pipeline } from "node:stream";

export const relay = (localPort: number, host: string, port: number): Server =>
  createServer((client) => pipeline(client, connect(port, host), client, () => client.destroy())).listen(
    localPort,
    "127.0.0.1",
  );
