/** Tells a person of a failure: in a dialog that says what to do, and with all details in the log. */
import { existsSync } from "node:fs";
import { app, type BrowserWindow, dialog, shell } from "electron";
import { LabError } from "../../shared/contract/errors.ts";
import { logAndTell, logPath } from "./log.ts";

export interface Failure<Choice extends string> {
  readonly title: string;
  /** What happened, and what to do. */
  readonly text: string;
  /** The buttons. The first is the default, and Escape chooses the last. */
  readonly choices: readonly [Choice, ...Choice[]];
  /** Goes to the log with its stack. */
  readonly cause?: unknown;
  readonly window?: BrowserWindow | undefined;
}

const showLog = "Show the log";

/** Resolves to the button that was chosen. It may be called before Electron is ready. */
export async function reportFailure<Choice extends string>(failure: Failure<Choice>): Promise<Choice> {
  const { title, text, choices, cause, window } = failure;
  const stack = cause instanceof Error && !(cause instanceof LabError) ? `\n${cause.stack}` : "";
  logAndTell(`${title} ${text}${stack}`);
  await app.whenReady();
  const options = {
    type: "error" as const,
    message: title,
    detail: text,
    buttons: [...choices, ...(existsSync(logPath()) ? [showLog] : [])],
    cancelId: choices.length - 1,
    noLink: true,
  };
  for (;;) {
    const isAttached = window !== undefined && !window.isDestroyed();
    const { response } = await (isAttached
      ? dialog.showMessageBox(window, options)
      : dialog.showMessageBox(options));
    const choice = choices[response];
    if (choice !== undefined) return choice;
    shell.showItemInFolder(logPath());
  }
}
