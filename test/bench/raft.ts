/** Raft: the core alone, elections in a simulation, and the loss of a real leader. Strong puts and gets are in ./put. */
import { once } from "node:events";
import type { raftStatus } from "../../main/kinds/store/worker/raft-view.ts";
import { Group, timeout } from "../shared/kinds/store/raft/group.ts";
import { answerOf, freePorts, nodeArgs, until, withProcesses } from "./processes.ts";
import { median, percentile, report } from "./report.ts";

/** Three members in memory. Each proposal is committed before the next one is made. */
export function raftCore(): Promise<void> {
  const proposals = 200_000;
  const group = new Group("abc").elect("a");
  const command = "x".repeat(100);
  const start = performance.now();
  for (let i = 0; i < proposals; i++) group.write("a", command);
  const value = group.applied("a").length / ((performance.now() - start) / 1_000);
  report({ bench: "raft-core", value, unit: "proposals/s", target: 30_000, better: "higher" });
  return Promise.resolve();
}

/** The leader dies, and links take 1 ms. The vote was split when the next leader is not that of the next term. */
export function splitVotes(): Promise<void> {
  const elections = 1_000;
  for (const voters of ["abc", "abcde"]) {
    let split = 0;
    for (let seed = 1; seed <= elections; seed++) {
      const group = new Group(voters, { seed }).elect("a");
      group.run(timeout);
      group.members.delete("a");
      group.run(100 * timeout, () => group.leaders !== "");
      if (group.at(group.leaders).term > 2) split += 1;
    }
    const detail = { voters: voters.length, elections };
    report({
      bench: "raft-split-votes",
      value: (100 * split) / elections,
      unit: "%",
      target: 1,
      better: "lower",
      detail,
    });
  }
  return Promise.resolve();
}

/** The index of the port whose node leads three voters that are up to date. */
export async function steadyLeader(ports: readonly number[]): Promise<number> {
  let leader = -1;
  await until("a leader of three voters", 30_000, async () => {
    const answers = await Promise.all(
      ports.map((port) => answerOf<Partial<ReturnType<typeof raftStatus>>>(port, "/api/v1/raft")),
    );
    const views = answers.map((answer) => answer?.groups?.[0]);
    leader = views.findIndex((view) => view?.role === "leader");
    return views.every(
      (view) => view?.leader && view.voters.length === 3 && view.log.commit === views[leader]?.log.last,
    );
  });
  return leader;
}

async function put(port: number): Promise<boolean> {
  const answer = await fetch(`http://127.0.0.1:${port}/api/v1/data/k`, {
    method: "PUT",
    body: '{"value": "v"}',
  });
  await answer.text();
  return answer.ok;
}

/** From SIGKILL of the leader, just after a write, to the next acknowledged write through a follower. */
async function failoverWith(timers: string, target: number): Promise<void> {
  const kills = 15;
  const ports = await freePorts(3);
  const flag = `--replication=${JSON.stringify({ consistency: "strong", raft: { timers } })}`;
  const times: number[] = [];
  await withProcesses(async (dir, start) => {
    const startNode = (index: number) => start(process.execPath, [...nodeArgs(index, ports, dir), flag]);
    const nodes = ports.map((_, index) => startNode(index));
    while (times.length < kills) {
      const leader = await steadyLeader(ports);
      const follower = ports[(leader + 1) % 3]!;
      await put(follower);
      const gone = once(nodes[leader]!, "exit");
      nodes[leader]!.kill("SIGKILL");
      times.push(await until("a write", 10_000, () => put(follower)));
      await gone;
      nodes[leader] = startNode(leader);
    }
  });
  const detail = { timers, kills, worstMs: Math.round(percentile(times, 1)) };
  report({ bench: "raft-failover", value: median(times), unit: "ms", target, better: "lower", detail });
}

export async function failover(): Promise<void> {
  await failoverWith("default", 400);
  await failoverWith("fast", 150);
}
