/** Faults reach every process of a server, and nothing of it outlives the lab. */
import { existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { describe, expect, it } from "vitest";
import { isFree } from "../../../../../main/lab/processes/ports.ts";
import { eventually } from "../../../../eventually.ts";
import { stateOf, untilAll } from "../../../lab/hosting/process-states.ts";
import { shell, SystemCluster } from "./cluster.ts";
import { labThat } from "./lab-process.ts";

/** A child with its own session, no variables and no mark, as PostgreSQL has them. Its pid goes into a file. */
const stranger = "setsid env -i sleep 600 3<&- & echo $! >> pids;";
const pidsIn = (folder: string) => readFileSync(`${folder}/pids`, "utf8").trim().split("\n").map(Number);

describe.skipIf(process.platform !== "linux").concurrent("the processes of a server", () => {
  it("are paused and killed together, also while they fork", async () => {
    const forking = shell(`setsid env -i sh -c 'for i in $(seq 300); do ${stranger} done; wait' 3<&- & wait`);
    await using cluster = await SystemCluster.start({ ports: {}, processes: { server: forking } });
    const { folder } = cluster.view("A");
    await eventually(() => expect(pidsIn(folder).length).toBeGreaterThan(3));
    await cluster.lab.faults.pause("A");
    await untilAll(pidsIn(folder), "paused");
    await cluster.lab.faults.resume("A");
    await cluster.lab.faults.kill("A");
    expect(new Set(pidsIn(folder).map(stateOf))).toEqual(new Set(["ended"]));
  });

  it("end with a lab that is killed, when they run, are paused, or are being set up", async () => {
    const family = shell(`echo $$ >> pids; ${stranger} echo born; wait`);
    const system = {
      nodes: ["A", "B", "C"],
      setup: [{ ...family, only: ["C"] }],
      processes: { server: { ...family, env: { PORT: "{main.listen}" }, listens: [] } },
    };
    const { lab, result: views } = await labThat<ReturnType<SystemCluster["view"]>[]>(
      system,
      `const nodes = ["A", "B", "C"];
      cluster.lab.start(nodes);
      await until(() => nodes.every((node) => cluster.view(node)?.log.at(-1)?.text === "born"));
      await until(() => cluster.state("B").status === "running");
      await cluster.lab.faults.pause("B");
      return nodes.map((node) => cluster.view(node));`,
    );
    const pids = views.flatMap(({ folder }) => pidsIn(folder));
    lab.kill("SIGKILL");
    expect(pids).toHaveLength(6);
    await untilAll(pids, "ended");
    await eventually(() => expect(existsSync(dirname(views[0]!.folder))).toBe(false));
    const port = Number(views[0]!.addresses["main"]!.advertise!.split(":")[1]);
    await eventually(async () => expect(await isFree(port)).toBe(true));
  });

  it("end with a lab that closes during their set-up", async () => {
    const cluster = new SystemCluster({
      nodes: ["A", "B"],
      setup: [
        { ...shell(`${stranger} wait`), only: ["A"] },
        { run: ["true"], only: ["B"], needs: ["A"] },
      ],
    });
    const started = cluster.lab.start(["A", "B"]);
    const pids = await eventually(() => pidsIn(cluster.view("A").folder));
    await cluster.close();
    await started;
    expect([pids.map(stateOf), existsSync(dirname(cluster.view("A").folder))]).toEqual([["ended"], false]);
    expect(cluster.notices).toEqual([]);
  });
});
