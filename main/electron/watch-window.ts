/**
 * Watches the desktop host for `lightcone lab`. This module runs under plain Node and imports nothing of Electron.
 *
 * A window can fail in more ways than can be listed: its process ends, crashes or hangs, or its page stays blank. So
 * it counts as working only when it has reported that it has drawn the lab, and that a node of the default cluster runs.
 */
import type { ChildProcess } from "node:child_process";
import { tell } from "../terminal/print.ts";
import { drawnMessage, type NodesMessage } from "./flag-names.ts";

export interface WindowOutcome {
  readonly exitCode: number;
  /** A sentence that says why the lab did not work. Null if it worked, or if the user interrupted the command. */
  readonly failure: string | null;
}

/** Enough for a first start on a slow machine. */
export const drawMsMax = 30_000;
/** A host that has failed gets this long to quit before it is killed. */
const quitMsMax = 3_000;

const interrupts: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP"];

/**
 * Resolves when the host has ended, so that its data folder is free. A host that has not drawn the lab after
 * `timeoutMs` is ended; null waits without a limit.
 */
export async function watchWindow(host: ChildProcess, timeoutMs: number | null): Promise<WindowOutcome> {
  let phase = "starting" as "starting" | "drawn" | "late" | "interrupted";
  let report = null as NodesMessage | null;
  let isInterrupted = false;
  const end = () => {
    askToQuit(host);
    setTimeout(() => host.kill("SIGKILL"), quitMsMax).unref();
  };
  const stop = (reason: "late" | "interrupted") => {
    if (phase === "drawn") return askToQuit(host);
    phase = reason;
    end();
  };
  const interrupt = () => {
    isInterrupted = true;
    stop("interrupted");
  };
  for (const signal of interrupts) process.on(signal, interrupt);
  host.on("message", (message) => {
    if (message === drawnMessage && phase === "starting") phase = "drawn";
    if (typeof message !== "object") return;
    report = message as NodesMessage;
    if (report.nodes === "failed") end();
  });
  if (timeoutMs !== null) setTimeout(() => phase === "starting" && stop("late"), timeoutMs).unref();

  const { exitCode, cause } = await untilEnded(host);
  const failed = (failure: string, code = exitCode): WindowOutcome => {
    for (const signal of interrupts) process.off(signal, interrupt);
    return { exitCode: code, failure };
  };
  if (!isInterrupted) {
    if (report?.nodes === "failed")
      return failed(`No node could start in the desktop window: ${report.reason}`, 1);
    if (phase === "late")
      return failed(`The desktop window did not draw the lab within ${timeoutMs! / 1000} s.`, 1);
    if (phase === "starting")
      return failed(`The desktop window ended before it had drawn the lab (${cause}).`);
    if (report?.nodes === "starting" && exitCode !== 0)
      return failed(`The desktop window ended before a node had started (${cause}).`);
  }
  if (phase === "drawn" && host.signalCode !== null && !interrupts.includes(host.signalCode))
    tell(`The desktop window has crashed (${cause}). With --host browser, the lab needs no window.`);
  return { exitCode, failure: null };
}

function untilEnded(host: ChildProcess): Promise<{ exitCode: number; cause: string }> {
  return new Promise((resolve) => {
    host.on("error", ({ message }) => resolve({ exitCode: 1, cause: message }));
    host.once("exit", (code, signal) =>
      resolve({ exitCode: code ?? 1, cause: signal === null ? `exit code ${code}` : `signal ${signal}` }),
    );
  });
}

/** On Windows a signal would end the host at once, and the lab with it. */
function askToQuit(host: ChildProcess): void {
  if (process.platform !== "win32") host.kill("SIGTERM");
  else if (host.connected) host.disconnect();
}
