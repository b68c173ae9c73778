/** Durable writes over HTTP against three nodes on this machine, beside three etcd members with the same client. */
import { join } from "node:path";
import { httpRequest, runLoad } from "../../main/speed/http-load.ts";
import { freePorts, isInstalled, until, withCluster, withProcesses } from "./processes.ts";
import { steadyLeader } from "./raft.ts";
import { inPairs, median, percentile, report } from "./report.ts";

const value = "x".repeat(100);

/**
 * Measures seconds 3 to 9 of a load. Node is still compiling then, so `later` is the rate of seconds 12 to 15. One
 * connection would need a minute to come as far, so there 64 connections run for ten seconds in between.
 */
async function measure(load: Pick<Parameters<typeof runLoad>[0], "ports" | "connections" | "request">) {
  const first = await runLoad({ ...load, warmUpMs: 3000, measureMs: 6000 });
  const isAlone = load.connections === 1;
  if (isAlone) await runLoad({ ...load, connections: 64, warmUpMs: 0, measureMs: 10_000 });
  const later = await runLoad({ ...load, warmUpMs: isAlone ? 1000 : 3000, measureMs: 3000 });
  return { ...first, later: later.perSecond };
}

const strong = ['--replication={"consistency": "strong"}'];

function load(ports: readonly number[], connections: number, method: "PUT" | "GET") {
  const body = method === "PUT" ? JSON.stringify({ value }) : "";
  return measure({
    ports,
    connections,
    request: (n, port) => httpRequest(method, `/api/v1/data/key-${n % 1000}`, port, body),
  });
}

function lightcone(connections: number, flags: readonly string[]) {
  return withCluster(3, flags, async (ports) => {
    if (flags === strong) await steadyLeader(ports);
    return load(ports, connections, "PUT");
  });
}

async function etcd(connections: number) {
  const ports = await freePorts(6);
  return withProcesses(async (dir, start) => {
    const cluster = [0, 1, 2].map((index) => `m${index}=http://127.0.0.1:${ports[3 + index]}`).join(",");
    for (let index = 0; index < 3; index++) {
      const client = `http://127.0.0.1:${ports[index]}`;
      const peer = `http://127.0.0.1:${ports[3 + index]}`;
      start("etcd", [
        "--name",
        `m${index}`,
        "--data-dir",
        join(dir, `m${index}`),
        "--listen-client-urls",
        client,
        "--advertise-client-urls",
        client,
        "--listen-peer-urls",
        peer,
        "--initial-advertise-peer-urls",
        peer,
        "--initial-cluster",
        cluster,
        "--initial-cluster-state",
        "new",
        "--log-level",
        "error",
      ]);
    }
    const encoded = Buffer.from(value).toString("base64");
    const putBody = (n: number) =>
      JSON.stringify({ key: Buffer.from(`key-${n % 1000}`).toString("base64"), value: encoded });
    await until("etcd serves", 30_000, async () => {
      try {
        const answer = await fetch(`http://127.0.0.1:${ports[0]}/v3/kv/put`, {
          method: "POST",
          body: putBody(0),
        });
        return answer.ok;
      } catch (error) {
        if (error instanceof Error) return false;
        throw error;
      }
    });
    return measure({
      ports: ports.slice(0, 3),
      connections,
      request: (n, port) => httpRequest("POST", "/v3/kv/put", port, putBody(n)),
    });
  });
}

/** The target is `timesEtcd` the rate of etcd, or `targetAlone` where etcd is not installed. */
async function put(
  bench: string,
  connections: number,
  timesEtcd: number,
  targetAlone: number,
  flags: readonly string[] = [],
): Promise<void> {
  const { own, peer } = await inPairs(
    () => lightcone(connections, flags),
    isInstalled("etcd") ? () => etcd(connections) : null,
  );
  const etcdRate = median(peer.map(({ perSecond }) => perSecond));
  const latencyMs = own.flatMap((run) => run.latencyMs);
  report({
    bench,
    value: median(own.map(({ perSecond }) => perSecond)),
    unit: "req/s",
    target: peer.length > 0 ? Math.round(timesEtcd * etcdRate) : targetAlone,
    better: "higher",
    detail: {
      failed: own.reduce((sum, { failed }) => sum + failed, 0),
      p50ms: Number(median(latencyMs).toFixed(2)),
      p99ms: Number(percentile(latencyMs, 0.99).toFixed(2)),
      later: Math.round(median(own.map(({ later }) => later))),
      peerLater: Math.round(median(peer.map(({ later }) => later))),
    },
    ...(peer.length > 0 && { peer: { name: "etcd", value: etcdRate } }),
  });
}

export const put64 = () => put("put-64", 64, 1.2, 4000);
export const put1 = () => put("put-1", 1, 1.1, 900);
export const strongPut64 = () => put("strong-put-64", 64, 1, 4000, strong);
export const strongPut1 = () => put("strong-put-1", 1, 1, 900, strong);

/** Reads by read index. The target is twice the rate of puts on the same cluster. */
export function strongGet64(): Promise<void> {
  return withCluster(3, strong, async (ports) => {
    await steadyLeader(ports);
    const puts = await load(ports, 64, "PUT");
    const { perSecond, failed } = await load(ports, 64, "GET");
    const target = Math.round(2 * puts.perSecond);
    report({
      bench: "strong-get-64",
      value: perSecond,
      unit: "req/s",
      target,
      better: "higher",
      detail: { failed },
    });
  });
}
