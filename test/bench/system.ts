/** The network of real servers, while it records: beside a direct connection, and beside HAProxy in TCP mode. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { parse } from "yaml";
import { loadSystem } from "../../main/kinds/system/lab/load.ts";
import { puppet, SystemCluster, type SystemFile } from "../main/kinds/system/lab/cluster.ts";
import { skipped } from "../skipped.ts";
import { isInstalled } from "./processes.ts";
import { median, report } from "./report.ts";

type Way = "direct" | "haproxy" | "lab";

const roundTrips = 10_000;

const lacks = (bench: string, ...programs: string[]) =>
  programs.some((program) => skipped(!isInstalled(program), `${bench}, because ${program} is not installed`));

const portOf = (address: string) => Number(address.split(":")[1]);

/** HAProxy as a process of each node, which passes the port "front" on to the port "peer". */
const haproxyOfNode = {
  file: {
    path: "haproxy.cfg",
    text: `global
  maxconn 200
defaults
  mode tcp
  timeout connect 5s
  timeout client 5m
  timeout server 5m
listen front
  bind {front.listen}
  server peer {peer.listen}
`,
  },
  process: { run: ["haproxy", "-db", "-f", "haproxy.cfg"], listens: ["front"] },
};

/** The first round only warms up. */
const warm = (values: readonly number[]) => median(values.slice(1));

/** Measures the ways in turn, so that all meet the same machine. */
async function inTurns(measure: (way: Way) => Promise<number>) {
  const runs: Record<Way, number[]> = { direct: [], haproxy: [], lab: [] };
  const processorUs: number[] = [];
  for (let round = 0; round < 6; round++) {
    for (const way of ["direct", "haproxy", "lab"] as const) {
      const before = process.cpuUsage();
      runs[way].push(await measure(way));
      const { user, system } = process.cpuUsage(before);
      if (way === "lab") processorUs.push(user + system);
    }
  }
  return {
    direct: warm(runs.direct),
    haproxy: warm(runs.haproxy),
    lab: warm(runs.lab),
    labUs: warm(processorUs),
  };
}

const answering = String.raw`require("net").createServer({ noDelay: true }, (socket) =>
  socket.on("data", () => socket.write("$1\r\nv\r\n")).on("error", () => {})).listen({peer.listen.port}, "127.0.0.1")`;

/** A node's code, which returns the median of its round trips in microseconds. */
const asking = (port: number) => String.raw`
  const socket = require("net").connect({ port: ${port}, host: "127.0.0.1", noDelay: true });
  const times = [];
  let began;
  const ask = () => { began = performance.now(); socket.write("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n"); };
  ask();
  await new Promise((done) => socket.on("data", () => times.push(performance.now() - began) < ${roundTrips} ? ask() : done()));
  socket.destroy();
  return 1000 * times.sort((a, b) => a - b)[times.length >> 1];`;

export async function systemLatency(): Promise<void> {
  if (lacks("system-latency", "haproxy")) return;
  await using cluster = await SystemCluster.start({
    nodes: ["A", "B"],
    ports: { main: {}, front: {}, peer: { "between-nodes": "tcp", decode: "resp" } },
    files: [haproxyOfNode.file],
    processes: {
      server: { ...puppet(answering), listens: ["main", "peer"] },
      haproxy: haproxyOfNode.process,
    },
  });
  const { peer, front } = cluster.view("B").addresses;
  const addresses = { direct: peer!.listen, haproxy: front!.listen, lab: peer!.advertise! };
  const { direct, haproxy, lab, labUs } = await inTurns((way) =>
    cluster.do<number>("A", asking(portOf(addresses[way]))),
  );
  const sends = (await cluster.recorded("GET")).filter(({ type }) => type === "send");
  const recorded = sends.reduce((sum, { detail }) => sum + Number(detail?.["chunks"] ?? 1), 0);
  if (recorded !== 6 * roundTrips) throw new Error(`recorded ${recorded} of ${6 * roundTrips} requests`);
  report({
    bench: "system-latency",
    value: lab - direct,
    unit: "µs added",
    target: Number((2 * (haproxy - direct)).toFixed(1)),
    better: "lower",
    peer: { name: "HAProxy", value: haproxy - direct },
    detail: {
      directMicroseconds: Math.round(direct),
      labMicrosecondsEachChunk: Number((labUs / roundTrips / 2).toFixed(1)),
    },
  });
}

/**
 * The shipped system, whose peers dial this port instead of the lab's. The lab still starts its nodes, because
 * Linux shares out processor time by how a process was started.
 */
function etcdDialling(port: "peer" | "front"): SystemFile {
  const { path } = loadSystem("etcd");
  const file = parse(
    readFileSync(path, "utf8").replaceAll("{peer.advertise}", `{${port}.listen}`),
  ) as SystemFile;
  const direct = { ...file, driver: join(dirname(path), file.driver!), ports: { peer: {}, client: {} } };
  if (port === "peer") return direct;
  const etcd = { ...file.processes!["etcd"]!, listens: ["peer", "client"] };
  return {
    ...direct,
    ports: { ...direct.ports, front: {} },
    files: [haproxyOfNode.file],
    processes: { haproxy: haproxyOfNode.process, etcd },
  };
}

/** The clients have a process of their own, so that they take no turns with the lab's proxies. */
async function putsPerSecond(cluster: SystemCluster): Promise<number> {
  const ports = cluster.backend.info.nodes.map((node) =>
    portOf(cluster.view(node).addresses["client"]!.listen),
  );
  const words = [join(import.meta.dirname, "etcd-puts.ts"), ...ports.map(String)];
  return Number((await promisify(execFile)(process.execPath, words)).stdout);
}

export async function systemEtcd(): Promise<void> {
  if (lacks("system-etcd", "etcd", "haproxy")) return;
  await using cluster = await SystemCluster.start("etcd");
  await using plain = await SystemCluster.start(etcdDialling("peer"));
  await using proxied = await SystemCluster.start(etcdDialling("front"));
  const clusters = { direct: plain, haproxy: proxied, lab: cluster };
  const { direct, haproxy, lab } = await inTurns((way) => putsPerSecond(clusters[way]));
  await cluster.lab.recordAll();
  report({
    bench: "system-etcd",
    value: (100 * lab) / direct,
    unit: "% of the direct puts",
    target: 70,
    better: "higher",
    peer: { name: "HAProxy", value: (100 * haproxy) / direct },
    detail: { directPerSecond: Math.round(direct), recordedEvents: cluster.events.length },
  });
}
