/** Sends requests to nodes in containers, as a client behind a service does: each on a new connection. */
import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";

export interface Credentials {
  readonly token: string;
  /** With it, requests use TLS, and expect the name of the service for clients. */
  readonly ca?: string | undefined;
}

export interface Answer {
  readonly status: number;
  readonly body: string;
}

export const serviceName = "lightcone-clients.lightcone.svc";
const timeoutMs = 10_000;

/** A PUT if there is a value, else a GET. Rejects when there is no answer. */
export async function ask(
  host: string,
  { token, ca }: Credentials,
  path: string,
  value?: string,
): Promise<Answer> {
  const sent = (ca === undefined ? http : https).request({
    host,
    port: 8081,
    path,
    method: value === undefined ? "GET" : "PUT",
    headers: { authorization: `Bearer ${token}`, host: `${serviceName}:8081` },
    ca,
    agent: false,
    signal: AbortSignal.timeout(timeoutMs),
  });
  sent.on("error", () => undefined).end(value === undefined ? undefined : JSON.stringify({ value }));
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  return { status: response.statusCode!, body: await text(response) };
}
