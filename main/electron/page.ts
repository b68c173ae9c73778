/** Loads the window's page and keeps it alive. When that is not possible, a dialog offers the ways on. */
import { setImmediate } from "node:timers/promises";
import { type BrowserWindow, ipcMain, shell } from "electron";
import { messageOf } from "../../shared/text/phrases.ts";
import { launchAddress } from "../web/launch.ts";
import { channels } from "./channels.ts";
import type { Ending } from "./ending.ts";
import { reportFailure } from "./failure.ts";
import { drawnMessage } from "./flag-names.ts";
import { log, logAndTell } from "./log.ts";
import type { Reloading } from "./reloading.ts";
import { startPage } from "./scheme.ts";
import { isTrustedSender } from "./security.ts";

/** A page that crashes this often within `crashesMs` is not loaded again without a question. */
const crashesMax = 3;
const crashesMs = 60_000;

/** After these reasons, a reload would end in the same way. */
const lasting: Readonly<Record<string, string>> = {
  "launch-failed":
    "The operating system did not start the window's process. Security software may have stopped it.",
  "integrity-failure":
    "The window's program failed the operating system's integrity check: install Lightcone again.",
};

export interface PageWays {
  readonly ending: Ending;
  readonly reloading: Reloading;
  /** Resolves to the address at which a browser shows the same lab, or to null. */
  readonly address: () => Promise<string | null>;
  readonly isFromTerminal: boolean;
}

export function showPage(window: BrowserWindow, ways: PageWays): void {
  const { ending, reloading, address, isFromTerminal } = ways;
  const contents = window.webContents;
  let crashes: number[] = [];
  let isAsking = false;
  /** Whether `lightcone lab` still waits for the page. If this process ends meanwhile, it opens the browser. */
  let isAwaited = isFromTerminal;

  async function ask(why: string): Promise<void> {
    if (isAsking || window.isDestroyed() || ending.hasBegun) return;
    const title = "The window cannot show the lab.";
    if (isAwaited) {
      logAndTell(`${title} ${why}`);
      return ending.end(1);
    }
    isAsking = true;
    const url = await address();
    const choice = await (url === null
      ? reportFailure({ title, text: why, choices: ["Try again", "Quit"], window })
      : reportFailure({
          title,
          text: `${why}\n\nThe lab still runs. A browser can show it for as long as this window stays open.`,
          choices: ["Try again", "Open in the browser", "Quit"],
          window,
        }));
    isAsking = false;
    crashes = [];
    if (choice === "Quit") ending.end(1);
    else if (choice === "Try again") load();
    else
      await shell
        .openExternal(launchAddress(url!))
        .catch((error: unknown) => ask(`No browser opened: ${messageOf(error)}`));
  }

  function load(): void {
    if (window.isDestroyed()) return;
    const crashesBefore = crashes;
    window.loadURL(startPage).catch(async (error: NodeJS.ErrnoException) => {
      // A crash also ends the load, a moment before Electron reports the crash with its reason.
      await setImmediate();
      if (window.isDestroyed() || contents.isCrashed() || crashes !== crashesBefore) return;
      // A load is aborted by a reload.
      if (error.code !== "ERR_ABORTED") await ask(`Its page could not be loaded: ${error.message}`);
    });
  }

  ipcMain.on(channels.drawn, (event) => {
    if (!isAwaited || !isTrustedSender(event, contents)) return;
    isAwaited = false;
    // With a callback, a closed channel is not an uncaught error.
    process.send?.(drawnMessage, () => undefined);
  });
  contents.on("render-process-gone", (_event, { reason, exitCode }) => {
    if (reloading.takeWantedEnd()) return contents.reload();
    if (reason === "clean-exit") return;
    log(`The window's renderer process has exited: ${reason}, exit code ${exitCode}.`);
    const now = performance.now();
    crashes = [...crashes.filter((at) => now - at < crashesMs), now];
    const again = `Its page has crashed ${crashesMax} times in a row (${reason === "oom" ? "out of memory" : reason}).`;
    const why = lasting[reason] ?? (crashes.length >= crashesMax ? again : null);
    if (why === null) contents.reload();
    else void ask(why);
  });
  contents.on("preload-error", (_event, _path, error) => void ask(`Its script failed: ${error.message}`));
  contents.on("console-message", ({ level, message }) => level === "error" && log(`The page: ${message}`));
  load();
}
