/** The PATH of a start by the icon, with real shells in a home folder of the test's own. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { takeLoginPath } from "../../../main/electron/login-path.ts";
import { commandOf } from "../../../main/kinds/program/lab/command.ts";
import { pathFolders } from "../../../main/lab/hosting/executable.ts";
import { stateOf, untilAll } from "../lab/hosting/process-states.ts";
import { temporaryDir } from "../lab/temporary.ts";

afterEach(() => vi.unstubAllEnvs());

/** Returns the home folder. Its folder "my tools" has an interpreter, which the script `node.x` needs. */
function startByIcon(shell: string, files: Readonly<Record<string, string>>): string {
  const home = temporaryDir();
  mkdirSync(join(home, "my tools"));
  const programs = {
    "my tools/own-python": "#!/bin/sh\necho found\n",
    "node.x": "#!/usr/bin/env own-python\n",
  };
  for (const [name, text] of Object.entries({ ...programs, ...files }))
    writeFileSync(join(home, name), text, { mode: 0o755 });
  for (const [name, value] of Object.entries({ HOME: home, SHELL: shell, PATH: "/of/launcher" }))
    vi.stubEnv(name, value);
  return home;
}

const addsTools = 'export PATH="$HOME/my tools:$PATH"\n';
const pidIn = (home: string) => Number(readFileSync(join(home, "pid"), "utf8"));

describe.runIf(process.platform === "linux")("the PATH of the login shell", () => {
  it.each([
    ["/bin/sh", { ".profile": addsTools }],
    ["/bin/bash", { ".bash_profile": ". ~/.bashrc", ".bashrc": `[[ $- == *i* ]] || return\n${addsTools}` }],
  ])("of %s serves commands, #! lines and children", async (shell, profiles) => {
    const home = startByIcon(shell, profiles);
    expect(() => commandOf("node.x", [], home)).toThrow(
      /there is no own-python on the PATH: .* The lab has looked in \/of\/launcher\.$/,
    );
    expect(await takeLoginPath()).toContain(
      `shell reported its PATH. The lab looks for programs in ${home}/my tools:`,
    );
    expect(pathFolders()).toContain("/of/launcher");
    expect(commandOf("own-python node.x", [], home)[0]).toBe("own-python");
    expect(execFileSync(commandOf("node.x", [], home)[0]!, { encoding: "utf8" })).toBe("found\n");
  });

  it.each([
    ["prints a banner without a line end", String.raw`printf 'PATH=/no\n\033]0;<b>\377'; echo oh >&2`],
    ["prints megabytes", "yes banner | head -c 5000000"],
    ["prints each command", "exec 2>&1; set -vx"],
    ["asks a question", "read answer; read answer < /dev/tty"],
    ["prints at its end", "trap 'echo goodbye' EXIT"],
    ["has a relative folder", "PATH=.:bin:$PATH"],
  ])("is told by a profile that %s", async (_, line) => {
    const home = startByIcon("/bin/bash", { ".bash_profile": `${addsTools}${line}\n` });
    await takeLoginPath();
    expect(process.env["PATH"]!.split(":")[0]).toBe(join(home, "my tools"));
  });

  it("does not wait for a daemon of the profile, and leaves it running", async () => {
    const home = startByIcon("/bin/sh", { ".profile": `${addsTools}/bin/sleep 600 & echo $! > ~/pid` });
    expect(await takeLoginPath(600_000)).toContain("shell reported its PATH");
    const daemon = pidIn(home);
    onTestFinished(() => void process.kill(daemon, "SIGKILL"));
    expect(stateOf(daemon)).toBe("running");
  });

  it("is given up when the profile hangs, whose processes are ended", async () => {
    const home = startByIcon("/bin/bash", { ".bash_profile": "/bin/sleep 600 & echo $! > ~/pid; wait" });
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const taken = takeLoginPath();
    while (!existsSync(join(home, "pid")) || pidIn(home) === 0) await new Promise(setImmediate);
    vi.advanceTimersByTime(10_000);
    vi.useRealTimers();
    expect(await taken).toContain("did not report its PATH (/bin/bash took more than 10 s)");
    await untilAll([pidIn(home)], "ended");
  });

  it.each([
    ["/bin/sh", "/bin/sh ended with code 3"],
    ["/no/such/shell", "ENOENT"],
  ])("is replaced by the usual folders when %s fails", async (shell, reason) => {
    const home = startByIcon(shell, { ".profile": "exit 3" });
    const own = [".pyenv/shims", ".nvm/versions/node/v24.1.0/bin", ".nvm/versions/node/v8.0.0/bin"].map(
      (folder) => join(home, folder),
    );
    for (const folder of own) mkdirSync(folder, { recursive: true });
    expect(await takeLoginPath()).toContain(reason);
    expect(pathFolders().slice(0, 4)).toEqual(["/of/launcher", ...own]);
    expect(pathFolders()).toContain("/usr/bin");
  });
});
