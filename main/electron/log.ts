/**
 * The log file of the desktop application. A program that was started by its icon has no terminal, so this is the only
 * place where the reason for a failure stays. It never holds the lab's token.
 */
import { appendFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { app } from "electron";
import { escapeLine } from "../../shared/text/escape.ts";
import { rename } from "../files/rename.ts";
import { tell } from "../terminal/print.ts";

/** A log of this size becomes the older one, which it replaces. */
export const logBytesMax = 1_000_000;
const entryLengthMax = 10_000;

export const logPath = (): string => join(app.getPath("userData"), "lightcone.log");

/** Never throws. */
export function log(text: string): void {
  const entry = text.slice(0, entryLengthMax).split("\n").map(escapeLine).join("\n  ");
  try {
    const path = logPath();
    const bytes = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
    if (bytes >= logBytesMax) rename(path, path.replace(/\.log$/, ".old.log"));
    appendFileSync(path, `${new Date().toISOString()} ${entry}\n`, { mode: 0o600 });
  } catch {
    // The disk is full or the folder is gone, which may be the very failure that a dialog is about to report.
  }
}

/** Writes to the log, and to the terminal if there is one. */
export function logAndTell(text: string): void {
  log(text);
  tell(text);
}
