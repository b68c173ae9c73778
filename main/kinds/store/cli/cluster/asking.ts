/** What the actions of `lightcone cluster` share: asking a node, and waiting with a line of progress. */
import { setTimeout as sleep } from "node:timers/promises";
import { parseJson } from "../../../../../shared/text/json.ts";
import { CallError, type NodeClient } from "../../../../http/node-client.ts";
import { StatusLine } from "../../../../terminal/print.ts";

export interface Report {
  /** For --json. */
  readonly result: unknown;
  readonly lines: readonly string[];
  readonly isGood: boolean;
}

/** The node was asked, and the action was refused, has failed, or is not done in time. */
export class Failure extends Error {}

/** The node runs, but cannot answer yet. */
class Replaying extends Error {}

/** Rejects with Failure when the node refuses, and with another Error when it cannot be asked. */
export async function ask<Body>(
  client: NodeClient,
  method: string,
  path: string,
  sent?: object,
): Promise<Body> {
  const answer = await client.request({ method, path, body: sent && JSON.stringify(sent) });
  const body = parseJson(answer.body.toString()) as
    | { error?: { code?: string; message?: string; reason?: string } }
    | undefined;
  if (answer.status === 200 && body instanceof Object) return body as Body;
  const { code, message, reason } = body?.error ?? {};
  if (typeof message !== "string")
    throw new Error(`The server at ${client.url} is not a Lightcone node: check the address.`);
  if (reason === "unknown_route") {
    throw new Error(
      `The node at ${client.url} does not know ${path}: it runs an earlier version, or is not a store node.`,
    );
  }
  throw code === "replaying" ? new Replaying(message) : new Failure(message);
}

const pollMs = 200;
/** How long a node may be away while an action is followed: it may be restarted. */
const absenceMs = 60_000;
/** Where lines cannot replace each other, there is at most one in this time. */
const lineEveryMs = 2_000;

export const isAbsence = (error: unknown): error is Error =>
  error instanceof Replaying ||
  (error instanceof CallError && ["unreachable", "broken", "timed_out"].includes(error.kind));

export class Progress {
  readonly #line = new StatusLine();
  readonly #latest: number;
  #shown = { text: "", at: -Infinity };

  constructor(limitMs: number) {
    this.#latest = performance.now() + limitMs;
  }

  get isOver(): boolean {
    return performance.now() >= this.#latest;
  }

  /** Asks until `step` gives a result. Until then, it gives a sentence about the progress. */
  async follow<Result extends object = Report>(step: () => Promise<Result | string>): Promise<Result> {
    for (let answeredAt = performance.now(); ; await sleep(pollMs)) {
      try {
        const found = await step();
        if (typeof found !== "string") return found;
        if (this.isOver)
          throw new Failure(`The --wait timeout has expired, but the operation continues. ${found}`);
        answeredAt = performance.now();
        this.#show(found);
      } catch (error) {
        if (error instanceof Replaying) answeredAt = performance.now();
        const isGone = this.#latest === Infinity && performance.now() - answeredAt > absenceMs;
        if (!isAbsence(error) || this.isOver || isGone) throw error;
        // A decommissioned node is away for a moment, when it begins again.
        if (performance.now() - answeredAt > lineEveryMs) this.#show(error.message);
      }
    }
  }

  end(): void {
    this.#line.clear();
  }

  #show(text: string): void {
    const at = performance.now();
    if (text === this.#shown.text || (!this.#line.isTerminal && at - this.#shown.at < lineEveryMs)) return;
    this.#shown = { text, at };
    this.#line.show(text);
  }
}
