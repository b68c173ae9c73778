/** Nodes as an orchestrator runs them: each start has a new address, and its name follows late. */
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { skipped } from "../../../skipped.ts";
import { BalancedLoad, metricOf } from "../balanced-load.ts";
import { hasNamespaces, type Machine, Machines } from "./machines.ts";

const nameLagMs = 30_000;
/** With more nodes than replicas, some writes are forwarded. */
const names = ["node-a", "node-b", "node-c", "node-d"];
const flags = [
  "--on-terminate=stay",
  "--shutdown-delay=1s",
  "--existing-cluster",
  // On a busy machine, a flush can take longer than the usual election timeout.
  '--replication={"raft": {"electionTimeout": "1s"}}',
  "--seed-node=node-a:8081,node-b:8081,node-c:8081",
];

it.skipIf(skipped(!hasNamespaces, "network namespaces need Linux, root and iproute2"))(
  "a cold start, a rolling restart and a machine that vanishes refuse no write through a ready node, and move no key",
  { timeout: 600_000 },
  async () => {
    const machines = new Machines();
    onTestFinished(() => machines.end());
    const running = new Map<string, Machine>();
    const start = async (name: string, load: BalancedLoad) => {
      const machine = await machines.start(name, flags);
      running.set(name, machine);
      load.add(machine);
      await sleep(nameLagMs);
      machine.publish();
      await machine.untilReady();
    };
    const moved = () =>
      Promise.all(running.values().map((node) => metricOf(node, "lightcone_keys_handed_over_total")));

    const rolling = new BalancedLoad(50);
    await Promise.all(names.map((name) => start(name, rolling)));
    await rolling.moreWrites(100);
    for (const name of names) {
      const old = running.get(name)!;
      old.process.kill("SIGTERM");
      expect(await once(old.process, "close")).toEqual([0, null]);
      old.unplug();
      await start(name, rolling);
    }
    await rolling.end();
    expect(rolling.failures, machines.log).toEqual([]);

    const lost = running.get("node-c")!;
    lost.unplug();
    lost.process.kill("SIGKILL");
    await once(lost.process, "close");
    const after = new BalancedLoad(50, "after");
    await start("node-c", after);
    for (const machine of running.values()) if (machine.id !== "node-c") after.add(machine);
    await after.moreWrites(100);
    await after.end();
    expect(after.failures, machines.log).toEqual([]);

    const replaced = running.get("node-c")!;
    expect((await replaced.request("PUT", "/api/v1/data/k?w=all", { value: "v" })).status).toBe(200);
    expect([...(await rolling.missingAt(replaced)), ...(await after.missingAt(replaced))]).toEqual([]);
    expect(await moved()).toEqual([0, 0, 0, 0]);
  },
);
