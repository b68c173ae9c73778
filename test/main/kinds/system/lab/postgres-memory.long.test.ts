/** What a killed PostgreSQL leaves behind, with its usual settings. */
import { existsSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { loadSystem } from "../../../../../main/kinds/system/lab/load.ts";
import { missingPrograms } from "../../../../../main/kinds/system/lab/programs.ts";
import { eventually } from "../../../../eventually.ts";
import { labThat } from "./lab-process.ts";

const hasPostgres = process.platform === "linux" && missingPrograms(loadSystem("postgres")).length === 0;

describe.skipIf(!hasPostgres)("a killed PostgreSQL", () => {
  const { programs } = loadSystem("postgres").system;
  const flags = ["listen_addresses=127.0.0.1", "port={main.listen.port}", "unix_socket_directories="];
  const system = {
    programs,
    root: false,
    "ready-within": "2min",
    setup: [{ run: ["initdb", "-D", "data", "-A", "trust", "--no-sync", "--locale=C"] }],
    processes: { postgres: { run: ["postgres", "-D", "data", ...flags.map((flag) => `--${flag}`)] } },
  };

  it.each(["closes", "is killed"])(
    "starts again, and leaves no shared memory when the lab %s",
    async (how) => {
      const { lab, result } = await labThat<{ maps: string; pid: number }>(
        system,
        `await cluster.lab.start(["A"]);
      await cluster.lab.faults.restart("A", "keep");
      await until(() => cluster.view("A").log.some(({ text }) => text.includes("automatic recovery")));
      await cluster.lab.faults.pause("A");
      process.on("SIGTERM", () => cluster.close().then(() => process.exit()));
      const { pid } = cluster.state("A");
      return { pid, maps: process.getBuiltinModule("fs").readFileSync("/proc/" + pid + "/maps", "utf8") };`,
      );
      const files = result.maps.match(/\/dev\/shm\/\S+/g)!;
      const hasSegment = () =>
        new RegExp(`^(?: *\\S+ ){4} *${result.pid} `, "m").test(readFileSync("/proc/sysvipc/shm", "utf8"));
      expect([files.every((file) => existsSync(file)), hasSegment()]).toEqual([true, true]);
      lab.kill(how === "closes" ? "SIGTERM" : "SIGKILL");
      await eventually(() =>
        expect([files.some((file) => existsSync(file)), hasSegment()]).toEqual([false, false]),
      );
    },
  );
});
