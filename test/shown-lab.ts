/** The lab as a person starts it, over real nodes, for whoever looks at its window in a browser. */
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cliEntry } from "./entries.ts";

const startMs = 60_000;

/** Runs `body` with the address of a lab of its own, and leaves nothing of it behind. */
export async function withShownLab(
  flags: readonly string[],
  body: (url: string) => Promise<void>,
  entry = cliEntry,
): Promise<void> {
  const dataDir = mkdtempSync(join(tmpdir(), "lightcone-shown-"));
  const child = spawn(
    process.execPath,
    [entry, "lab", "--host=browser", "--no-open", `--data-dir=${dataDir}`, ...flags],
    { stdio: ["ignore", "pipe", "inherit"] },
  );
  const ended = new Promise((resolve) => child.once("exit", resolve));
  try {
    const url = await new Promise<string>((resolve, reject) => {
      let text = "";
      child.stdout.on("data", (chunk: Buffer) => {
        text += chunk.toString();
        const line = /^http\S+$/m.exec(text);
        if (line) resolve(line[0]);
      });
      void ended.then(() => reject(new Error("The lab ended before it was up.")));
      setTimeout(() => reject(new Error(`The lab was not up within ${startMs / 1000} s.`)), startMs).unref();
    });
    await body(url);
  } finally {
    child.kill("SIGTERM");
    await ended;
    rmSync(dataDir, { recursive: true, force: true });
  }
}
