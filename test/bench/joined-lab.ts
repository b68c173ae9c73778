/**
 * A lab that has joined three nodes under a steady load, with one client that follows its events. The keys are always
 * the same, so whatever grows, grows with time. Each minute gives a line of its own, before the result.
 */
import { execFileSync } from "node:child_process";
import { Agent, request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "../../main/client/main.ts";
import { announcedLab } from "../../main/web/running.ts";
import { cliEntry } from "../entries.ts";
import { until, withCluster, withProcesses } from "./processes.ts";
import { report } from "./report.ts";

const bench = "joined-lab-hour";
const minutes = 60;
const keys = 1_000;
/** 50 operations a second. They are sent in bursts, which costs less processor time. */
const burst = ["PUT", "GET", "PUT", "GET", "PUT", "GET", "PUT", "GET", "DELETE", "strong PUT"];
const burstEveryMs = 200;

const megabytes = (bytes: number) => Math.round(bytes / 2 ** 20);
const residentMegabytes = (pid: number) =>
  megabytes(1_024 * Number(execFileSync("ps", ["-o", "rss=", "-p", String(pid)])));

class SteadyLoad {
  operations = 0;
  failed = 0;
  readonly #ports: readonly number[];
  readonly #agent = new Agent({ keepAlive: true });
  readonly #timer = setInterval(() => burst.forEach((kind) => this.#send(kind)), burstEveryMs);

  constructor(ports: readonly number[]) {
    this.#ports = ports;
  }

  end(): void {
    clearInterval(this.#timer);
    this.#agent.destroy();
  }

  #send(kind: string): void {
    const number = this.operations++;
    const method = kind.split(" ").at(-1)!;
    const query = kind.startsWith("strong") ? "?consistency=strong" : "";
    const path = `/api/v1/data/key-${Math.floor(Math.random() * keys)}${query}`;
    const port = this.#ports[number % this.#ports.length]!;
    request({ host: "127.0.0.1", port, method, path, agent: this.#agent }, (response) => {
      if (![200, 404].includes(response.resume().statusCode!)) this.failed += 1;
    })
      .on("error", () => (this.failed += 1))
      .end(method === "PUT" ? JSON.stringify({ value: String(number).padEnd(100, ".") }) : undefined);
  }
}

export const joinedLab = (): Promise<void> =>
  withCluster(3, ["--preset=lan"], (ports, pids) =>
    withProcesses(async (dataDir, start) => {
      const flags = ["--no-open", `--join=127.0.0.1:${ports[0]}`, `--data-dir=${dataDir}`];
      const { pid } = start(process.execPath, [cliEntry, "lab", ...flags]);
      await until("the lab's address", 60_000, async () => announcedLab(dataDir) !== null);
      const lab = await connect({ dataDir });
      let followed = 0;
      let gaps = 0;
      lab.on("events", ({ events }) => {
        followed += events.length;
        gaps += events.filter(({ name }) => name === "gap").length;
      });
      const load = new SteadyLoad(ports);
      const begin = performance.now();
      const memory: number[] = [];
      try {
        for (let minute = 1; minute <= minutes; minute++) {
          await sleep(begin + minute * 60_000 - performance.now());
          const { session } = await lab.call("lab.state");
          memory.push(residentMegabytes(pid!));
          const sizes = {
            labMB: memory.at(-1),
            nodesMB: pids.map(residentMegabytes),
            sessionMB: megabytes(session.bytes),
          };
          const { operations, failed } = load;
          const counts = { events: session.events, followed, gaps, operations, failed };
          process.stdout.write(`${JSON.stringify({ bench, minute, ...sizes, ...counts })}\n`);
        }
      } finally {
        load.end();
        lab.close();
      }
      report({
        bench,
        value: Math.max(...memory),
        unit: "MB",
        target: 300,
        better: "lower",
        detail: { afterHalfMB: memory[minutes / 2 - 1], atEndMB: memory.at(-1), failed: load.failed, gaps },
      });
    }),
  );
