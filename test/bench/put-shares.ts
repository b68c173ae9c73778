/**
 * The rate of eventual puts with TLS, as a share of the rate without it.
 *
 * The speed of a machine can change by a quarter between two runs, which hides a difference of a few percent. So both
 * clusters are up together, and the load goes to one and then to the other, in short slices. Of two equal clusters, the
 * one that is started first measures about 3 % slower, so they take turns in that too.
 */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { Socket } from "node:net";
import { connect } from "node:tls";
import { httpRequest, runLoad } from "../../main/speed/http-load.ts";
import { TestAuthority, trust } from "../certificates.ts";
import { withCluster, withProcesses } from "./processes.ts";
import { report } from "./report.ts";

interface Cluster {
  readonly ports: readonly number[];
  readonly pids: readonly number[];
  readonly isTls?: boolean;
}
type Pair = readonly [Cluster, Cluster];

const body = JSON.stringify({ value: "x".repeat(100) });
const request = (n: number, port: number) => httpRequest("PUT", `/api/v1/data/key-${n % 1000}`, port, body);
const sliceMs = 750;
const pairs = 6;

/** Clients keep their connections, so the handshakes are not part of a slice. */
function openSecurely({ ports }: Cluster, connections: number): Promise<Socket[]> {
  const opened = Array.from({ length: connections }, async (_, index) => {
    const socket = connect({ host: "127.0.0.1", port: ports[index % ports.length]! }).setNoDelay(true);
    await once(socket, "secureConnect");
    return socket;
  });
  return Promise.all(opened);
}

/** The processor time of the nodes so far. Linux counts it in hundredths of a second; NaN on other systems. */
function processorUs({ pids }: Cluster): number {
  if (process.platform !== "linux") return Number.NaN;
  const ticks = pids.flatMap((pid) =>
    readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ").slice(11, 13),
  );
  return 10_000 * ticks.reduce((sum, each) => sum + Number(each), 0);
}

/** Loads each cluster for `ms`. Returns the first one's rate in percent of the second one's, and what a put costs each. */
async function compare(clusters: Pair, connections: number, ms: number) {
  const sums = clusters.map((cluster) => ({ cluster, puts: 0, us: 0 }));
  for (let slice = 0; slice < ms / sliceMs; slice++) {
    for (const sum of slice % 2 === 0 ? sums : sums.toReversed()) {
      const { cluster } = sum;
      const opened = cluster.isTls ? await openSecurely(cluster, connections) : [];
      const load = { ports: cluster.ports, connections, opened, request, warmUpMs: 0, measureMs: sliceMs };
      const usBefore = processorUs(cluster);
      const { latencyMs, failed } = await runLoad(load);
      if (failed > 0) throw new Error(`${failed} puts have failed.`);
      sum.puts += latencyMs.length;
      sum.us += processorUs(cluster) - usBefore;
    }
  }
  return { percent: (100 * sums[0]!.puts) / sums[1]!.puts, usPerPut: sums.map(({ us, puts }) => us / puts) };
}

/** Seconds 3 to 9 of each cluster's load, and three more when the hot code is compiled, as in ./put.ts. */
async function measure(clusters: Pair, connections: number) {
  await compare(clusters, connections, 3_000);
  const first = await compare(clusters, connections, 6_000);
  await compare(clusters, 64, connections === 1 ? 9_000 : 3_000);
  return { ...first, later: (await compare(clusters, connections, 3_000)).percent };
}

/** Runs `use` with a new cluster. */
type Starter = <Result>(use: (cluster: Cluster) => Promise<Result>) => Promise<Result>;

const mean = (values: readonly number[]): number => values.reduce((sum, each) => sum + each) / values.length;

async function reportShare(
  heading: { readonly bench: string; readonly unit: string; readonly target: number },
  [withOwn, withOther]: readonly [Starter, Starter],
  connections: number,
): Promise<void> {
  const runs: Awaited<ReturnType<typeof measure>>[] = [];
  while (runs.length < pairs) {
    runs.push(await withOwn((own) => withOther((other) => measure([own, other], connections))));
    runs.push(await withOther((other) => withOwn((own) => measure([own, other], connections))));
  }
  const percents = runs.map(({ percent }) => Math.round(percent));
  const later = Math.round(mean(runs.map((run) => run.later)));
  const usPerPut = [0, 1].map((index) => Math.round(mean(runs.map((run) => run.usPerPut[index]!))));
  const value = Math.round(mean(runs.map(({ percent }) => percent)));
  report({ ...heading, value, better: "higher", detail: { later, percents, usPerPut } });
}

const three =
  (flags: readonly string[]): Starter =>
  (use) =>
    withCluster(3, flags, (ports, pids) => use({ ports, pids }));

/** With TLS for the clients and between the nodes. */
export function put64WithTls(): Promise<void> {
  return withProcesses((dir) => {
    const { flags, ca } = new TestAuthority(dir).issue("node");
    trust(ca);
    const withSecure: Starter = (use) => three(flags)((cluster) => use({ ...cluster, isTls: true }));
    const heading = { bench: "put-64-tls", unit: "% of the rate without TLS", target: 80 };
    return reportShare(heading, [withSecure, three([])], 64);
  });
}
