/**
 * Clients that read and write eventual and strong keys through the ready nodes, and keep their history. They never
 * retry, so each refusal counts.
 *
 * Most keys are written once and read after their acknowledgement. With R + W > N, those are linearizable even as
 * eventual keys. So one run of `lightcone check` judges them together with a strong key that all clients overwrite.
 */
import { writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { cliEntry } from "../../entries.ts";
import { eventually } from "../../eventually.ts";
import { run } from "../programs.ts";
import { type Answer, ask, type Credentials } from "./caller.ts";

export interface Service {
  readonly credentials: Credentials;
  /** The addresses of the nodes that are ready now. */
  endpoints(): readonly string[];
}

export interface Verdict {
  /** Acknowledged writes. */
  readonly writes: number;
  /** Reads and writes that were refused or not answered, each with its node and its reason. */
  readonly refused: readonly string[];
  /** Acknowledged keys that a last read did not find. */
  readonly lost: readonly string[];
  readonly seconds: number;
}

const pauseMs = 150;
const finalReaders = 8;

const pathOf = (key: string) => `/api/v1/data/${key}?consistency=${key.split(":")[0]}`;
const valueIn = ({ status, body }: Answer) =>
  status === 404 ? null : (JSON.parse(body) as { value: string }).value;

/** The keys that do not have their own name as their value, or cannot be read. */
export async function missingOf(service: Service, keys: readonly string[]): Promise<string[]> {
  const missing: string[] = [];
  const queue = keys.entries();
  const reader = async () => {
    for (const [number, key] of queue) {
      const nodes = service.endpoints();
      const answer = await ask(nodes[number % nodes.length]!, service.credentials, pathOf(key));
      if (answer.status !== 200 || valueIn(answer) !== key) missing.push(`${key}: ${answer.body}`);
    }
  };
  await Promise.all(Array.from({ length: finalReaders }, reader));
  return missing;
}

export class Clients {
  /** The keys that were written once, with their own name as their value. */
  readonly acknowledged: string[] = [];
  readonly #service: Service;
  readonly #name: string;
  readonly #history: object[] = [];
  readonly #refused: { readonly request: number; readonly reason: string }[] = [];
  readonly #startMs = performance.now();
  readonly #loops: Promise<void>[];
  #requests = 0;
  #writes = 0;
  #firstCounted = 0;
  #isStopping = false;

  /** `name` is part of each key. */
  constructor(service: Service, name: string) {
    this.#service = service;
    this.#name = name;
    this.#loops = ["eventual", "eventual", "strong", "strong"].map((kind, client) =>
      this.#loop(kind, client),
    );
  }

  /** Resolves when this many more keys have been acknowledged. */
  async written(count: number): Promise<void> {
    const wanted = this.acknowledged.length + count;
    await eventually(() =>
      expect(this.acknowledged.length, this.#refused.at(-1)?.reason).toBeGreaterThan(wanted),
    );
  }

  /** Leaves the requests that have begun so far out of the verdict's refusals. Returns how many were refused. */
  forgiveRefusals(): number {
    this.#firstCounted = this.#requests;
    return this.#refused.length;
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await Promise.all(this.#loops);
  }

  /** Stops, and reads every key again. Rejects if the history, which it writes to `file`, is not linearizable. */
  async judge(file: string): Promise<Verdict> {
    await this.stop();
    const seconds = Math.round((performance.now() - this.#startMs) / 1_000);
    const refused = this.#refused
      .filter(({ request }) => request >= this.#firstCounted)
      .map(({ reason }) => reason);
    const lost = await missingOf(this.#service, this.acknowledged);
    writeFileSync(file, this.#history.map((line) => `${JSON.stringify(line)}\n`).join(""));
    await run(process.execPath, [cliEntry, "check", file, "--model=kv"]);
    return { writes: this.#writes, refused, lost, seconds };
  }

  async #loop(consistency: string, client: number): Promise<void> {
    for (let turn = 0; !this.#isStopping; turn++) {
      const key = `${consistency}:${this.#name}-${client}-${turn}`;
      if (await this.#request(key, key)) this.acknowledged.push(key);
      // Old and new keys in turn.
      const earlier = this.acknowledged.at(turn % 2 === 0 ? -1 : (turn * 7_919) % this.acknowledged.length);
      if (earlier !== undefined) await this.#request(earlier);
      if (consistency === "strong")
        await this.#request(`strong:${this.#name}`, turn % 2 === 0 ? key : undefined);
      await sleep(pauseMs);
    }
  }

  /** A put if there is a value, else a get. Resolves with whether it succeeded. */
  async #request(key: string, value?: string): Promise<boolean> {
    const request = this.#requests++;
    const nodes = this.#service.endpoints();
    const node = nodes[request % nodes.length];
    const operation = { process: request, f: value === undefined ? "get" : "put", key, value: value ?? null };
    this.#history.push({ ...operation, type: "invoke" });
    const answer =
      node === undefined
        ? { status: 0, body: "no node is ready" }
        : await ask(node, this.#service.credentials, pathOf(key), value).catch((error: unknown) => ({
            status: 0,
            body: String(error),
          }));
    if ([200, 201].includes(answer.status) || (answer.status === 404 && value === undefined)) {
      this.#history.push({ ...operation, type: "ok", value: value ?? valueIn(answer) });
      if (value !== undefined) this.#writes++;
      return true;
    }
    this.#history.push({ ...operation, type: answer.body.includes('"definite":true') ? "fail" : "info" });
    this.#refused.push({
      request,
      reason: `${new Date().toISOString()} ${operation.f} ${key} at ${node}: ${answer.body}`,
    });
    return false;
  }
}
