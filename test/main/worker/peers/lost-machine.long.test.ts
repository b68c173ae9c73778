/**
 * A machine loses its link and its power, and another one takes its name with a new address. Each machine is a network
 * namespace without a route out, and names come from a hosts file that only these nodes see.
 */
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { workerEntry } from "../../../entries.ts";
import { skipped } from "../../../skipped.ts";
import { eventually } from "../cluster.ts";

const trial =
  "ip link add br0 type bridge && ip link add v0 type veth peer name v1 && mount --bind /etc/hosts /etc/hosts && curl -V && nsenter -V";
const isPossible = spawnSync("unshare", ["--net", "--mount", "sh", "-c", trial]).status === 0;

/** Runs a script in the network of this process. */
const run = (pid: number, script: string) =>
  execFileSync("nsenter", [`--target=${pid}`, "--net", "sh", "-ec", script], { encoding: "utf8" });

it.skipIf(skipped(!isPossible, "network namespaces need Linux, root, iproute2 and curl"))(
  "the replacement of a machine that vanished is ready and takes writes within a minute",
  async () => {
    const root = mkdtempSync(join(tmpdir(), "lightcone-machines-"));
    const children: { readonly child: ChildProcess; readonly closed: Promise<unknown> }[] = [];
    onTestFinished(async () => {
      for (const { child } of children) child.kill("SIGKILL");
      await Promise.all(children.map(({ closed }) => closed));
      rmSync(root, { recursive: true, force: true });
    });
    const env = { ...process.env, LIGHTCONE_SECRET: "only for this test" };
    const launch = (command: string, ...args: string[]) => {
      const child = spawn(command, args, { stdio: ["pipe", "pipe", "ignore"], env });
      children.push({ child, closed: once(child, "close") });
      return child;
    };
    const hosts = join(root, "hosts");
    writeFileSync(hosts, "");
    /** A process that holds new namespaces. */
    const namespace = async () => {
      const script = 'mount --bind "$0" /etc/hosts && ip link set lo up && echo && exec cat';
      const holder = launch("unshare", "--net", "--mount", "sh", "-c", script, hosts);
      await once(holder.stdout, "data");
      return holder.pid!;
    };
    const hub = await namespace();
    run(hub, "ip link add br0 up type bridge; ip addr add 10.77.0.1/24 dev br0");
    const addresses = new Map<string, string>();
    const start = async (name: string, number: number) => {
      const machine = await namespace();
      run(hub, `ip link add v${number} master br0 up type veth peer eth0 netns ${machine}`);
      run(machine, `ip addr add 10.77.0.${number}/24 dev eth0; ip link set eth0 up`);
      addresses.set(name, `10.77.0.${number}`);
      writeFileSync(hosts, [...addresses].map(([host, address]) => `${address} ${host}\n`).join(""));
      const flags = [`--node-id=${name}`, `--data-dir=${join(root, name)}`, "--host=0.0.0.0", "--port=8081"];
      const cluster = [`--advertise=${name}:8081`, "--seed-node=node-a:8081"];
      const node = launch(
        "nsenter",
        `--target=${machine}`,
        "--net",
        "--mount",
        process.execPath,
        workerEntry,
        ...flags,
        ...cluster,
      );
      const curl = "curl --noproxy '*' -s -m 5 -o /dev/null -w '%{http_code}'";
      await eventually(
        `${name} to be ready`,
        () => run(hub, `${curl} 10.77.0.${number}:8081/readyz`) === "200",
      );
      const put = () =>
        run(machine, `${curl} -X PUT '127.0.0.1:8081/api/v1/data/k?w=all' -d '{"value":"v"}'`);
      return { node, put };
    };
    await start("node-a", 2);
    await start("node-b", 3);
    const lost = await start("node-c", 4);
    expect(lost.put()).toBe("200");
    run(hub, "ip link del v4");
    lost.node.kill("SIGKILL");
    await once(lost.node, "close");
    expect((await start("node-c", 5)).put()).toBe("200");
  },
);
