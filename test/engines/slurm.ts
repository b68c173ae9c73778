/** Slurm with one node of two processors. Its commands (sbatch, scontrol, squeue) work once `startSlurm` resolves. */
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import { eventually } from "../eventually.ts";
import { flags, run, startServer } from "./programs.ts";
import { sandbox } from "./sandbox.ts";

const configuration = (dir: string, host: string) => `ClusterName=lightcone
SlurmctldHost=${host}(127.0.0.1)
SlurmUser=root
AuthType=auth/munge
AuthInfo=socket=${dir}/munge.sock
StateSaveLocation=${dir}/state
SlurmdSpoolDir=${dir}/spool
SlurmctldPidFile=${dir}/slurmctld.pid
SlurmdPidFile=${dir}/slurmd.pid
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
JobAcctGatherType=jobacct_gather/none
MpiDefault=none
MailProg=/bin/true
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SlurmdParameters=config_overrides
ReturnToService=2
NodeName=n1 NodeHostname=${host} NodeAddr=127.0.0.1 CPUs=2
PartitionName=hunts Nodes=n1 Default=YES MaxTime=INFINITE State=UP
`;

export interface Slurm {
  /** A folder for the jobs' files. */
  readonly dir: string;
  stop(): Promise<void>;
}

export async function startSlurm(): Promise<Slurm> {
  const dir = mkdtempSync(join(sandbox().dir, "slurm-"));
  const at = (name: string) => join(dir, name);
  for (const folder of ["state", "spool"]) mkdirSync(at(folder));
  writeFileSync(at("slurm.conf"), configuration(dir, hostname().split(".")[0]!));
  process.env["SLURM_CONF"] = at("slurm.conf");
  await run("mungekey", ["--create", `--keyfile=${at("munge.key")}`]);
  const files = { "key-file": at("munge.key"), socket: at("munge.sock"), "pid-file": at("munged.pid") };
  const munge = ["--foreground", "--force", ...flags({ ...files, "seed-file": at("munge.seed") })];
  const servers = [startServer("munged", munge, at("munged.log"))];
  await eventually(() => expect(existsSync(at("munge.sock"))).toBe(true));
  servers.push(startServer("slurmctld", ["-D"], at("slurmctld.log")));
  servers.push(startServer("slurmd", ["-D", "-N", "n1"], at("slurmd.log")));
  await eventually(async () => expect(await run("sinfo", ["--noheader", "--format=%T"])).toBe("idle\n"));
  return { dir, stop: async () => void (await Promise.all(servers.map((server) => server.stop()))) };
}
