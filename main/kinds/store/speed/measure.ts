/** Measures writes on clusters of several sizes, one cluster after the other. */
import { setTimeout as wait } from "node:timers/promises";
import { LabError } from "../../../../shared/contract/errors.ts";
import {
  measuredConsistencies,
  type SpeedPlan,
  type SpeedRow,
  type SpeedState,
  throughputClients,
} from "../../../../shared/contract/speed.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import { sendData } from "../lab/data.ts";
import { loopback } from "../../../lab/processes/ports.ts";
import { httpRequest, type LoadResult, runLoad } from "../../../speed/http-load.ts";
import { withPlainCluster } from "./plain-cluster.ts";

const value = "x".repeat(100);
const body = JSON.stringify({ value });
const startMs = 60_000;

/** Never rejects: the last state says how it ended. `onChange` gets every state, the first one at once. */
export async function measureSpeed(
  workerEntry: string,
  plan: SpeedPlan,
  cancel: AbortSignal,
  onChange: (state: SpeedState) => void,
): Promise<SpeedState> {
  let state: SpeedState = { status: "running", nodes: [...new Set(plan.nodes)], rows: [], words: "" };
  const change = (part: Partial<SpeedState>) => onChange((state = { ...state, ...part }));
  try {
    for (const count of state.nodes) {
      const cluster = count === 1 ? "1 node" : `${count} nodes`;
      change({ words: `Starting ${cluster}` });
      await withPlainCluster(workerEntry, count, async (ports, ended) => {
        const signal = AbortSignal.any([cancel, ended]);
        for (const consistency of measuredConsistencies) {
          await untilServing(ports, consistency, signal);
          change({ words: `Measuring ${consistency} writes on ${cluster}` });
          const row = await measure(ports, consistency, plan.seconds * 1_000, signal);
          change({ rows: [...state.rows, row] });
        }
      });
    }
    change({ status: "done", words: "" });
  } catch (error) {
    if (cancel.aborted) change({ status: "cancelled", words: "The measurement was cancelled." });
    else change({ status: "failed", words: messageOf(error) });
  }
  return state;
}

/** Waits until every node takes writes, and sees each node as an owner of some key, so that the ring is complete. */
async function untilServing(
  ports: readonly number[],
  consistency: SpeedRow["consistency"],
  signal: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + startMs;
  const needed = consistency === "strong" ? 1 : ports.length;
  for (const [index, port] of ports.entries()) {
    const target = { id: `node-${index + 1}`, address: `${loopback}:${port}` };
    const owners = new Set<string>();
    let problem = "Its ring is not complete.";
    for (let attempt = 0; owners.size < needed; attempt++) {
      signal.throwIfAborted();
      if (performance.now() > deadline)
        throw new LabError("timed_out", `${target.id} was not ready within ${startMs / 1_000} s. ${problem}`);
      try {
        const { replicas } = await sendData(target, {
          op: "put",
          key: `probe-${attempt}`,
          value,
          consistency,
        });
        for (const owner of replicas) owners.add(owner);
      } catch (error) {
        if (!(error instanceof LabError)) throw error;
        problem = error.message;
      }
      await wait(20);
    }
  }
}

async function measure(
  ports: readonly number[],
  consistency: SpeedRow["consistency"],
  ms: number,
  signal: AbortSignal,
): Promise<SpeedRow> {
  const request = (n: number, port: number) =>
    httpRequest("PUT", `/api/v1/data/key-${n % 1_000}?consistency=${consistency}`, port, body);
  const many = await runLoad({
    ports,
    connections: throughputClients,
    warmUpMs: 1.5 * ms,
    measureMs: ms,
    request,
    signal,
  });
  // Through each node in turn, because a leader answers sooner than a node that has to forward.
  const single: LoadResult[] = [];
  for (const port of ports)
    single.push(
      await runLoad({
        ports: [port],
        connections: 1,
        warmUpMs: 0,
        measureMs: ms / ports.length,
        request,
        signal,
      }),
    );
  const times = single.flatMap(({ latencyMs }) => latencyMs).sort((a, b) => a - b);
  const percentile = (share: number) => Number(times[Math.floor(share * times.length)]!.toFixed(2));
  return {
    nodes: ports.length,
    consistency,
    medianMs: percentile(0.5),
    p99Ms: percentile(0.99),
    writesPerSecond: Math.round(many.perSecond),
    failed: single.reduce((sum, { failed }) => sum + failed, many.failed),
  };
}
