/** Runs the shipped scenarios of real servers as a user does: by name, with the command. */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ShippedSystem } from "../../shared/kinds/system/kind.ts";
import { pasted } from "../docs/paste.ts";
import { cliEntry } from "../entries.ts";

/** `shows`: what the verdict says. The scenario's name with "-cured" is its cure. */
export const lessons: readonly { system: ShippedSystem; name: string; shows: string }[] = [
  { system: "etcd", name: "etcd-stale-reads", shows: 'a read found "old"' },
  { system: "redis-sentinel", name: "redis-sentinel-loses-writes", shows: "was acknowledged and is lost" },
  { system: "postgres", name: "postgres-failover-loses-commits", shows: "was acknowledged and is lost" },
];

/** `said` has all that the command has printed. */
export function lightcone(...words: string[]): Promise<{ code: number | null; said: string }> {
  pasted(`lightcone ${words.join(" ")}`);
  const folder = mkdtempSync(join(tmpdir(), "lightcone-servers-"));
  return new Promise((resolve) => {
    const args = [cliEntry, ...words, "--out", join(folder, "out")];
    const child = execFile(process.execPath, args, (_, stdout, stderr) => {
      rmSync(folder, { recursive: true, force: true });
      resolve({ code: child.exitCode, said: stderr + stdout });
    });
  });
}

/** Resolves to nothing when the scenario and its cure, side by side, give their verdicts. Otherwise to their output. */
export async function complaintsOf({ name, shows }: (typeof lessons)[number]): Promise<string[]> {
  const runs = await Promise.all([lightcone("run", name), lightcone("run", `${name}-cured`)]);
  const wanted = [shows, "the history is valid"];
  const endings = [/\nverdict: holds\n {2}As expected, /, /\nverdict: holds\n/];
  const isRight = ({ code, said }: (typeof runs)[number], index: number) =>
    code === 0 &&
    said.includes(wanted[index]!) &&
    endings[index]!.test(said.split("\n").slice(-12).join("\n"));
  return runs.filter((run, index) => !isRight(run, index)).map(({ said }) => said);
}
