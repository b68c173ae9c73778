/**
 * One node with much data: its heap, its longest stall, its restart beside etcd's, and what remains after all is deleted.
 *
 * `CHECKOUT=DIR` measures the build of another checkout, and `SCALE=0.1` takes a tenth of the keys.
 */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { isInstalled, withProcesses } from "../processes.ts";
import { report, type Result } from "../report.ts";
import type { Reading } from "./probe.ts";
import { type Server, serversIn } from "./server.ts";

interface Data {
  readonly keys: number;
  readonly valueBytes: number;
  readonly clients: number;
  /** Puts in one transaction of etcd. */
  readonly batch: number;
}

const scaled = (keys: number) => Math.round(keys * Number(process.env["SCALE"] ?? 1));
const pathOf = (n: number) => `/api/v1/data/user:${n}`;
const base64 = (plain: string) => Buffer.from(plain).toString("base64");
const atMost = (result: Omit<Result, "better">) => report({ ...result, better: "lower" });

function withServers(use: (node: Server, etcd: Server | null) => Promise<void>): Promise<void> {
  return withProcesses(async (dir) => {
    const { node, etcd } = await serversIn(dir, process.env["CHECKOUT"]);
    try {
      await use(node, isInstalled("etcd") ? etcd : null);
    } finally {
      await Promise.all([node.kill(), etcd.kill()]);
    }
  });
}

/** Fills both at once. Returns the node's reading, and what a key costs it. */
async function fill(node: Server, etcd: Server | null, { keys, valueBytes, clients, batch }: Data) {
  const value = () => randomBytes(0.75 * valueBytes).toString("base64");
  const put = (n: number) => ({ request_put: { key: base64(`user:${n}`), value: base64(value()) } });
  await Promise.all([node.start({ isProbed: true }), etcd?.start()]);
  const empty = await node.read();
  await Promise.all([
    node.askAll(keys, clients, (n) => ["PUT", pathOf(n), { value: value() }]),
    etcd?.askAll(keys / batch, 4, (n) => [
      "POST",
      "/v3/kv/txn",
      { success: Array.from({ length: batch }, (_, at) => put(n * batch + at)) },
    ]),
  ]);
  await sleep(3_000);
  await etcd?.kill();
  const reading = await node.read();
  const metrics = await node.ask(["GET", "/metrics"]);
  const metric = (name: string) => Number(new RegExp(`^lightcone_${name} (.*)$`, "m").exec(metrics)?.[1]);
  const [countedPerKey, limitBytes] = [Math.round(metric("data_bytes") / keys), metric("data_limit_bytes")];
  const capacity = { countedPerKey, limitBytes, keysAtLimit: Math.floor(limitBytes / countedPerKey) };
  return { reading, heapPerKey: (reading.heapBytes - empty.heapBytes) / keys, capacity };
}

async function reportRestart(
  bench: string,
  node: Server,
  etcd: Server | null,
  targetAlone: number,
): Promise<void> {
  const value = await node.start();
  await node.kill();
  const peer = etcd === null ? undefined : { name: "etcd", value: await etcd.start() };
  await etcd?.kill();
  const target = peer === undefined ? targetAlone : 2 * peer.value;
  atMost({ bench, value, unit: "s of processor time", target, ...(peer && { peer }) });
}

function reportStall(bench: string, { stallMs, stallWallMs }: Reading): void {
  atMost({
    bench,
    value: stallMs,
    unit: "ms of processor time",
    target: 230,
    detail: { wallMs: Math.round(stallWallMs) },
  });
}

export const smallKeys = () =>
  withServers(async (node, etcd) => {
    const data = { keys: scaled(200_000), valueBytes: 100, clients: 128, batch: 100 };
    const { reading, heapPerKey, capacity } = await fill(node, etcd, data);
    atMost({
      bench: "data-200k-heap",
      value: heapPerKey,
      unit: "bytes per key",
      target: capacity.countedPerKey,
      detail: capacity,
    });
    reportStall("data-200k-stall", reading);
    await reportRestart("data-200k-restart", node, etcd, 3.2);
  });

export const largeValues = () =>
  withServers(async (node, etcd) => {
    const data = { keys: scaled(10_000), valueBytes: 100_000, clients: 4, batch: 1 };
    const { reading, heapPerKey, capacity } = await fill(node, etcd, data);
    atMost({
      bench: "data-1gb-heap",
      value: heapPerKey / data.valueBytes,
      unit: "bytes per byte",
      target: 1.1,
      detail: capacity,
    });
    reportStall("data-1gb-stall", reading);
    await reportRestart("data-1gb-restart", node, etcd, 16.6);
    await reportEmptied(node, data.keys);
  });

async function reportEmptied(node: Server, keys: number): Promise<void> {
  await node.start({ isProbed: true });
  await node.read();
  const before = node.folderBytes;
  await node.askAll(keys, 64, (n) => ["DELETE", pathOf(n)]);
  let seconds = 0;
  for (; seconds < 120 && node.folderBytes > before / 10; seconds++) await sleep(1_000);
  await sleep(1_000);
  reportStall("data-1gb-deleted-stall", await node.read());
  const detail = { before: Math.round(before / 1e6), seconds };
  atMost({
    bench: "data-1gb-deleted-folder",
    value: node.folderBytes / 1e6,
    unit: "MB",
    target: 173,
    detail,
  });
  await reportRestart("data-1gb-deleted-restart", node, null, 2.2);
}
