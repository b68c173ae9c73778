/**
 * The keys of the lab's load whose puts need a context, because their conflict strategy merges values. The load learns
 * them from the nodes' refusals, so that this works for a joined cluster too. It then sends an empty context, which adds
 * its value and discards no other.
 */
import { NodeRefusal } from "./answers.ts";
import type { DataRequest } from "./types.ts";

export class MergedKeys {
  readonly #keys = new Set<string>();

  /** Sends the request with `send`. A put that is refused for lack of a context is sent once more. */
  async send<Answer>(request: DataRequest, send: (request: DataRequest) => Promise<Answer>): Promise<Answer> {
    const blind: DataRequest = { ...request, context: {} };
    if (request.op === "put" && this.#keys.has(request.key)) return send(blind);
    try {
      return await send(request);
    } catch (error) {
      if (!(error instanceof NodeRefusal) || error.nodeCode !== "context_required") throw error;
      this.#keys.add(request.key);
      return send(blind);
    }
  }
}
