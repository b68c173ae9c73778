/** Closes the lab before the application ends, whatever ends it. */
import { dirname } from "node:path";
import { app, type BrowserWindow } from "electron";
import { messageOf } from "../../shared/text/phrases.ts";
import { reportFailure } from "./failure.ts";
import { log, logAndTell } from "./log.ts";
import { startAfterwards } from "./start-afterwards.ts";

export interface Ending {
  /** True from the moment at which nothing can stop the end any more. */
  readonly hasBegun: boolean;
  /** Ends the application without a question. */
  end(code: number): void;
}

export function closeWithApp(closeLab: () => Promise<unknown>, window: BrowserWindow): Ending {
  let hasBegun = false;
  /** `beforeExit` runs beside the closing, so that no node runs on while a dialog waits. */
  const end = (code: number, beforeExit?: () => Promise<void>) => {
    if (hasBegun) return;
    hasBegun = true;
    const closed = closeLab().catch((error: unknown) =>
      logAndTell(`The lab did not close cleanly: ${messageOf(error)}`),
    );
    void Promise.allSettled([closed, beforeExit?.()]).finally(() => {
      log(`Lightcone ends with code ${code}.`);
      app.exit(code);
    });
  };
  app.on("window-all-closed", () => app.quit());
  app.on("will-quit", (event) => {
    event.preventDefault();
    end(0);
  });
  // When the user logs off, Windows does not ask applications to quit.
  window.on("session-end", () => end(0));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => app.quit());
  // Electron only warns of a rejection that nobody handles. Node ends, and so does the browser host.
  for (const name of ["uncaughtException", "unhandledRejection"] as const) {
    process.on(name, (error: unknown) => {
      if (hasBegun) log(`While the lab closed: ${messageOf(error)}`);
      else end(1, () => reportCrash(error, window));
    });
  }
  return {
    get hasBegun() {
      return hasBegun;
    },
    end,
  };
}

async function reportCrash(cause: unknown, window: BrowserWindow): Promise<void> {
  const choice = await reportFailure({
    title: "Lightcone has failed and must close.",
    text: `${messageOf(cause)}\n\nYour recordings are kept. After a new start, you can resume the cluster under Recordings. If this happens again, report it with the log.`,
    choices: ["Start again", "Quit"],
    cause,
    window,
  });
  if (choice === "Start again") startAgain([]);
}

/** Starts the application on the same data directory, with these files, as soon as this process has ended. */
export function startAgain(files: readonly string[]): void {
  const args = [
    ...(app.isPackaged ? [] : [app.getAppPath()]),
    `--data-dir=${dirname(app.getPath("userData"))}`,
    ...files.map((path) => `--open=${path}`),
  ];
  // An AppImage and the portable file remove their unpacked program when it ends.
  const { APPIMAGE, PORTABLE_EXECUTABLE_FILE }: NodeJS.ProcessEnv = app.isPackaged ? process.env : {};
  if (APPIMAGE === undefined) app.relaunch({ execPath: PORTABLE_EXECUTABLE_FILE ?? process.execPath, args });
  else startAfterwards(APPIMAGE, args, (error) => log(`Lightcone cannot start again: ${error.message}`));
}
