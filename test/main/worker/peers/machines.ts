/**
 * Machines for nodes. Each is a network namespace without a route out, and each start gets a new address. Names come
 * from a hosts file that only these nodes see, and change when the test says so.
 */
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseJson } from "../../../../shared/text/json.ts";
import { workerEntry } from "../../../entries.ts";
import type { Served } from "../balanced-load.ts";
import { eventually } from "../cluster.ts";

const trial =
  "ip link add br0 type bridge && ip link add v0 type veth peer name v1 && mount --bind /etc/hosts /etc/hosts && nsenter -V";
export const hasNamespaces = spawnSync("unshare", ["--net", "--mount", "sh", "-c", trial]).status === 0;

/** Runs a script in the network of this process. */
const run = (pid: number, script: string) =>
  execFileSync("nsenter", [`--target=${pid}`, "--net", "sh", "-ec", script]);

/** Leads from a socket file, which the test can reach, to the node on this machine. */
const relay = `net.createServer((near) => {
  const far = net.connect(8081, "127.0.0.1");
  stream.pipeline(near, far, near, () => undefined);
}).listen(process.argv[1])`;

export interface Machine extends Served {
  /** Makes the node's name lead to this machine. */
  publish(): void;
  untilReady(): Promise<void>;
  /** Whatever is sent to its address from now on gets no answer. */
  unplug(): void;
}

export class Machines {
  /** What all nodes have said. */
  log = "";
  readonly #root = mkdtempSync(join(tmpdir(), "lightcone-machines-"));
  readonly #hosts = join(this.#root, "hosts");
  readonly #children: { readonly child: ChildProcess; readonly closed: Promise<unknown> }[] = [];
  readonly #addresses = new Map<string, string>();
  #hub: Promise<number> | undefined;
  #count = 1;

  /** Starts the node on a new machine, with the disk that it had before. */
  async start(id: string, flags: readonly string[]): Promise<Machine> {
    const hub = await (this.#hub ??= this.#openHub());
    const number = (this.#count += 1);
    const machine = await this.#namespace();
    run(hub, `ip link add v${number} master br0 up type veth peer eth0 netns ${machine}`);
    run(machine, `ip addr add 10.77.0.${number}/24 dev eth0; ip link set eth0 up`);
    const node = (...args: string[]) =>
      this.#launch("nsenter", `--target=${machine}`, "--net", "--mount", process.execPath, ...args);
    const socketPath = join(this.#root, `${number}.socket`);
    node("--eval", relay, socketPath);
    const own = [`--node-id=${id}`, `--data-dir=${join(this.#root, id)}`, `--advertise=${id}:8081`];
    const ask: Served["request"] = (method, path, body) => call(socketPath, method, path, body);
    return {
      id,
      process: node(workerEntry, ...own, "--host=0.0.0.0", "--log-format=json", ...flags),
      request: ask,
      publish: () => {
        this.#addresses.set(id, `10.77.0.${number}`);
        this.#writeHosts();
      },
      untilReady: async () =>
        void (await eventually(
          `${id} to be ready`,
          async () => (await ask("GET", "/readyz")).status === 200,
        )),
      unplug: () => void run(hub, `ip link del v${number}`),
    };
  }

  async end(): Promise<void> {
    for (const { child } of this.#children) child.kill("SIGKILL");
    await Promise.all(this.#children.map(({ closed }) => closed));
    rmSync(this.#root, { recursive: true, force: true });
  }

  async #openHub(): Promise<number> {
    this.#writeHosts();
    const hub = await this.#namespace();
    run(hub, "ip link add br0 up type bridge");
    return hub;
  }

  #writeHosts(): void {
    writeFileSync(
      this.#hosts,
      [...this.#addresses].map(([host, address]) => `${address} ${host}\n`).join(""),
    );
  }

  #launch(command: string, ...args: string[]) {
    const env = { ...process.env, LIGHTCONE_SECRET: "only for this test" };
    const child = spawn(command, args, { stdio: ["pipe", "pipe", "pipe"], env });
    child.stderr.on("data", (text) => (this.log += String(text)));
    this.#children.push({ child, closed: once(child, "close") });
    return child;
  }

  /** A process that holds new namespaces. */
  async #namespace(): Promise<number> {
    const script = 'mount --bind "$0" /etc/hosts && ip link set lo up && echo && exec cat';
    const holder = this.#launch("unshare", "--net", "--mount", "sh", "-c", script, this.#hosts);
    await once(holder.stdout, "data");
    return holder.pid!;
  }
}

async function call(
  socketPath: string,
  method: string,
  path: string,
  sent: unknown,
): ReturnType<Served["request"]> {
  const asked = request({ socketPath, method, path, agent: false, headers: { Connection: "close" } });
  const [answer] = (await once(asked.end(JSON.stringify(sent)), "response")) as [IncomingMessage];
  const text = (await answer.setEncoding("utf8").toArray()).join("");
  return { status: answer.statusCode!, body: (parseJson(text) ?? { text }) as Record<string, unknown> };
}
