/** Progress and output files of `export` and `import`. A file appears completely or not at all, also after Ctrl+C. */
import { createReadStream, createWriteStream, existsSync, realpathSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { setImmediate } from "node:timers/promises";
import { badInput } from "../../../shared/contract/errors.ts";
import { rename } from "../../files/rename.ts";
import { scratchDir } from "../../files/scratch.ts";
import { TemporaryFolder } from "../../files/temporary-folder.ts";
import { ProgressLine } from "../../terminal/progress.ts";
import type { Report } from "../../transfer/recording.ts";
import { refuse } from "../refuse.ts";

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

export class Work {
  readonly progress = new ProgressLine();
  #isCancelled = false;

  /** Runs a command, and sets the exit code when it fails or is cancelled. */
  static async run(command: (work: Work) => Promise<void>, isJson = false): Promise<void> {
    const work = new Work();
    try {
      await command(work).finally(() => work.clear());
    } catch (error) {
      const code = refuse(error, isJson);
      process.exitCode = work.#isCancelled ? 130 : code;
    }
  }

  /** Rejects after Ctrl+C. */
  readonly report: Report = async (progress) => {
    this.progress.show(progress);
    await setImmediate();
    if (this.#isCancelled) throw new Error("Cancelled.");
  };

  /** Removes the progress, before something is printed. */
  clear(): void {
    this.progress.clear();
  }

  /** Gives `use` a temporary folder in `parent`. While the folder exists, a signal cancels the work at its next report. */
  async inFolder<Result>(parent: string, use: (folder: string) => Promise<Result>): Promise<Result> {
    const cancel = () => void (this.#isCancelled = true);
    for (const signal of signals) process.once(signal, cancel);
    let folder: TemporaryFolder | undefined;
    try {
      folder = new TemporaryFolder(parent, ".lightcone-");
      return await use(folder.path);
    } finally {
      folder?.remove();
      for (const signal of signals) process.off(signal, cancel);
    }
  }

  /** `write` makes the file under another name, which then becomes `path`. */
  async writeFile(path: string, write: (unfinished: string) => Promise<void>): Promise<void> {
    try {
      const target = isStream(path) ? null : existsSync(path) ? realpathSync(path) : path;
      await this.inFolder(target === null ? scratchDir() : dirname(target), async (folder) => {
        const unfinished = join(folder, "unfinished");
        await write(unfinished);
        await this.report({ words: "Finishing", share: null });
        if (target === null) await pipeline(createReadStream(unfinished), createWriteStream(path));
        else rename(unfinished, target);
      });
    } catch (error) {
      const { syscall, message } = error as NodeJS.ErrnoException;
      if (syscall === undefined) throw error;
      throw badInput(`${path} cannot be written (${message.split(",")[0]!}): choose another place.`);
    }
  }
}

/** Throws LabError unless an output may be written to `path`. */
export function assertFree(path: string, force: boolean, inputs: readonly string[]): void {
  const refusal = (why: string) => badInput(`${path} ${why}: choose another name.`);
  if (existsSync(`${path}-wal`)) throw refusal("is a recording that has not been closed");
  if (!existsSync(path)) return;
  if (statSync(path).isDirectory()) throw refusal("is a folder");
  if (!isStream(path) && inputs.some((input) => realpathSync(input) === realpathSync(path)))
    throw refusal("is the input");
  if (!force) throw badInput(`There is a file ${path}: choose another name, or replace it with --force.`);
}

/** Whether this is a pipe or a device, which must be written to and never replaced. */
const isStream = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile() === false;
