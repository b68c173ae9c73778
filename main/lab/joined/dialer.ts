/** One address at which the lab looks for a node, and when it may try again. */
import { LabError } from "../../../shared/contract/errors.ts";
import type { NodeClient } from "../../http/node-client.ts";
import { now } from "../../time.ts";
import { NodeConnection } from "./connection.ts";

const firstPauseMs = 100;
const pauseMsMax = 2_000;
/** After a wrong token or certificate. Somebody may mend it on the node, which logs each attempt. */
const refusedPauseMs = 10_000;

export class Dialer {
  readonly client: NodeClient;
  /** True when the user gave the address; otherwise a member advertises it. */
  readonly isGiven: boolean;
  /** The node that is expected there; null until one has answered. */
  node: string | null;
  /** Whether the last attempt has failed. */
  hasFailed = false;
  #pauseMs = firstPauseMs;
  #dueAt = 0;

  constructor(client: NodeClient, isGiven: boolean, node: string | null) {
    this.client = client;
    this.isGiven = isGiven;
    this.node = node;
  }

  get isDue(): boolean {
    return now() >= this.#dueAt;
  }

  /** `use` may throw LabError to reject the node. Resolves with the failure, or with null. */
  async dial(use: (connection: NodeConnection) => void): Promise<LabError | null> {
    // The pause also grows while connections break at once.
    if (now() - this.#dueAt > pauseMsMax) this.#pauseMs = firstPauseMs;
    this.#dueAt = Number.POSITIVE_INFINITY;
    const failure = await NodeConnection.open(this.client)
      .then(use)
      .then(
        () => null,
        (error: unknown) => (error instanceof LabError ? error : Promise.reject(error)),
      );
    this.hasFailed = failure !== null;
    this.#dueAt = now() + (failure?.code === "refused" ? refusedPauseMs : this.#pauseMs);
    this.#pauseMs = Math.min(pauseMsMax, 2 * this.#pauseMs);
    return failure;
  }
}
