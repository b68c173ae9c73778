/** `lightcone lab --system`, as a user types it. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import type { LabState } from "../../../../shared/contract/contract.ts";
import { cliEntry } from "../../../entries.ts";
import { eventually, isRunning } from "../../lab/running-lab.ts";
import { editableSystem, notInstalled } from "../../kinds/system/lab/live-systems.ts";
import { temporaryDir } from "../../lab/temporary.ts";

const run = (...args: string[]) => spawnSync(process.execPath, [cliEntry, ...args], { encoding: "utf8" });

describe("lightcone lab --system", () => {
  it("prints the addresses, leaves nothing behind, and asks before it resumes an edited file", async () => {
    const { path, editDriver } = editableSystem();
    const dataDir = temporaryDir();
    const lab = ["lab", "--no-open", "--data-dir", dataDir];
    const flags = ["--system=system.yaml", "--nodes=x,y", '--settings={"word":"hand"}', "--clients-at=y"];
    const child = spawn(process.execPath, [cliEntry, ...lab, ...flags], { cwd: dirname(path) });
    const ended = once(child, "close");
    onTestFinished(() => void child.kill("SIGKILL"));
    let printed = "";
    child.stdout.on("data", (text: Buffer) => (printed += text.toString()));
    await eventually(() =>
      expect(printed).toMatch(/2 nodes are running.*located at y.*\nhttp\S+#token=\S+\n$/s),
    );
    const address = /^ {2}x +(\S+)$/m.exec(printed)![1];
    const answer = await fetch(`http://${address}`, { method: "POST", body: "return globalThis.role" });
    expect(await answer.json()).toBe("hand");
    const state = JSON.parse(run("call", "--data-dir", dataDir, "lab.state").stdout) as LabState;
    expect(state.load).toMatchObject({ running: true, opsPerSecond: 1 });
    child.kill("SIGTERM");
    await ended;
    await eventually(() => expect(state.nodes.filter(({ pid }) => isRunning(pid!))).toEqual([]));
    await eventually(() => expect(existsSync(state.system!.nodes["x"]!.folder)).toBe(false));

    editDriver();
    const { status, stderr } = run(...lab, "--resume");
    expect(stderr).toMatch(/puppet\.mjs.*driver\.mjs.*--allow-code/s);
    expect(status).toBe(2);
  });

  it.each([
    [["--system=etdc"], "etcd"],
    [["--system=missing.yaml"], "missing.yaml"],
    [["--system=etcd", "--pace=slow"], "run at real speed"],
    [["--system=etcd", "--kind=register"], "cannot be used with"],
    [["--system=etcd", "--nodes=A,A"], "different names"],
    [["--clients-at=A"], "name them with --system"],
  ])("refuses %j", (flags, words) => {
    const { status, stderr } = run("lab", "--no-open", "--data-dir", temporaryDir(), ...flags);
    expect([status, stderr]).toEqual([2, expect.stringContaining(words)]);
  });

  it("names a missing server with the command that installs it, and opens no lab", () => {
    const dataDir = join(temporaryDir(), "lab");
    const { status, stderr } = run(
      "lab",
      "--no-open",
      "--data-dir",
      dataDir,
      "--system",
      editableSystem(notInstalled).path,
    );
    expect([status, stderr, existsSync(dataDir)]).toEqual([2, expect.stringContaining("get it"), false]);
  });
});
