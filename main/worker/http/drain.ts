/**
 * Draining: the time in which a node still serves its clients, but sends them elsewhere.
 *
 * `/readyz` answers 503, so that load balancers take the node out. Each answer closes its connection, because a client
 * with an open one would not ask the load balancer again.
 */
import type { Server } from "node:http";
import type { Socket } from "node:net";
import { answeringSockets } from "./pipeline.ts";
import type { Api } from "./router.ts";

export class Drain {
  readonly #server: Server;
  readonly #sources: (() => Iterable<Socket>)[] = [answeringSockets];
  #reason: string | null = null;

  constructor(server: Server) {
    this.#server = server;
  }

  get hasBegun(): boolean {
    return this.#reason !== null;
  }

  /** The connections with a request in flight. */
  get busy(): Set<Socket> {
    return new Set(this.#sources.flatMap((source) => [...source()]));
  }

  /** `reason` is the sentence of `/readyz`. */
  begin(reason: string): void {
    if (!this.hasBegun)
      this.#server.prependListener("request", (_, response) => (response.shouldKeepAlive = false));
    this.#reason = reason;
  }

  /** For requests that bypass Node's server: `source` lists their connections. */
  include(source: () => Iterable<Socket>): void {
    this.#sources.push(source);
  }

  /** The readiness of the core, until the draining begins. */
  over(core: Api["readiness"]): Api["readiness"] {
    const own = () => (this.#reason === null ? null : [{ reason: this.#reason, detail: "" }]);
    return {
      get obstacles() {
        return own() ?? core.obstacles;
      },
      get waitsFor() {
        return core.waitsFor;
      },
    };
  }
}
