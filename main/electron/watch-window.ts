/**
 * Watches the desktop host for `lightcone lab`. This module runs under plain Node and imports nothing of Electron.
 *
 * A window can fail in more ways than can be listed: its process ends, crashes or hangs, or its page stays blank. So
 * it counts as working only when it has reported that it has drawn the lab.
 */
import type { ChildProcess } from "node:child_process";
import { tell } from "../terminal/print.ts";
import { drawnMessage } from "./flag-names.ts";

export interface WindowOutcome {
  readonly exitCode: number;
  /** A sentence that says why the lab was not shown. Null if it was shown, or if the user interrupted the command. */
  readonly failure: string | null;
}

/** Enough for a first start on a slow machine. */
export const drawMsMax = 30_000;
/** A host that has drawn nothing gets this long to quit before it is killed. */
const quitMsMax = 3_000;

const interrupts: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP"];

/**
 * Resolves when the host has ended, so that its data folder is free. A host that has not drawn the lab after
 * `timeoutMs` is ended; null waits without a limit.
 */
export async function watchWindow(host: ChildProcess, timeoutMs: number | null): Promise<WindowOutcome> {
  let phase = "starting" as "starting" | "drawn" | "late" | "interrupted";
  const stop = (reason: "late" | "interrupted") => {
    askToQuit(host);
    if (phase === "drawn") return;
    phase = reason;
    setTimeout(() => host.kill("SIGKILL"), quitMsMax).unref();
  };
  const interrupt = () => stop("interrupted");
  for (const signal of interrupts) process.on(signal, interrupt);
  host.on("message", (message) => {
    if (message === drawnMessage && phase === "starting") phase = "drawn";
  });
  if (timeoutMs !== null) setTimeout(() => phase === "starting" && stop("late"), timeoutMs).unref();

  const { exitCode, cause } = await untilEnded(host);
  if (phase === "drawn" && host.signalCode !== null && !interrupts.includes(host.signalCode))
    tell(`The desktop window has crashed (${cause}). With --host browser, the lab needs no window.`);
  if (phase === "drawn" || phase === "interrupted") return { exitCode, failure: null };
  for (const signal of interrupts) process.off(signal, interrupt);
  return phase === "late"
    ? { exitCode: 1, failure: `The desktop window did not draw the lab within ${timeoutMs! / 1000} s.` }
    : { exitCode, failure: `The desktop window ended before it had drawn the lab (${cause}).` };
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
