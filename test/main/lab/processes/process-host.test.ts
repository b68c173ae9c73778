/** Real processes behind the lab's few verbs: by this machine's own ways, and by those of Windows, which work here too. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { isFrozen, isStopped, startProcess } from "../../../../main/lab/processes/process-host.ts";
import type { NodeExit, NodeProcess } from "../../../../main/lab/backend.ts";
import type { NodeToLab } from "../../../../main/worker/control.ts";
import { encodeFrame } from "../../../../main/worker/peers/frames.ts";
import { workerEntry } from "../../../entries.ts";
import { eventually, isRunning } from "../running-lab.ts";
import { temporaryDir } from "../temporary.ts";

let running: NodeProcess | undefined;
afterEach(() => running?.signal("SIGKILL"));

function start(platform: string, entry: string, args: readonly string[] = []) {
  const messages: NodeToLab[] = [];
  const { promise: exit, resolve } = Promise.withResolvers<NodeExit>();
  const process = startProcess(
    { entry, args, env: {} },
    { onMessage: (message) => void messages.push(message), onExit: resolve },
    platform,
  );
  running = process;
  return { process, messages, exit };
}

/** A program of one line. */
function program(text: string): string {
  const path = join(temporaryDir(), "program.mjs");
  writeFileSync(path, text);
  return path;
}

it.runIf(process.platform === "linux")(
  "a stopped process that is killed does not count as resumed",
  async () => {
    // Its parent never asks for its exit code, so it stays in the state that the lab would see only for a moment.
    const parent = spawn("sh", ["-c", "sleep 600 & echo $!; exec sleep 600"]);
    onTestFinished(() => void parent.kill());
    const pid = Number(String((await once(parent.stdout, "data"))[0]));
    try {
      expect(await isFrozen(pid)).toBe(false);
      process.kill(pid, "SIGSTOP");
      await eventually(async () => expect(await isFrozen(pid)).toBe(true));
    } finally {
      process.kill(pid, "SIGKILL");
    }
    expect(await isFrozen(pid)).toBeNull();
    await eventually(() => expect(isRunning(pid)).toBe(false));
    expect(await isFrozen(pid)).toBeNull();
  },
);

it("a node does not get the variables with which the user sets flags", async () => {
  vi.stubEnv("LIGHTCONE_N", "9");
  onTestFinished(() => void vi.unstubAllEnvs());
  const { exit } = start(process.platform, program("process.exit(Number(process.env.LIGHTCONE_N ?? 3))"));
  expect((await exit).code).toBe(3);
});

it("the last message of a node arrives, although the lab writes to it before it has read that", async () => {
  const last = { kind: "crashed", mistake: null };
  const closed = join(temporaryDir(), "closed");
  const text = `import { closeSync, writeFileSync, writeSync } from "node:fs";
    writeSync(3, Buffer.from("${encodeFrame(last).toString("hex")}", "hex"));
    closeSync(3);
    writeFileSync(${JSON.stringify(closed)}, "");`;
  const { process: node, messages, exit } = start(process.platform, program(text));
  // A busy lab reads nothing meanwhile.
  for (const end = Date.now() + 60_000; !existsSync(closed) && Date.now() < end;)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
  node.send({ kind: "thaw" });
  await exit;
  expect(messages).toEqual([last]);
});

describe("how a process has ended", () => {
  const cases = [
    ["linux", "process.exit(1)", { code: 1, signal: null }],
    [
      "linux",
      'process.kill(process.pid, "SIGKILL"); setInterval(() => {}, 1000)',
      { code: null, signal: "SIGKILL" },
    ],
    ["win32", "process.exit(1)", { code: null, signal: "SIGKILL" }],
    ["win32", "process.exit(3)", { code: 3, signal: null }],
    ["win32", 'console.error("The disk is full."); process.exit(1)', { code: 1, signal: null }],
  ] as const;

  // Windows has no signal to report, whatever it is asked as.
  it.each(cases.filter(([platform]) => platform === "win32" || process.platform !== "win32"))(
    "on %s, by %s",
    async (platform, text, expected) => {
      expect(await start(platform, program(text)).exit).toMatchObject(expected);
    },
  );
});

it.skipIf(process.platform === "win32")("on macOS the application's helper runs the nodes", async () => {
  const helper = join(temporaryDir(), "helper");
  writeFileSync(helper, "#!/bin/sh\necho 'The helper.' >&2\nexit 3\n", { mode: 0o755 });
  Object.defineProperty(process, "helperExecPath", { value: helper, configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(process, "helperExecPath"));
  const entry = program("process.exit(0)");
  expect(await start("darwin", entry).exit).toMatchObject({ code: 3, stderrTail: "The helper." });
  expect(await start("linux", entry).exit).toMatchObject({ code: 0 });
});

it("on macOS a command of the application, which is told of no helper, runs the nodes itself", async () => {
  Object.defineProperty(process, "helperExecPath", { value: "", configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(process, "helperExecPath"));
  expect(await start("darwin", program("process.exit(0)")).exit).toMatchObject({ code: 0 });
});

describe("a process that cannot be started ends with the reason", () => {
  it("when the system refuses at once", async () => {
    const { stderrTail } = await start(process.platform, program(""), ["a\0b"]).exit;
    expect(stderrTail).toMatch(/^Its process cannot be started: .*null bytes/);
  });

  it.skipIf(process.platform === "win32")("when the program may not be run", async () => {
    Object.defineProperty(process, "helperExecPath", { value: program(""), configurable: true });
    onTestFinished(() => void Reflect.deleteProperty(process, "helperExecPath"));
    const { stderrTail } = await start("darwin", program("")).exit;
    expect(stderrTail).toMatch(/^Its process cannot be started: .*EACCES/);
  });

  it("when Lightcone's files are gone", async () => {
    const { stderrTail } = await start(process.platform, join(temporaryDir(), "worker.js")).exit;
    expect(stderrTail).toMatch(
      /^Lightcone was moved, updated or deleted while it ran \(.*worker\.js is missing\)/,
    );
  });
});

describe.each([...new Set(["win32", process.platform])])(
  "a node that is paused by the ways of %s",
  (platform) => {
    it("does nothing from then on, until it is resumed", async () => {
      const dataDir = temporaryDir();
      const args = ["--node-id=node-1", `--data-dir=${dataDir}`, "--port=0", "--gossip=false"];
      const { process, messages } = start(platform, workerEntry, args);
      await eventually(() => expect(messages.map(({ kind }) => kind)).toContain("ready"));
      await process.freeze();
      const before = messages.length;
      process.send({ kind: "fence", number: 7 });
      await wait(300);
      expect(messages).toHaveLength(before);
      await process.thaw();
      await eventually(() => expect(messages).toContainEqual({ kind: "fence", number: 7 }));
    });
  },
);

it.skipIf(process.platform === "win32")("a stopped process is known by ps, too", async () => {
  const { process } = start("linux", program("setInterval(() => {}, 1000)"));
  expect(await isStopped(process.pid)).toBe(false);
  await process.freeze();
  expect(await isStopped(process.pid)).toBe(true);
});
