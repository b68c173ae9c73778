/**
 * The rate of eventual puts as a share of that of the release 139d98c.
 *
 * The speed of a machine can change by a quarter between two runs, which hides a difference of a few percent. So both
 * clusters are up together, and the load goes to one and then to the other, in short slices.
 */
import { httpRequest, runLoad } from "../../main/speed/http-load.ts";
import { release, unpackRelease } from "../main/worker/old/release.ts";
import { withCluster, withProcesses } from "./processes.ts";
import { median, report } from "./report.ts";

type Ports = readonly number[];

const body = JSON.stringify({ value: "x".repeat(100) });
const request = (n: number, port: number) => httpRequest("PUT", `/api/v1/data/key-${n % 1000}`, port, body);
const sliceMs = 750;
const pairs = 5;

/** Loads each cluster for `ms`, and returns the first one's rate in percent of the second one's. */
async function percentOver(
  clusters: readonly [Ports, Ports],
  connections: number,
  ms: number,
): Promise<number> {
  const rates: [number, number] = [0, 0];
  for (let slice = 0; slice < ms / sliceMs; slice++) {
    for (const index of slice % 2 === 0 ? ([0, 1] as const) : ([1, 0] as const)) {
      const load = { ports: clusters[index], connections, request, warmUpMs: 0, measureMs: sliceMs };
      const { perSecond, failed } = await runLoad(load);
      if (failed > 0) throw new Error(`${failed} puts have failed.`);
      rates[index] += perSecond;
    }
  }
  return (100 * rates[0]) / rates[1];
}

/** Seconds 3 to 9 of each cluster's load, and three more when the hot code is compiled, as in ./put.ts. */
async function measure(clusters: readonly [Ports, Ports], connections: number) {
  await percentOver(clusters, connections, 3_000);
  const first = await percentOver(clusters, connections, 6_000);
  await percentOver(clusters, 64, connections === 1 ? 9_000 : 3_000);
  return { first, later: await percentOver(clusters, connections, 3_000) };
}

function putBesideRelease(bench: string, connections: number): Promise<void> {
  return withProcesses(async (dir) => {
    const entry = unpackRelease(dir);
    const runs = [];
    for (let pair = 0; pair < pairs; pair++)
      runs.push(
        await withCluster(3, [], (own) =>
          withCluster(3, [], (old) => measure([own, old], connections), entry),
        ),
      );
    const percents = runs.map(({ first }) => Math.round(first));
    const detail = { later: Math.round(median(runs.map(({ later }) => later))), percents };
    report({ bench, value: median(percents), unit: `% of ${release}`, target: 95, better: "higher", detail });
  });
}

export const put64BesideRelease = () => putBesideRelease("put-64-release", 64);
export const put1BesideRelease = () => putBesideRelease("put-1-release", 1);
