/** The shipped systems: each scenario ten times, the storms, and every operation of the drivers. */
import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import type { SystemOperation } from "../../shared/kinds/system/types.ts";
import { isServerMissing } from "../installed.ts";
import { SystemCluster } from "../main/kinds/system/lab/cluster.ts";
import { complaintsOf, lessons, lightcone } from "./system-runs.ts";

const awkward = `it's "größer"\r\n$1 \\ ;`;
const patiently = { timeout: 60_000 };

async function outcomeOf(cluster: SystemCluster, node: string, operation: SystemOperation) {
  const outcome = await cluster.backend.invoke(node, "test", operation);
  return outcome.ok ? outcome.value : outcome.definite ? "no effect" : "unknown";
}

/** The addresses on which these processes listen. etcd also has a unix datagram socket, to write to systemd's journal. */
function listeningOf(pids: readonly number[]): string[] {
  return execFileSync("ss", ["-Hlnp", "--tcp", "--udp", "--unix"], { encoding: "utf8" })
    .split("\n")
    .filter((line) => !line.startsWith("u_dgr"))
    .filter((line) => pids.some((pid) => line.includes(`pid=${pid},`)))
    .map((line) => line.split(/\s+/u)[4]!);
}

for (const lesson of lessons) {
  const { system } = lesson;
  describe.skipIf(isServerMissing(system))(system, () => {
    it(`${lesson.name} and its cure give their verdicts in 10 of 10 runs`, async () => {
      for (let run = 1; run <= 10; run += 1) expect(await complaintsOf(lesson), `run ${run}`).toEqual([]);
    });

    it("returns what was written, also after a kill", async () => {
      await using cluster = await SystemCluster.start(system);
      const ask = (operation: SystemOperation) => outcomeOf(cluster, "A", operation);
      expect(await ask({ f: "get", key: awkward })).toBeNull();
      for (const value of [3, "3", "", { list: [1] }, awkward]) {
        expect(await ask({ f: "put", key: awkward, value })).toBeNull();
        expect(await ask({ f: "get", key: awkward })).toEqual(value);
      }
      await ask({ f: "delete", key: awkward });
      expect(await ask({ f: "get", key: awkward })).toBeNull();
      expect(await ask({ f: "read" })).toEqual([]);
      for (const value of [1, awkward, 1]) await ask({ f: "add", value });
      await cluster.lab.faults.kill("A");
      await cluster.lab.faults.restart("A", "keep");
      const elements = async () => new Set([await ask({ f: "read" })].flat());
      await expect.poll(elements, patiently).toEqual(new Set([1, awkward]));
    });

    it.runIf(process.platform === "linux")(
      "listens only on the ports that the lab has given it",
      async () => {
        await using cluster = await SystemCluster.start(system);
        for (const node of cluster.backend.info.nodes) {
          const { pids, addresses } = cluster.view(node);
          const given = Object.values(addresses).map(({ listen }) => listen);
          expect(listeningOf(Object.values(pids)).toSorted()).toEqual(given.toSorted());
        }
      },
    );

    it.runIf(system === "etcd")("compares and sets, and hands over the lead", async () => {
      await using cluster = await SystemCluster.start(system);
      const cas = (from: string | null, to: string) =>
        outcomeOf(cluster, "A", { f: "cas", key: "k", value: [from, to] });
      expect([await cas(null, "1"), await cas(null, "2"), await cas("2", "3"), await cas("1", "4")]).toEqual([
        true,
        false,
        false,
        true,
      ]);
      for (const node of ["B", "C"]) {
        await expect.poll(() => outcomeOf(cluster, node, { f: "lead" }), patiently).toBeNull();
        await expect.poll(() => cluster.view(node).role, patiently).toBe("leader");
      }
    });

    it.runIf(system === "postgres")("a standby refuses writes until it is promoted", async () => {
      await using cluster = await SystemCluster.start(system);
      expect(await outcomeOf(cluster, "B", { f: "add", value: 1 })).toBe("no effect");
      expect(await outcomeOf(cluster, "B", { f: "promote" })).toBe(true);
      expect(await outcomeOf(cluster, "B", { f: "add", value: 1 })).toBeNull();
    });

    it.runIf(system === "postgres")(
      "a commit whose wait for the standby is cancelled is unknown",
      async () => {
        await using cluster = await SystemCluster.start(system);
        const port = cluster.view("A").addresses["sql"]!.listen.split(":")[1]!;
        const psql = (statement: string) =>
          execFileSync("psql", ["-XAt", "-h127.0.0.1", `-p${port}`, "-Ulab", "postgres", "-c", statement], {
            encoding: "utf8",
            env: { ...process.env, PGPASSWORD: cluster.backend.password },
          }).trim();
        psql("alter system set synchronous_standby_names = 'absent'");
        psql("select pg_reload_conf()");
        await expect.poll(() => psql("show synchronous_standby_names"), patiently).toBe("absent");
        const outcome = cluster.backend.invoke("A", "test", { f: "add", value: 1 });
        const cancel = "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'";
        await expect.poll(() => psql(cancel), patiently).toBe("t");
        expect(await outcome).toMatchObject({
          ok: false,
          definite: false,
          message: expect.stringContaining("canceling wait") as string,
        });
      },
    );

    it.runIf(system === "etcd")("storm-etcd holds", async () => {
      const { code, said } = await lightcone("hunt", "storm-etcd", "--seeds", "1..5");
      expect(code, said).toBe(0);
    });

    it.runIf(system === "redis-sentinel")("storm-redis-sentinel finds lost writes", async () => {
      const { code, said } = await lightcone(
        "hunt",
        "storm-redis-sentinel",
        "--seeds",
        "1..10",
        "--minimise",
        "0",
      );
      expect([code, said]).toEqual([1, expect.stringMatching(/was acknowledged and is lost/u)]);
    });
  });
}
