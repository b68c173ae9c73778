/** A client that sends bytes when it likes, and never closes its side by itself. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { type ConnectionOptions, connect as connectTls } from "node:tls";
import { eventually } from "../cluster.ts";

export const http = (method: string, path: string, body = "", headers = ""): string =>
  `${method} ${path} HTTP/1.1\r\nHost: localhost\r\n${headers}Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;

export const health = http("GET", "/api/v1/health");

export class Wire {
  readonly socket: Socket;
  text = "";

  constructor(port: number, tls?: ConnectionOptions) {
    const target = { port, host: "127.0.0.1", allowHalfOpen: true, noDelay: true };
    this.socket = (tls === undefined ? connect(target) : connectTls({ ...target, ...tls })).unref();
    this.socket.on("data", (chunk: Buffer) => (this.text += chunk.toString("latin1")));
    // A reset shows in the answers that are missing.
    this.socket.on("error", () => this.socket.destroy());
  }

  send(text: string): this {
    this.socket.write(text);
    return this;
  }

  get answers(): string[] {
    return this.text.split(/(?=HTTP\/1\.1 \d{3} )/).filter((answer) => answer !== "");
  }

  get statuses(): number[] {
    return this.answers.map((answer) => Number(answer.slice(9, 12)));
  }

  async answered(count: number): Promise<this> {
    await eventually(`${count} answers`, () => this.answers.length >= count);
    return this;
  }

  /** Waits until the node has ended its side. */
  async ended(): Promise<this> {
    if (!this.socket.readableEnded) await once(this.socket, "end");
    return this;
  }
}
