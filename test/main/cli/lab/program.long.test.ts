/** `lightcone lab --bin`, as a user types it. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, readdirSync } from "node:fs";
import { dirname } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import type { LabState } from "../../../../shared/contract/contract.ts";
import { commandText } from "../../../../shared/text/command-text.ts";
import { cliEntry } from "../../../entries.ts";
import { echoing, editableProgram } from "../../kinds/program/lab/live-programs.ts";
import { eventually, isRunning } from "../../lab/running-lab.ts";
import { temporaryDir } from "../../lab/temporary.ts";

const run = (...args: string[]) => spawnSync(process.execPath, [cliEntry, ...args], { encoding: "utf8" });

describe("lightcone lab --bin", () => {
  it("starts the program with Maelstrom's flags and its arguments, leaves no process, and asks in a copy", async () => {
    const { command } = editableProgram(
      `${echoing} on("args", (_, request) => reply(request, { args: process.argv.slice(2) }));`,
    );
    const dataDir = temporaryDir();
    const flags = [
      "--bin",
      commandText([command[0]!, "my node.mjs"]),
      "-w",
      "echo",
      "--node-count",
      "2",
      "--latency",
      "5",
    ];
    const child = spawn(
      process.execPath,
      [cliEntry, "lab", "--no-open", "--data-dir", dataDir, ...flags, "--", "--fast", "paxos"],
      { cwd: dirname(command[1]!) },
    );
    const ended = once(child, "close");
    onTestFinished(() => void child.kill("SIGKILL"));
    let printed = "";
    child.stdout.on("data", (text: Buffer) => (printed += text.toString()));
    await eventually(() => expect(printed).toMatch(/2 nodes are running.*#token=/s));
    const call = (...args: string[]): unknown =>
      JSON.parse(run("call", "--data-dir", dataDir, ...args).stdout);
    expect(call("node.call", "node=n1", 'request={"kind":"args"}')).toMatchObject({
      result: { args: ["--fast", "paxos"] },
    });
    const state = call("lab.state") as LabState;
    expect(state).toMatchObject({
      cluster: { settings: { latency: 5 } },
      load: { running: true, opsPerSecond: 1 },
    });
    child.kill("SIGTERM");
    await ended;
    await eventually(() => expect(state.nodes.filter(({ pid }) => isRunning(pid!))).toEqual([]));

    const copy = temporaryDir();
    cpSync(dataDir, copy, { recursive: true });
    expect(run("lab", "--no-open", "--data-dir", copy, "--resume").stderr).toContain(
      `${commandText(command)} --fast paxos. If you trust it, add --allow-code.`,
    );
  });

  it.each([
    [["--bin", "./missing"], "There is no file"],
    [["-w", "echo"], "--workload is for your own program: name it with --bin"],
    [["--bin", process.execPath, "--pace", "slow"], "use --latency instead"],
    [["--bin", process.execPath, "--resume"], "cannot be used with"],
  ])("refuses %j, and writes nothing", (flags, sentence) => {
    const dataDir = temporaryDir();
    const { status, stderr } = run("lab", "--no-open", "--data-dir", dataDir, ...flags);
    expect([status, readdirSync(dataDir)]).toEqual([2, []]);
    expect(stderr).toContain(sentence);
  });
});
