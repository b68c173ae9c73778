/** Pauses and kills reach all processes of a program, and none of them outlives the lab. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { processesInPs } from "../../../../main/lab/hosting/process-table.ts";
import { eventually } from "../../../eventually.ts";
import { ProgramCluster, puppet } from "../../kinds/program/lab/cluster.ts";
import { untilAll } from "./process-states.ts";

/** A wrapper script, as many solutions have one. */
const wrapped = ["sh", "-c", '"$@"; exit', "wrapper", ...puppet];
/** A child, and a daemon whose parent has ended. A stranger is a child with its own session and no environment. */
const family = (hasStranger: boolean) => `const { spawn, execSync } = require("child_process");
  const sleeper = (options) => spawn("/bin/sleep", ["600"], { stdio: "ignore", ...options }).pid;
  const daemon = Number(execSync("setsid sleep 600 </dev/null >/dev/null 2>&1 & echo $!"));
  return { folder: process.cwd(), pids: [process.ppid, process.pid, sleeper(), daemon,
    ${hasStranger ? "sleeper({ detached: true, env: {} })" : ""}] };`;
interface Family {
  readonly folder: string;
  readonly pids: number[];
}

describe.skipIf(process.platform !== "linux").concurrent("the processes of a program", () => {
  it("are paused, resumed and killed together, without those of another node", async () => {
    const cluster = await ProgramCluster.start({ command: wrapped }, { nodes: 2 });
    const [own, other] = await Promise.all(
      ["n0", "n1"].map((node) => cluster.do<Family>(node, family(true))),
    );
    const [pids, others] = [own!.pids, other!.pids];
    try {
      await cluster.lab.faults.pause("n0");
      await untilAll(pids, "paused");
      await cluster.lab.faults.resume("n0");
      await untilAll(pids, "running");
      await cluster.lab.faults.kill("n0");
      await untilAll(pids, "ended");
      await untilAll(others, "running");
    } finally {
      await cluster.close();
    }
    await untilAll(others, "ended");
    expect(existsSync(own!.folder)).toBe(false);
  });

  it("end with a lab that is killed, even when they are paused", async () => {
    const code = `import { ProgramCluster } from ${JSON.stringify(new URL("../../kinds/program/lab/cluster.ts", import.meta.url).href)};
      const cluster = await ProgramCluster.start({ command: ${JSON.stringify(wrapped)} }, { isRun: true });
      const family = await cluster.do("n0", ${JSON.stringify(family(false))});
      await cluster.lab.faults.pause("n0");
      console.log(JSON.stringify(family));`;
    const lab = spawn(process.execPath, ["--input-type=module", "-e", code], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const { pids, folder } = JSON.parse(String(await once(lab.stdout, "data"))) as Family;
    await untilAll(pids, "paused");
    lab.kill("SIGKILL");
    await untilAll(pids, "ended");
    await eventually(() => expect(existsSync(folder)).toBe(false));
  });
});

it("reads the processes of macOS from ps, without those that have ended", () => {
  const output = [
    "    1     0     1 Ss   Mon Mar  2 08:00:01 2026",
    "  812     1   812 Z+   Mon Mar  2 09:10:00 2026",
    "40213   812 40213 T    Tue Mar 10 09:10:11 2026",
  ];
  expect(processesInPs(`${output.join("\n")}\n`)).toEqual([
    { pid: 1, parent: 0, group: 1, startedAt: new Date(2026, 2, 2, 8, 0, 1).getTime() },
    { pid: 40213, parent: 812, group: 40213, startedAt: new Date(2026, 2, 10, 9, 10, 11).getTime() },
  ]);
});
