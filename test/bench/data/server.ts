/** One node, or one member of etcd, that is filled, killed and started again. Processor time needs Linux. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { Agent, type IncomingMessage, request } from "node:http";
import { join, resolve } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { freePorts, nodeArgs } from "../processes.ts";
import type { Reading } from "./probe.ts";

export type Call = readonly [method: string, path: string, body?: object];

export class Server {
  readonly #dir: string;
  readonly #port: number;
  readonly #command: readonly string[];
  readonly #readiness: Call;
  readonly #agent = new Agent({ keepAlive: true, timeout: 2_000 });
  #child: ChildProcess | undefined;

  constructor(dir: string, port: number, command: readonly string[], readiness: Call) {
    this.#dir = dir;
    this.#port = port;
    this.#command = command;
    this.#readiness = readiness;
  }

  get folderBytes(): number {
    const names = readdirSync(this.#dir, { recursive: true, encoding: "utf8" });
    return names.reduce(
      (sum, name) => sum + (statSync(join(this.#dir, name), { throwIfNoEntry: false })?.size ?? 0),
      0,
    );
  }

  /** Kills it first if it runs. Returns the processor time until it is ready, in seconds. */
  async start({ isProbed = false } = {}): Promise<number> {
    await this.kill();
    const probe = isProbed ? ["--expose-gc", `--import=${import.meta.resolve("./probe.ts")}`] : [];
    const [program, ...args] = this.#command;
    this.#child = spawn(program!, [...probe, ...args], {
      stdio: ["ignore", "ignore", "ignore", isProbed ? "ipc" : "ignore"],
    });
    const until = performance.now() + 600_000;
    while ((await this.ask(this.#readiness).catch(() => null)) === null) {
      if (!this.#isRunning || performance.now() > until) throw new Error(`${program} did not start`);
      await sleep(100);
    }
    const stat = readFileSync(`/proc/${this.#child.pid}/stat`, "utf8").split(") ")[1]!.split(" ");
    return (Number(stat[11]) + Number(stat[12])) / 100;
  }

  async kill(): Promise<void> {
    if (!this.#isRunning) return;
    this.#child!.kill("SIGKILL");
    await once(this.#child!, "exit");
  }

  async read(): Promise<Reading> {
    this.#child!.send("read");
    return (await once(this.#child!, "message"))[0] as Reading;
  }

  async ask([method, path, body]: Call): Promise<string> {
    const sent = request({ host: "127.0.0.1", port: this.#port, method, path, agent: this.#agent });
    const [response] = (await once(sent.end(JSON.stringify(body)), "response")) as [IncomingMessage];
    const answer = await text(response);
    if (response.statusCode !== 200) throw new Error(`${method} ${path}: ${answer}`);
    return answer;
  }

  async askAll(count: number, clients: number, callOf: (n: number) => Call): Promise<void> {
    let next = 0;
    const client = async () => {
      while (next < count) await this.ask(callOf(next++));
    };
    await Promise.all(Array.from({ length: clients }, client));
  }

  get #isRunning(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null;
  }
}

/** `checkout` must be built. By default it is this one. */
export async function serversIn(dir: string, checkout?: string): Promise<{ node: Server; etcd: Server }> {
  const ports = await freePorts(3);
  const args = [...nodeArgs(0, ports, dir, "lan"), "--n=1", "--r=1", "--w=1", "--request-timeout=30s"];
  if (checkout !== undefined) args[0] = resolve(checkout, "dist", "main", "worker.js");
  const [, client, peer] = ports.map((port) => `http://127.0.0.1:${port}`);
  const etcd = [
    "etcd",
    `--data-dir=${join(dir, "etcd")}`,
    `--listen-client-urls=${client}`,
    `--advertise-client-urls=${client}`,
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--initial-cluster=default=${peer}`,
  ];
  return {
    node: new Server(join(dir, "node-1"), ports[0]!, [process.execPath, ...args], ["GET", "/readyz"]),
    etcd: new Server(join(dir, "etcd"), ports[1]!, etcd, ["POST", "/v3/kv/range", { key: btoa("none") }]),
  };
}
