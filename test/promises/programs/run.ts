/**
 * Runs a program of ./project as its author would: in a folder of its own, where `lightcone` is an installed package.
 * The programs import nothing else of this repository.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export const programs = [
  "subscriber",
  "log-reader",
  "http-client",
  "lab-script",
  "application-test",
] as const;

export const thisCheckout: string = join(import.meta.dirname, "../../..");

/** `installed` is the folder of a checkout that is built, or of an installed package. */
export async function runProgram(
  program: string,
  installed: string,
): Promise<{ hasPassed: boolean; hasTried: boolean; output: string }> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-programs-"));
  try {
    // A lab that runs as root may start a server as another user.
    chmodSync(folder, 0o755);
    cpSync(join(import.meta.dirname, "project"), folder, { recursive: true });
    mkdirSync(join(folder, "node_modules"));
    symlinkSync(installed, join(folder, "node_modules", "lightcone"), "junction");
    const env = { ...process.env, NO_COLOR: "1" };
    const child = spawn(process.execPath, ["--test-reporter=spec", `${program}.mjs`], { cwd: folder, env });
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text: string) => (output += text));
    const [code] = (await once(child, "close")) as [number | null];
    return { hasPassed: code === 0, hasTried: /^ℹ (pass|fail) [1-9]/m.test(output), output };
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
