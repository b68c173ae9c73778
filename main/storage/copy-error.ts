/** The failure to make or open the temporary copy in which a database is read. It says nothing about the original. */
import { LabError } from "../../shared/contract/errors.ts";

export class CopyError extends LabError {
  constructor(path: string, folder: string, cause: unknown) {
    const { code, message } = cause as NodeJS.ErrnoException;
    super(
      "refused",
      `Lightcone cannot tell what ${path} holds, because it could not make a copy in the temporary folder ${folder} (${code ?? message}). ${adviceFor(cause)}`,
    );
  }
}

/** Whether this process has run out of descriptors or memory. */
export const isShortage = (error: unknown): boolean =>
  ["EMFILE", "ENFILE", "ENOMEM", "SQLITE_NOMEM"].includes((error as NodeJS.ErrnoException).code ?? "");

function adviceFor(cause: unknown): string {
  if (isShortage(cause)) return "Close other programs, or raise the limit of open files.";
  if ((cause as NodeJS.ErrnoException).code === undefined) return "Try again.";
  return `Check that it can be written and has room, or name another in ${process.platform === "win32" ? "TEMP" : "TMPDIR"}.`;
}
