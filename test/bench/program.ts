/** The host of programs: how many messages it carries and records, and how much time it adds to a request. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { ProgramCluster } from "../main/kinds/program/lab/cluster.ts";
import { inPairs, median, percentile, report } from "./report.ts";

const command = [process.execPath, join(import.meta.dirname, "relay.mjs")];
const nodes = 10;
/** Together they stay within the limit of a run's recording. */
const [clients, requestsEach, hops] = [200, 24, 60];
const echoes = 500;

export async function programMessages(): Promise<void> {
  await using cluster = await ProgramCluster.start({ command }, { nodes, isRun: true });
  const [from, cpuFrom] = [performance.now(), process.cpuUsage()];
  await Promise.all(
    Array.from({ length: clients }, async (_, client) => {
      for (let request = 0; request < requestsEach; request++)
        await cluster.call(`n${client % nodes}`, { kind: "relay", hops });
    }),
  );
  await cluster.lab.recordAll();
  const seconds = (performance.now() - from) / 1_000;
  const { user, system } = process.cpuUsage(cpuFrom);
  const messages = clients * requestsEach * hops;
  const recorded = cluster.events.filter(({ type }) => type === "receive").length;
  if (recorded !== messages) throw new Error(`recorded ${recorded} of ${messages} messages`);
  report({
    bench: "program-messages",
    value: messages / seconds,
    unit: "messages/s",
    target: 30_000,
    better: "higher",
    detail: {
      hostMicrosecondsEach: Math.round((user + system) / messages),
      megabytes: Math.round(process.memoryUsage.rss() / 2 ** 20),
    },
  });
}

/** The median time of an echo, at up to a thousand a second. */
async function medianOf(echo: () => Promise<unknown>): Promise<number> {
  const times: number[] = [];
  while (times.length < echoes) {
    const from = performance.now();
    await echo();
    times.push(performance.now() - from);
    await wait(1);
  }
  return median(times);
}

/** By how much messages with a latency of 100 ms are late, at 2,000 a second. */
async function lateness(): Promise<number[]> {
  await using cluster = await ProgramCluster.start({ command, latency: 100 }, { nodes: 2 });
  const requests = Array.from({ length: 200 }, async (_, index) => {
    await wait(index / 2);
    await cluster.call("n0", { kind: "relay", hops: 20 });
  });
  await Promise.all(requests);
  const byMessage = Map.groupBy(await cluster.recorded("RELAY"), ({ message }) => message);
  return Array.from(byMessage.values(), ([send, receive]) => receive!.at - send!.at - 100);
}

export async function programLatency(): Promise<void> {
  const late = await lateness();
  await using cluster = await ProgramCluster.start({ command }, { isRun: true });
  const direct = spawn(command[0]!, command.slice(1), { stdio: ["pipe", "pipe", "inherit"] });
  const line = `${JSON.stringify({ src: "c1", dest: "n0", body: { type: "echo", echo: "hi", msg_id: 1 } })}\n`;
  const overPipe = () => {
    direct.stdin.write(line);
    return once(direct.stdout, "data");
  };
  const runs = await inPairs(
    () => medianOf(() => cluster.call("n0", { kind: "echo", echo: "hi" })),
    () => medianOf(overPipe),
  ).finally(() => direct.kill());
  const [own, peer] = [median(runs.own), median(runs.peer)];
  report({
    bench: "program-latency",
    value: own - peer,
    unit: "ms added",
    target: 1,
    better: "lower",
    peer: { name: "a direct pipe", value: peer },
    detail: {
      lateAt100msMedian: Number(median(late).toFixed(2)),
      lateAt100msP99: Number(percentile(late, 0.99).toFixed(2)),
    },
  });
}
