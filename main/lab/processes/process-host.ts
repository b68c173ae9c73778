/**
 * Starts nodes as real operating-system processes, and hides the differences between systems.
 *
 * It uses `child_process` and not Electron's `utilityProcess`: only a real child takes SIGKILL and SIGSTOP, and reports
 * the signal that ended it. In Electron the same binary runs as plain Node when the environment of the child, and only
 * that, has the variable ELECTRON_RUN_AS_NODE.
 *
 * A node has its own process group, so that Ctrl+C in the terminal reaches only the lab. File descriptor 3 is its
 * connection to the lab. When the lab ends in any way, that connection closes, and the node ends itself.
 *
 * Windows differs in three ways. A connection that works in both directions must be "overlapped": with a plain pipe,
 * data from the node waits until the lab writes. There is no SIGSTOP, so the node is asked to pause, and answers when
 * it does. And a process that was ended from outside, or that ended itself at once, reports no signal, but exit code 1.
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import type { Duplex } from "node:stream";
import { setTimeout as wait } from "node:timers/promises";
import { promisify } from "node:util";
import { nodeProgram, problemOfInstallation } from "../../files/installation.ts";
import { tellsOfHang } from "../../plug-ins/hung-module.ts";
import { withoutOwnVariables } from "../../terminal/environment.ts";
import { withoutNotices } from "../../terminal/notices.ts";
import type { LabToNode, NodeToLab } from "../../worker/control.ts";
import { encodeFrame, FrameDecoder, FrameError } from "../../worker/peers/frames.ts";
import type { NodeListener, NodeProcess } from "../backend.ts";

interface NodeCommand {
  /** The worker's entry file. */
  readonly entry: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

const controlFd = 3;
const stderrCharsMax = 4096;
const freezeMs = 5_000;

/**
 * Nearly all that a node allocates at its start survives, and the garbage collector would copy it several times while
 * the young generation grows to this size. Most other engine flags would make Node compile its own modules from their source.
 */
const engineFlags: readonly string[] = ["--min-semi-space-size=8"];

/** `platform` is this machine's; a test may pass another. */
export function startProcess(
  command: NodeCommand,
  listener: NodeListener,
  platform: string = process.platform,
): NodeProcess {
  const hasSignals = platform !== "win32";
  const child = spawnNode(command, platform);
  if (child instanceof Promise) {
    void child.then((stderrTail) => listener.onExit({ code: null, signal: null, stderrTail }));
    return noProcess;
  }
  let paused: (() => void) | undefined;
  let stderr = "";
  child.stderr?.setEncoding("utf8");
  child.stderr?.on("data", (text: string) => (stderr = withoutNotices(stderr + text).slice(-stderrCharsMax)));

  child.once("close", (code, signal) => {
    paused?.();
    const stderrTail = reasonIn(stderr);
    if (tellsOfHang(stderrTail)) return listener.onExit({ code: 1, signal: null, stderrTail });
    // A node that ends with code 1 by itself prints a reason.
    const wasKilled = !hasSignals && code === 1 && signal === null && stderrTail === "";
    listener.onExit(wasKilled ? { code: null, signal: "SIGKILL", stderrTail } : { code, signal, stderrTail });
  });
  child.once("error", (error) => (stderr += `\n${error.message}`));

  const line = child.stdio[controlFd] as Duplex | null | undefined;
  const frames = new FrameDecoder();
  line?.on("data", (bytes: Buffer) => {
    try {
      for (const frame of frames.push(bytes)) {
        const message = frame as NodeToLab;
        if (message.kind === "frozen") paused?.();
        else listener.onMessage(message);
      }
    } catch (error) {
      if (!(error instanceof FrameError)) throw error;
      stderr += `\n${error.message}`;
      line.destroy();
      child.kill("SIGKILL");
    }
  });
  // When this connection breaks, the process is ending, and its exit is reported separately.
  line?.on("error", () => undefined);
  if (line) ignoreFailedWrites(line);

  const send = (message: LabToNode) => {
    if (line?.writable === true) line.write(encodeFrame(message));
  };
  const pid = child.pid ?? null;
  return {
    pid,
    send,
    signal: (signal) => void child.kill(signal),
    async freeze() {
      if (hasSignals) {
        child.kill("SIGSTOP");
        await untilFrozen(pid, true);
        return;
      }
      const hasPaused = new Promise<void>((resolve) => (paused = resolve));
      send({ kind: "freeze" });
      await Promise.race([hasPaused, wait(freezeMs, undefined, { ref: false })]);
    },
    async thaw() {
      if (!hasSignals) return send({ kind: "thaw" });
      child.kill("SIGCONT");
      await untilFrozen(pid, false);
    },
    isFrozen: () => isFrozen(pid),
  };
}

/** A failed write would destroy the stream, and with it the last messages of a node that has just ended. */
function ignoreFailedWrites(line: Duplex): void {
  /* oxlint-disable no-underscore-dangle -- these are Node's names */
  const [write, writev] = [line._write.bind(line), line._writev?.bind(line)];
  line._write = (chunk, encoding, done) => write(chunk, encoding, () => done());
  if (writev) line._writev = (chunks, done) => writev(chunks, () => done());
  /* oxlint-enable no-underscore-dangle */
}

/** The process; or, when there is none, a promise of the reason. The system reports some failures at once, others later. */
function spawnNode({ entry, args, env }: NodeCommand, platform: string): ChildProcess | Promise<string> {
  const program = nodeProgram(platform);
  const problem = problemOfInstallation(entry, program);
  if (problem !== null) return Promise.resolve(problem);
  try {
    const child = spawn(program, [...engineFlags, entry, ...args, `--control-fd=${controlFd}`], {
      stdio: ["ignore", "ignore", "pipe", "overlapped"],
      detached: platform !== "win32",
      windowsHide: true,
      env: {
        ...withoutOwnVariables(process.env),
        ...env,
        ...(process.versions["electron"] !== undefined && { ELECTRON_RUN_AS_NODE: "1" }),
      },
    });
    return child.pid === undefined ? once(child, "error").then(([error]) => reasonOf(error)) : child;
  } catch (error) {
    return Promise.resolve(reasonOf(error));
  }
}

const reasonOf = (error: unknown) => `Its process cannot be started: ${(error as Error).message}`;

export const noProcess: NodeProcess = {
  pid: null,
  send() {},
  signal() {},
  async freeze() {},
  async thaw() {},
  isFrozen: async () => null,
};

/** The message of a crash, which stands above its stack; otherwise the last line. */
function reasonIn(stderr: string): string {
  const lines = stderr.split("\n").map((line) => line.trim());
  const spoken = lines.filter((line) => line !== "" && !line.startsWith("Node.js v"));
  return spoken.findLast((line) => /^\S*Error\b/.test(line)) ?? spoken.at(-1) ?? "";
}

/** Waits until the system confirms the new state, because a signal takes effect a moment after it was sent. */
export async function untilFrozen(pid: number | null, wanted: boolean): Promise<void> {
  const deadline = performance.now() + freezeMs;
  for (;;) {
    const frozen = (await isFrozen(pid)) ?? (await isStopped(pid));
    if (frozen === null || frozen === wanted || performance.now() > deadline) return;
    await wait(5);
  }
}

/** SIGKILL's bit in the last three digits of a mask of signals. */
const killBit = 0x100;

/**
 * On Linux: whether the process is stopped. Null when it is ending: SIGKILL wakes a stopped process, which has not been
 * resumed for that. The signal stays pending until the process is gone.
 */
export async function isFrozen(pid: number | null): Promise<boolean | null> {
  if (process.platform !== "linux" || pid === null) return null;
  try {
    const status = await readFile(`/proc/${pid}/status`, "utf8");
    const state = /^State:\s*(\w)/m.exec(status)![1];
    const pending = Number.parseInt(/^ShdPnd:\s*\w*(\w{3})$/m.exec(status)?.[1] ?? "0", 16);
    return state === "Z" || (pending & killBit) !== 0 ? null : state === "T";
  } catch {
    return null;
  }
}

/** On macOS: the same from `ps`, which takes some milliseconds. */
export async function isStopped(pid: number | null): Promise<boolean | null> {
  if (pid === null) return null;
  try {
    const { stdout } = await promisify(execFile)("ps", ["-o", "state=", "-p", String(pid)]);
    return stdout.trim().startsWith("T");
  } catch {
    return null;
  }
}
