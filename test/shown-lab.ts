/** The lab as a person starts it, over real nodes, for whoever looks at its window in a browser. */
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, watch, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cliEntry } from "./entries.ts";

const startMs = 60_000;

interface Start {
  readonly entry?: string;
  /** Takes the address when the lab hands it to the browser, not when it prints it. Only on Linux. */
  readonly opensBrowser?: boolean;
}

/** The environment of a desktop whose browser only passes its address on. */
function desktopIn(folder: string, onAddress: (url: string) => void) {
  const noted = join(folder, "opened");
  writeFileSync(noted, "");
  writeFileSync(join(folder, "xdg-open"), `#!/bin/sh\necho "$1" >> "${noted}"\n`, { mode: 0o755 });
  const watcher = watch(noted, () => {
    watcher.close();
    onAddress(readFileSync(noted, "utf8").trim());
  }).unref();
  return { ...process.env, PATH: `${folder}:${process.env["PATH"]}`, DISPLAY: "none" };
}

/** Runs `body` with the address of a lab of its own, and leaves nothing of it behind. */
export async function withShownLab(
  flags: readonly string[],
  body: (url: string) => Promise<void>,
  { entry = cliEntry, opensBrowser = false }: Start = {},
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-shown-"));
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  const child = spawn(
    process.execPath,
    [
      entry,
      "lab",
      "--host=browser",
      ...(opensBrowser ? [] : ["--no-open"]),
      `--data-dir=${folder}`,
      ...flags,
    ],
    { stdio: ["ignore", "pipe", "inherit"], env: opensBrowser ? desktopIn(folder, resolve) : process.env },
  );
  const ended = new Promise((end) => child.once("exit", end));
  try {
    let text = "";
    child.stdout.on("data", (chunk: Buffer) => {
      text += chunk.toString();
      const line = /^http\S+$/m.exec(text);
      if (line) resolve(line[0]);
    });
    void ended.then(() => reject(new Error("The lab ended before it was up.")));
    setTimeout(() => reject(new Error(`The lab was not up within ${startMs / 1000} s.`)), startMs).unref();
    await body(await promise);
  } finally {
    child.kill("SIGTERM");
    await ended;
    rmSync(folder, { recursive: true, force: true });
  }
}
