/** A temporary folder that does not outlive this process, even if that is killed. All share one guard. */
import { mkdtempSync, rmSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { FolderGuard } from "./folder-guard.ts";

const guard = new FolderGuard();
const wholly = { recursive: true, force: true, maxRetries: 5 };

export class TemporaryFolder {
  readonly path: string;

  /** Makes a new folder in `parent`, whose name begins with `prefix`. */
  constructor(parent: string, prefix: string) {
    this.path = mkdtempSync(join(parent, prefix));
    guard.add(this.path);
  }

  /** If it throws, the guard tries again when this process has ended. */
  remove(): void {
    rmSync(this.path, wholly);
    guard.forget(this.path);
  }

  /** Like `remove`, while other work goes on. */
  async removeAsync(): Promise<void> {
    await rm(this.path, wholly);
    guard.forget(this.path);
  }
}
