/** Runs the image with podman, in a network namespace that hangs on the sandbox's bridge. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { run, startServer } from "./programs.ts";
import { sandbox } from "./sandbox.ts";

/** A network with one address, as a pod has it. */
export interface Network {
  readonly name: string;
  readonly address: string;
  /** Pulls the cable: nobody is told, and nothing is answered any more. */
  unplug(): Promise<void>;
  remove(): Promise<void>;
}

export interface ContainerSpec {
  readonly network: Network;
  readonly hostname: string;
  /** The image's own when absent. */
  readonly entrypoint?: readonly string[] | undefined;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly mounts?: readonly { readonly from: string; readonly to: string; readonly isReadOnly?: boolean }[];
  readonly tmpfs?: readonly string[] | undefined;
  readonly user?: string | undefined;
  readonly workingDir?: string | undefined;
  readonly cpus?: number | undefined;
  readonly memoryBytes?: number | undefined;
  /** The file to which its output is appended. */
  readonly log: string;
}

export interface Container {
  /** Podman's name for it. */
  readonly name: string;
  /** Resolves with the exit code. */
  readonly exited: Promise<number>;
  /** SIGTERM, and SIGKILL after the grace period. */
  stop(graceSeconds: number): Promise<void>;
  /** Runs a command inside, and resolves with its output. Rejects unless it ends with 0. */
  exec(command: readonly string[]): Promise<string>;
}

const ip = (...lines: string[]) => run("sh", ["-ec", lines.map((line) => `ip ${line}`).join("\n")]);

let networks = 0;
let containers = 0;

/** Each network gets an address that none had before it in this test file. */
export async function addNetwork(): Promise<Network> {
  const number = networks++;
  const name = `n${process.pid}-${number}`;
  const address = `10.77.${1 + Math.floor(number / 250)}.${1 + (number % 250)}`;
  await ip(
    `netns add ${name}`,
    `link add ${name} master br0 up type veth peer eth0 netns ${name}`,
    `-n ${name} addr add ${address}/16 dev eth0`,
    `-n ${name} link set eth0 up`,
    `-n ${name} link set lo up`,
    `neigh flush to ${address}`,
  );
  return {
    name,
    address,
    unplug: async () => void (await ip(`link set ${name} nomaster`)),
    remove: async () => void (await ip(`link del ${name}`, `netns del ${name}`)),
  };
}

/** Replaces all names, for the containers and for the tests. Each line is an address and its names. */
export function writeHosts(lines: readonly string[]): void {
  // The file is mounted, so it cannot be replaced by a rename. A write of constant length is never seen half done.
  const text = ["127.0.0.1 localhost", ...lines, ""].join("\n").padEnd(4_096, "\n");
  writeFileSync(join(sandbox().dir, "hosts"), text, { flag: "r+" });
}

/** Runs the image's health check once. */
export const isHealthy = (name: string): Promise<boolean> =>
  run("podman", ["healthcheck", "run", name]).then(
    () => true,
    () => false,
  );

/** Always with a read-only root, no capabilities and no way to gain any. */
export function startContainer(spec: ContainerSpec): Container {
  const { dir, image, cgroup } = sandbox();
  const { network, entrypoint, env = {}, mounts = [], tmpfs = [], user, workingDir, memoryBytes } = spec;
  const name = `c${process.pid}-${containers++}`;
  const options = [
    ["--rm", "--pull=never", `--name=${name}`, `--cgroup-parent=${cgroup}`, "--log-driver=none"],
    ["--read-only", "--read-only-tmpfs=false", "--cap-drop=all", "--security-opt=no-new-privileges"],
    [`--network=ns:/run/netns/${network.name}`, `--hostname=${spec.hostname}`, "--no-hosts", "--dns=none"],
    [`--volume=${join(dir, "hosts")}:/etc/hosts:ro`],
    mounts.map(({ from, to, isReadOnly }) => `--volume=${from}:${to}${isReadOnly ? ":ro" : ""}`),
    tmpfs.map((folder) => `--tmpfs=${folder}`),
    Object.entries(env).map(([key, value]) => `--env=${key}=${value}`),
    entrypoint === undefined ? [] : [`--entrypoint=${JSON.stringify(entrypoint)}`],
    user === undefined ? [] : [`--user=${user}`],
    workingDir === undefined ? [] : [`--workdir=${workingDir}`],
    spec.cpus === undefined ? [] : [`--cpus=${spec.cpus}`],
    memoryBytes === undefined ? [] : [`--memory=${memoryBytes}`],
  ].flat();
  const { exited } = startServer("podman", ["run", ...options, image, ...spec.args], spec.log);
  return {
    name,
    exited,
    async stop(graceSeconds) {
      const stop = () => run("podman", ["stop", "--ignore", `--time=${graceSeconds}`, name]).catch(() => "");
      // Podman cannot stop a container that it is still creating.
      do await stop();
      while ((await Promise.race([exited, sleep(500, null)])) === null);
    },
    exec: (command) => run("podman", ["exec", name, ...command]),
  };
}
