/** A client for Kubernetes' API server. */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { json } from "node:stream/consumers";

/** The object does not exist, exists already, or has changed: the usual races with the controllers. */
class RaceError extends Error {}

export class Api {
  readonly #url: string;
  readonly #token: string;
  readonly #agent: Agent;

  constructor(url: string, ca: Buffer, token: string) {
    this.#url = url;
    this.#token = token;
    this.#agent = new Agent({ ca, keepAlive: true });
  }

  async call<Result>(method: string, path: string, body?: object): Promise<Result> {
    const text = body === undefined ? "" : JSON.stringify(body);
    const headers = {
      authorization: `Bearer ${this.#token}`,
      "content-type": method === "PATCH" ? "application/strategic-merge-patch+json" : "application/json",
      "content-length": Buffer.byteLength(text),
    };
    const sent = request(`${this.#url}/${path}`, { method, headers, agent: this.#agent }).end(text);
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    const answer = await json(response);
    if (response.statusCode! < 300) return answer as Result;
    const Failure = [404, 409].includes(response.statusCode!) ? RaceError : Error;
    throw new Failure(`${method} ${path}: ${(answer as Error).message}`);
  }

  async list<Item>(path: string): Promise<Item[]> {
    return (await this.call<{ items: Item[] }>("GET", path)).items;
  }
}

export function ignoreRace(error: unknown): void {
  if (!(error instanceof RaceError)) throw error;
}
