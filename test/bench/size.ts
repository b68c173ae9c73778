/**
 * The cost of a put against the size of its value, the number of keys and the number of nodes. Each result is the
 * steepest step of a curve: how much the time of a put grew, divided by how much its work grew.
 */
import { randomBytes } from "node:crypto";
import { httpRequest, runLoad } from "../../main/speed/http-load.ts";
import { withCluster } from "./processes.ts";
import { report } from "./report.ts";

interface Point {
  readonly size: number;
  readonly usPerPut: number;
  /** Of all nodes together. The fewer puts a node gets at a time, the fewer share a flush. */
  readonly flushesPerPut: number;
  readonly failed: number;
}

const connections = 32;
/** Large values and many nodes keep the processors too busy for the lab's short time-outs. */
const flags = ["--preset=lan", "--request-timeout=10s"];

/** Puts of a random value, which compression cannot remove. */
function puts(valueBytes: number, keyOf: (n: number) => number): (n: number, port: number) => string {
  const body = JSON.stringify({ value: randomBytes(valueBytes).toString("base64").slice(0, valueBytes) });
  return (n, port) => httpRequest("PUT", `/api/v1/data/key-${keyOf(n)}`, port, body);
}

async function measure(
  size: number,
  ports: readonly number[],
  valueBytes: number,
  keys: number,
): Promise<Point> {
  // Steps of a prime spread the puts over all keys.
  let sent = 0;
  const request = puts(valueBytes, () => (sent++ * 7_919) % keys);
  const before = await flushesAt(ports);
  const { perSecond, failed } = await runLoad({
    ports,
    connections,
    warmUpMs: 4_000,
    // Long enough for a snapshot and the time until the next one.
    measureMs: Math.max(4_000, keys / 16),
    request,
  });
  const flushesPerPut = Number((((await flushesAt(ports)) - before) / sent).toFixed(2));
  return { size, usPerPut: Math.round(1e6 / perSecond), flushesPerPut, failed };
}

async function flushesAt(ports: readonly number[]): Promise<number> {
  let flushes = 0;
  for (const port of ports) {
    const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    flushes += Number(/^lightcone_fsyncs_total (\d+)$/m.exec(metrics)![1]);
  }
  return flushes;
}

function reportCurve(
  bench: string,
  curve: readonly Point[],
  work: string,
  workOf = (size: number) => size,
): void {
  const costs = curve.map(({ size, usPerPut }) => usPerPut / workOf(size));
  const value = Math.max(...costs.slice(1).map((cost, before) => cost / costs[before]!));
  report({
    bench,
    value,
    unit: `times the growth of ${work}`,
    target: 1,
    better: "lower",
    detail: { curve },
  });
}

export async function sizeOfValues(): Promise<void> {
  const curve: Point[] = [];
  for (const bytes of [1_024, 10_240, 102_400]) {
    curve.push(await withCluster(3, flags, (ports) => measure(bytes, ports, bytes, 1_000)));
  }
  reportCurve("size-values", curve, "the value's bytes");
}

/** A key has three replicas in each cluster, but every message carries a clock with an entry for each node. */
export async function sizeOfCluster(): Promise<void> {
  const curve: Point[] = [];
  for (const nodes of [3, 8, 16, 32]) {
    curve.push(await withCluster(nodes, flags, (ports) => measure(nodes, ports, 100, 1_000)));
  }
  reportCurve("size-nodes", curve, "the number of nodes");
}

/** On a single node, which is filled in a third of the time. The depth of its Merkle tree grows with the logarithm. */
export async function sizeOfStore(): Promise<void> {
  const curve: Point[] = [];
  await withCluster(1, [...flags, "--n=1", "--r=1", "--w=1"], async (ports) => {
    let written = 0;
    for (const keys of [1e3, 1e4, 1e5, 1e6]) {
      const request = puts(100, () => (written < keys ? written++ : 0));
      const isFilled = () => written >= keys;
      while (!isFilled()) {
        const { failed } = await runLoad({ ports, connections: 256, warmUpMs: 0, measureMs: 1_000, request });
        if (failed > 0) throw new Error(`${failed} puts failed while the node was filled with ${keys} keys`);
      }
      curve.push(await measure(keys, ports, 100, keys));
    }
  });
  reportCurve("size-keys", curve, "the logarithm of the keys", Math.log);
}
