/**
 * Runs the tests in new network, mount and process namespaces.
 *
 * The network has no route out, so no engine can be reached from elsewhere or reach anything. When the first process
 * ends, the kernel ends all others and removes their networks and mounts, even after a SIGKILL.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { imageStore } from "./image.ts";

/** The address of the tests, and of the engines' servers. Containers get the others of its /16. */
export const bridgeAddress = "10.77.0.1";

/** What `runInSandbox` tells the tests. */
export function sandbox(): { readonly dir: string; readonly image: string; readonly cgroup: string } {
  const { ENGINES_DIR: dir, ENGINES_IMAGE: image } = process.env;
  if (dir === undefined || image === undefined) throw new Error("Run this with npm run test:engines.");
  return { dir, image, cgroup: `/${basename(dir)}` };
}

/** The shell stays as process 1, because it collects the processes that lose their parent. */
const setUp = `
mount -t tmpfs none /run; mount -t tmpfs none /dev/shm; mount --bind "$ENGINES_DIR/hosts" /etc/hosts
ip link set lo up
ip link add br0 address 02:00:00:00:00:01 type bridge; ip addr add ${bridgeAddress}/16 dev br0; ip link set br0 up
"$@"; exit`;

function configurePodman(dir: string): NodeJS.ProcessEnv {
  const storage = join(dir, "storage.conf");
  const containers = join(dir, "containers.conf");
  writeFileSync(
    storage,
    `[storage]
driver = "overlay"
graphroot = "${dir}/containers"
runroot = "/run/containers/storage"
[storage.options]
additionalimagestores = ["${imageStore}"]
`,
  );
  // crun refuses cgroups in hybrid mode, and root may not be allowed to raise limits to podman's defaults.
  writeFileSync(
    containers,
    `[containers]
default_ulimits = ["nofile=8192:8192", "nproc=8192:8192"]
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "none"
`,
  );
  // Podman would ask the machine's systemd to time the health checks.
  return { CONTAINERS_STORAGE_CONF: storage, CONTAINERS_CONF: containers, DISABLE_HC_SYSTEMD: "true" };
}

/** Control groups belong to no namespace, so they are removed by hand, the deepest first. */
async function removeCgroups(name: string): Promise<void> {
  const lists = globSync(`/sys/fs/cgroup/{*/,}${name}/**/cgroup.procs`).toSorted(
    (a, b) => b.length - a.length,
  );
  for (const list of lists) {
    // The kernel may still be ending the processes of a sandbox that was killed.
    for (let tries = 0; tries < 100 && readFileSync(list, "utf8") !== ""; tries++) await sleep(100);
    rmdirSync(dirname(list));
  }
}

/** Resolves with the command's exit code. `dir` is an empty folder for all that the tests write. */
export async function runInSandbox(dir: string, image: string, command: readonly string[]): Promise<number> {
  writeFileSync(join(dir, "hosts"), "127.0.0.1 localhost\n");
  const namespaces = ["--net", "--mount", "--pid", "--mount-proc", "--kill-child"];
  const child = spawn(
    "setpriv",
    ["--pdeathsig=KILL", "unshare", ...namespaces, "sh", "-ec", setUp, "sh", ...command],
    {
      stdio: "inherit",
      env: { ...process.env, ...configurePodman(dir), ENGINES_DIR: dir, ENGINES_IMAGE: image },
    },
  );
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => child.kill("SIGKILL"));
  const [code] = (await once(child, "exit")) as [number | null];
  await removeCgroups(basename(dir));
  return code ?? 130;
}
