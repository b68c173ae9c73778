/** Opens a file for the time of one function. */
import { closeSync, openSync } from "node:fs";

export function withFile<Result>(path: string, flags: "r" | "r+", use: (file: number) => Result): Result {
  const file = openSync(path, flags);
  try {
    return use(file);
  } finally {
    closeSync(file);
  }
}
