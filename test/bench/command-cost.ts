/** The processor time and memory of a whole command, with all its processes. It needs a POSIX shell. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

interface Cost {
  readonly seconds: number;
  /** The peak of the largest Node process that has ended by itself. */
  readonly megabytes: number;
}

const lightconeIn = (checkout: string): string[] => [process.execPath, resolve(checkout, "main/start.mjs")];

export const ownLightcone = lightconeIn(join(import.meta.dirname, "../.."));
/** `BASE=DIR` names a built checkout of 0.5.0. */
export const baseLightcone = process.env["BASE"] ? lightconeIn(process.env["BASE"]) : null;

const printPeak = 'process.on("exit", () => console.error(`peak ${process.resourceUsage().maxRSS}`))';

/** Throws an Error unless the command prints what is `expected`. */
export function costOf(command: readonly string[], cwd: string, expected: RegExp): Cost {
  const { stdout, stderr } = spawnSync("sh", ["-c", '"$@"; times', "sh", ...command], {
    cwd,
    env: { ...process.env, NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(printPeak)}` },
    encoding: "utf8",
  });
  if (!expected.test(stdout)) throw new Error(`${command.join(" ")} printed:\n${stdout}${stderr}`);
  // The last two are the user and system time of the shell's children.
  const times = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  const peaks = [...stderr.matchAll(/^peak (\d+)$/gm)].map(([, kilobytes]) => Number(kilobytes) / 1024);
  return {
    seconds: times.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0),
    megabytes: Math.max(0, ...peaks),
  };
}

export async function inScratchFolder(work: (folder: string) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  try {
    await work(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
