/** Starting, finding and surely ending the processes a bench needs. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { get as getSecurely } from "node:https";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";

const dist = join(import.meta.dirname, "..", "..", "dist", "main");
const workerEntry = join(dist, "worker.js");

/** Runs `body` with a fresh directory and a list of children that are ended afterwards, whatever happens. */
export async function withProcesses<T>(
  body: (dir: string, start: (command: string, args: readonly string[]) => ChildProcess) => Promise<T>,
): Promise<T> {
  const dir = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  const children: ChildProcess[] = [];
  try {
    return await body(dir, (command, args) => {
      const child = spawn(command, args, { stdio: ["ignore", "ignore", "ignore"] });
      children.push(child);
      return child;
    });
  } finally {
    await Promise.all(
      children.map((child): Promise<unknown> => {
        if (child.exitCode !== null || child.signalCode !== null) return Promise.resolve();
        const gone = new Promise((resolve) => child.once("exit", resolve));
        child.kill("SIGKILL");
        return gone;
      }),
    );
    rmSync(dir, { recursive: true, force: true });
  }
}

export async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer());
  const ports = await Promise.all(
    servers.map(
      (server) =>
        new Promise<number>((resolve) =>
          server.listen(0, "127.0.0.1", () => resolve((server.address() as { port: number }).port)),
        ),
    ),
  );
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}

export function isInstalled(command: string): boolean {
  try {
    execFileSync("which", [command], { stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

export function nodeArgs(index: number, ports: readonly number[], dir: string, preset = "lab"): string[] {
  return [
    workerEntry,
    `--node-id=node-${index + 1}`,
    `--port=${ports[index]}`,
    `--data-dir=${join(dir, `node-${index + 1}`)}`,
    `--preset=${preset}`,
    ...(index > 0 ? [`--seed-node=127.0.0.1:${ports[0]}`] : []),
  ];
}

/** Polls until `probe` is true. Throws after `limitMs` with `what`. Returns the milliseconds it took. */
export async function until(what: string, limitMs: number, probe: () => Promise<boolean>): Promise<number> {
  const start = performance.now();
  for (;;) {
    if (await probe()) return performance.now() - start;
    if (performance.now() - start > limitMs) throw new Error(`${what}: not within ${limitMs} ms`);
    await new Promise((resolve) => setTimeout(resolve, 15));
  }
}

type Members = Record<string, { status: string }>;

/** Null while the node does not answer. Without `fetch`: polling with it takes processor time from the nodes. */
export function answerOf<Answer>(port: number, path: string, isTls = false): Promise<Answer | null> {
  return new Promise<IncomingMessage>((resolve, reject) => {
    const request = { host: "127.0.0.1", port, path, signal: AbortSignal.timeout(1000) };
    (isTls ? getSecurely : get)(request, resolve).on("error", reject);
  })
    .then((response) => json(response) as Promise<Answer>)
    .catch(() => null);
}

/** The members as the node at `port` sees them; empty while it does not answer. */
export async function membersAt(port: number): Promise<Members> {
  return (await answerOf<{ cluster_members?: Members }>(port, "/gossip/members"))?.cluster_members ?? {};
}

/** Runs `body` when all nodes of a new cluster have entered the ring. */
export async function withCluster<T>(
  nodes: number,
  flags: readonly string[],
  body: (ports: readonly number[], pids: readonly number[]) => Promise<T>,
): Promise<T> {
  const ports = await freePorts(nodes);
  const isTls = flags.some((flag) => flag.startsWith("--tls-cert"));
  return withProcesses(async (dir, start) => {
    const children = ports.map((_, index) =>
      start(process.execPath, [...nodeArgs(index, ports, dir), ...flags]),
    );
    for (const port of ports) {
      await until(`${nodes} nodes on the ring`, 300_000, async () => {
        const topology = await answerOf<{ nodes?: Record<string, { phase: string }> }>(
          port,
          "/api/v1/topology",
          isTls,
        );
        return (
          Object.values(topology?.nodes ?? {}).filter(({ phase }) => phase === "serving").length === nodes
        );
      });
    }
    return body(
      ports,
      children.map(({ pid }) => pid!),
    );
  });
}

export async function allSee(ports: readonly number[], count: number, status: string): Promise<boolean> {
  for (const port of ports) {
    const members = Object.values(await membersAt(port));
    if (members.filter((member) => member.status === status).length < count) return false;
  }
  return true;
}
