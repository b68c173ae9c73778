/** What a put costs when its key has a long past: many idempotency keys, or many siblings. It needs Linux's /proc. */
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { absentKey, type KeyState, liveVersions, sync, write } from "../../shared/clock/dotted.ts";
import { asNodeId } from "../../shared/ids.ts";
import { patient } from "../main/worker/cluster.ts";
import { withCluster } from "./processes.ts";
import { median, report } from "./report.ts";

const value = "x".repeat(100);
const flags = [patient, "--request-timeout=20s"];
const tickMs = 10;
/** So many clients write the past of a key. */
const fillingClients = 10;

type Sort = "plain" | "idempotent" | "siblings";

/** One client writes the key of this name through the nodes in turn, so each put has a flush of its own. */
async function put(ports: readonly number[], sort: Sort, count: number): Promise<void> {
  for (let n = 0; n < count; n++) {
    const answer = await fetch(`http://127.0.0.1:${ports[n % ports.length]}/api/v1/data/${sort}?w=all`, {
      method: "PUT",
      headers: sort === "idempotent" ? { "Idempotency-Key": randomUUID() } : {},
      body: JSON.stringify(sort === "siblings" ? { value, context: {} } : { value }),
    });
    const text = await answer.text();
    if (!answer.ok) throw new Error(text);
  }
}

async function totalsOf(port: number, pid: number) {
  const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ");
  return {
    writtenBytes: Number(/^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, "utf8"))![1]),
    sentBytes: Number(/^lightcone_peer_bytes_sent_total (\d+)/m.exec(metrics)![1]),
    cpuMs: (Number(stat[11]) + Number(stat[12])) * tickMs,
  };
}

/** The mean cost of `count` puts after `past` others, on the node where it is highest. */
async function costOf(
  ports: readonly number[],
  pids: readonly number[],
  sort: Sort,
  past: number,
  count: number,
) {
  const totals = () => Promise.all(ports.map((port, index) => totalsOf(port, pids[index]!)));
  await Promise.all(Array.from({ length: fillingClients }, () => put(ports, sort, past / fillingClients)));
  const before = await totals();
  await put(ports, sort, count);
  const after = await totals();
  const perPut = (name: keyof (typeof after)[number]) =>
    Number(
      (Math.max(...after.map((each, index) => each[name] - before[index]![name])) / count).toPrecision(3),
    );
  return { writtenBytes: perPut("writtenBytes"), sentBytes: perPut("sentBytes"), cpuMs: perPut("cpuMs") };
}

export function hotIdempotent(): Promise<void> {
  return withCluster(3, flags, async (ports, pids) => {
    const plain = await costOf(ports, pids, "plain", 1_000, 300);
    const idempotent = await costOf(ports, pids, "idempotent", 2_000, 300);
    report({
      bench: "hot-idempotent",
      value: idempotent.writtenBytes / plain.writtenBytes,
      unit: "times the bytes that a plain put writes",
      target: 2,
      better: "lower",
      detail: { plain, idempotent },
    });
  });
}

const blind = (state: KeyState, node: string, counter: number) =>
  write(state, { dot: { node: asNodeId(node), counter }, value, at: counter }, {});

/** The processor time to merge and read two states with so many common siblings, and one of their own each. */
function mergeMs(siblings: number): number {
  let common = absentKey;
  for (let n = 1; n <= siblings; n++) common = blind(common, `node-${n % 3}`, n);
  const [a, b] = ["node-1", "node-2"].map((node) => blind(structuredClone(common), node, siblings + 1));
  const merges = 80_000 / siblings;
  const times = Array.from({ length: 5 }, () => {
    const start = process.cpuUsage();
    for (let n = 0; n < merges; n++) liveVersions(sync(a!, b!));
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1_000 / merges;
  });
  return Number(median(times).toPrecision(3));
}

/** A linear merge of ten times the siblings takes ten times as long, and a quadratic one a hundred times. */
export async function hotSiblings(): Promise<void> {
  const [mergeOf4000Ms, mergeOf400Ms] = [mergeMs(4_000), mergeMs(400)];
  const putAt1200 = await withCluster(3, flags, (ports, pids) => costOf(ports, pids, "siblings", 1_170, 60));
  report({
    bench: "hot-siblings",
    value: mergeOf4000Ms / mergeOf400Ms,
    unit: "times as long for ten times the siblings",
    target: 20,
    better: "lower",
    detail: { mergeOf400Ms, mergeOf4000Ms, putAt1200 },
  });
}
