/** Installs the engines: Debian's packages on the machine, and conda-forge's into a cache folder. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { runAloud } from "./programs.ts";

/** Holds the programs from conda-forge and the layers of the image. It may be deleted at any time. */
export const cacheDir = join(process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"), "lightcone-engines");

const debianPackages = [
  "buildah",
  "curl",
  "debootstrap",
  "iproute2",
  "jq",
  "munge",
  "openssl",
  "podman",
  "runc",
  "slurm-client",
  "slurmctld",
  "slurmd",
];

/** Each package, with a program that it brings. */
const condaPackages = {
  "kubernetes-server=1.34.3": "kube-apiserver",
  "kubernetes-client=1.34.3": "kubectl",
  etcd: "etcd",
  "docker-compose": "docker-compose",
  actionlint: "actionlint",
};

const isInstalled = (name: string) =>
  spawnSync("dpkg-query", ["--show", "--showformat=${db:Status-Status}", name], { encoding: "utf8" })
    .stdout === "installed";

/** Returns the folder to put on the PATH. */
export function installEngines(): string {
  const missing = debianPackages.filter((name) => !isInstalled(name));
  if (missing.length > 0) {
    runAloud("apt-get", ["update", "-qq"]);
    runAloud("apt-get", ["install", "-y", "-qq", "--no-install-recommends", ...missing]);
  }
  const prefix = join(cacheDir, "conda");
  const bin = join(prefix, "bin");
  if (Object.values(condaPackages).some((program) => !existsSync(join(bin, program)))) {
    const channel = ["--override-channels", "-c", "conda-forge"];
    runAloud("micromamba", ["create", "-y", "-q", "-p", prefix, ...channel, ...Object.keys(condaPackages)]);
  }
  return bin;
}
