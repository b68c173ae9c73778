/** Writes as they arrive behind a load balancer: through each node that was ready when it was last asked. */
import { setTimeout as sleep } from "node:timers/promises";
import { messageOf } from "../../../shared/text/phrases.ts";
import { type Answer, eventually, type TestNode } from "./cluster.ts";

export interface Served extends Pick<TestNode, "id" | "process"> {
  request(method: string, path: string, body?: unknown): Promise<Omit<Answer, "headers">>;
}

export class BalancedLoad {
  /** The paths of the acknowledged writes. Each has its own path as its value. */
  readonly acknowledged: string[] = [];
  readonly failures: string[] = [];
  readonly #writers: Promise<void>[] = [];
  readonly #pauseMs: number;
  readonly #prefix: string;
  #isOver = false;
  #count = 0;

  /** Each writer pauses between its writes. The keys begin with `prefix`. */
  constructor(pauseMs = 0, prefix = "key") {
    this.#pauseMs = pauseMs;
    this.#prefix = prefix;
  }

  /** Writes through this node until its process ends. */
  add(node: Served): void {
    for (const query of ["", "", "?consistency=strong"]) this.#writers.push(this.#write(node, query));
  }

  async moreWrites(count: number): Promise<void> {
    const wanted = this.acknowledged.length + count;
    await eventually(`${count} more writes`, () => this.acknowledged.length >= wanted);
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#writers);
  }

  /** The acknowledged writes that this node does not find. */
  async missingAt(node: Served): Promise<string[]> {
    const missing: string[] = [];
    const paths = this.acknowledged.values();
    const read = async () => {
      for (const path of paths)
        if ((await node.request("GET", path)).body["value"] !== path) missing.push(path);
    };
    await Promise.all(Array.from({ length: 16 }, read));
    return missing;
  }

  async #write(node: Served, query: string): Promise<void> {
    while (!this.#isOver && node.process.exitCode === null && node.process.signalCode === null) {
      await sleep(this.#pauseMs);
      const probe = await node.request("GET", "/readyz").catch(() => null);
      if (probe?.status !== 200) {
        await sleep(20);
        continue;
      }
      const path = `/api/v1/data/${this.#prefix}-${(this.#count += 1)}${query}`;
      const answer = await node.request("PUT", path, { value: path }).catch((error: Error) => error);
      if (!(answer instanceof Error) && answer.status === 200) this.acknowledged.push(path);
      else
        this.failures.push(
          `${new Date().toISOString()} ${node.id} ${path}: ${answer instanceof Error ? messageOf(answer.cause ?? answer) : JSON.stringify(answer.body)}`,
        );
    }
  }
}

export async function metricOf(node: Served, name: string): Promise<number> {
  const text = (await node.request("GET", "/metrics")).body["text"] as string;
  return Number(new RegExp(`^${name} (.*)$`, "m").exec(text)?.[1]);
}
