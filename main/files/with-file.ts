/** Keeps a file, or anything else that must be closed, open for the time of one function. */
import { closeSync, openSync } from "node:fs";

export function withFile<Result>(path: string, flags: "r" | "r+", use: (file: number) => Result): Result {
  const file = openSync(path, flags);
  try {
    return use(file);
  } finally {
    closeSync(file);
  }
}

export function closing<T extends { close(): void }, Result>(open: T, use: (open: T) => Result): Result {
  try {
    return use(open);
  } finally {
    open.close();
  }
}
