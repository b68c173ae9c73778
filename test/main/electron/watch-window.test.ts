/** Which ends of a desktop host count as a failure of its window. Small real processes stand in for the host. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { afterEach, describe, expect, it, vi } from "vitest";
import { drawMsMax, watchWindow } from "../../../main/electron/watch-window.ts";

const host = (script: string): ChildProcess =>
  spawn(process.execPath, ["-e", script], { stdio: ["ignore", "ignore", "ignore", "ipc"] });

const hangs = 'process.on("SIGTERM", () => {}); process.send("started"); setInterval(() => {}, 1000)';

/** Resolves when the host has sent its first message. From then on, the test moves the clock. */
async function watched(script: string, timeoutMs: number | null = drawMsMax) {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  const on = vi.spyOn(process, "on").mockReturnThis();
  const child = host(script);
  const outcome = watchWindow(child, timeoutMs);
  const interrupt = on.mock.calls.find(([name]) => name === "SIGINT")![1] as () => void;
  await once(child, "message");
  return { child, outcome, interrupt };
}

const drawsAndStartsNodes = 'process.send("drawn"); process.send({ nodes: "starting" });';

/** Resolves to the failure of a host that exits with `code` when the command has all its messages. */
async function failureAfter(script: string, code: number): Promise<string | null> {
  vi.spyOn(process, "on").mockReturnThis();
  const child = host(`${script}; process.send("last"); process.on("message", process.exit)`);
  const outcome = watchWindow(child, null);
  child.on("message", (message) => message === "last" && child.send(code));
  return (await outcome).failure;
}

afterEach(() => void vi.useRealTimers().restoreAllMocks());

describe("a window has failed", () => {
  it.each([
    ["process.exit(1)", "exit code 1"],
    ["process.exit(0)", "exit code 0"],
    ['process.kill(process.pid, "SIGKILL")', process.platform === "win32" ? "exit code 1" : "signal SIGKILL"],
  ])("after %s", async (script, cause) => {
    const listeners = process.listenerCount("SIGINT");
    const { failure } = await watchWindow(host(script), null);
    expect(failure).toBe(`The desktop window ended before it had drawn the lab (${cause}).`);
    expect(process.listenerCount("SIGINT")).toBe(listeners);
  });

  it("when its program cannot be started", async () => {
    expect((await watchWindow(spawn(`${process.execPath}-missing`), null)).failure).toContain("ENOENT");
  });

  it("when it draws nothing in time, even if it refuses to quit", async () => {
    const { outcome } = await watched(hangs);
    vi.runAllTimers();
    expect((await outcome).failure).toBe("The desktop window did not draw the lab within 30 s.");
  });

  it("when it has drawn the lab but no node starts, and it is ended", async () => {
    const script = `${drawsAndStartsNodes} process.send({ nodes: "failed", reason: "It crashed." })`;
    const { failure } = await watchWindow(host(`${script}; process.on("message", () => {})`), null);
    expect(failure).toBe("No node could start in the desktop window: It crashed.");
  });

  it("when it fails while its nodes start", async () => {
    expect(await failureAfter(drawsAndStartsNodes, 7)).toBe(
      "The desktop window ended before a node had started (exit code 7).",
    );
  });
});

describe("a window has not failed", () => {
  it("when it has drawn the lab, however long it stays and however it ends", async () => {
    const { child, outcome } = await watched('process.send("drawn"); process.on("message", process.exit)');
    vi.runAllTimers();
    child.send(7);
    expect(await outcome).toEqual({ exitCode: 7, failure: null });
  });

  it("when the user closes it while its nodes start, or when it fails after one has run", async () => {
    expect(await failureAfter(drawsAndStartsNodes, 0)).toBeNull();
    expect(await failureAfter(`${drawsAndStartsNodes} process.send({ nodes: "running" })`, 7)).toBeNull();
  });

  it("when the user interrupts its start", async () => {
    const { outcome, interrupt } = await watched(hangs);
    interrupt();
    vi.runAllTimers();
    expect((await outcome).failure).toBeNull();
  });
});
