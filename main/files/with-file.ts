/** Keeps a file, or anything else that must be closed, open for the time of one function or block. */
import { closeSync, openSync } from "node:fs";

export function withFile<Result>(path: string, flags: "r" | "r+", use: (file: number) => Result): Result {
  const file = openSync(path, flags);
  try {
    return use(file);
  } finally {
    closeSync(file);
  }
}

/** Lets `using` close anything that has `close`. The databases of better-sqlite3 have no `Symbol.dispose`. */
export const disposable = <T extends { close(): void }>(open: T): T & Disposable =>
  Object.assign(open, { [Symbol.dispose]: () => open.close() });
