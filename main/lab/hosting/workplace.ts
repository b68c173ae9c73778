/**
 * Starts the processes of a cluster of programs or servers, in one temporary folder. However the lab ends, its guard ends
 * them, and deletes the folder and their shared memory.
 *
 * Node gives a child sockets as its standard streams, and on Linux a socket cannot be opened as /dev/stdin or
 * /dev/stderr. So there the streams are named pipes, whose names are deleted at once. macOS opens such files anyway.
 */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import {
  closeSync,
  constants,
  fchownSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  realpathSync,
  rmSync,
} from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable, Writable } from "node:stream";
import { escapeLine } from "../../../shared/text/escape.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { Secrets } from "../../../shared/text/secrets.ts";
import { withoutOwnVariables } from "../../terminal/environment.ts";
import { Guard } from "../processes/guard.ts";
import { withoutAppImage } from "./app-image.ts";
import { processTable } from "./process-table.ts";
import { markVariable, ProcessTree } from "./process-tree.ts";
import { deleteSharedMemory, existingOf, sharedMemoryOf } from "./shared-memory.ts";

export interface Account {
  readonly uid: number;
  readonly gid: number;
}

/** Where and as whom a process runs. */
export interface Surroundings {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** Null for the lab's own. */
  readonly account: Account | null;
  /** It gets plain streams, which take less time to make. */
  readonly isBrief?: boolean;
}

interface Streams {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
}

export interface Spawned extends Streams {
  readonly pid: number;
  readonly tree: ProcessTree;
  /** Those of its workplace, to be hidden in its output. */
  readonly secrets: Secrets;
  /** Resolves when the first process has ended, and the others have been killed. */
  readonly exited: Promise<{ code: number | null; signal: string | null; hasLeftProcesses: boolean }>;
}

export class Workplace {
  /** The secrets among the variables of its processes. No recording has these variables, so no export could find them. */
  readonly secrets = new Secrets();
  readonly #prefix: string;
  readonly #token = randomBytes(12).toString("hex");
  /** The programs that run, by their first process, with the wall clock at their start. */
  readonly #running = new Map<number, { readonly tree: ProcessTree; readonly sinceMs: number }>();
  #sharedMemory: readonly string[] = [];
  #place: { readonly folder: string; readonly guard: Guard } | null = null;
  #started = 0;
  #isClosed = false;

  /** `purpose` becomes a part of the folder's name. */
  constructor(purpose: string) {
    this.#prefix = `lightcone-${purpose}-`;
  }

  /** Makes the folder when it is first needed. */
  get folder(): string {
    if (this.#place === null) {
      const folder = mkdtempSync(join(realpathSync(tmpdir()), this.#prefix));
      this.#place = { folder, guard: new Guard(folder, process.platform, this.#token) };
    }
    // A program or a cleaner of temporary files may have deleted it.
    mkdirSync(this.#place.folder, { recursive: true, mode: 0o700 });
    return this.#place.folder;
  }

  /**
   * The process; or, when there is none, a promise of the sentence that says why. Without `surroundings`, all processes
   * share one working directory.
   */
  spawn([program, ...args]: readonly string[], surroundings?: Surroundings): Spawned | Promise<string> {
    const cannotStart = (error: unknown) => escapeLine(sentenceOf(program!, error));
    try {
      const { folder } = this;
      const { cwd = join(folder, "work"), env = {}, account = null, isBrief = false } = surroundings ?? {};
      if (surroundings === undefined) mkdirSync(cwd, { recursive: true, mode: 0o700 });
      const mark = `${this.#token}-${(this.#started += 1)}`;
      // The application's own binary needs the libraries of its image.
      const inherited = "ELECTRON_RUN_AS_NODE" in env ? process.env : withoutAppImage(process.env);
      if (this.#started === 1) this.secrets.addSettings(inherited);
      this.secrets.addSettings(env);
      const pipes = process.platform === "linux" && !isBrief ? openPipes(folder, mark, account) : null;
      try {
        const sinceMs = Date.now();
        const child = spawn(program!, args, {
          cwd,
          stdio: pipes?.ends ?? "pipe",
          detached: process.platform !== "win32",
          windowsHide: true,
          env: { ...withoutOwnVariables(inherited), ...env, [markVariable]: mark },
          ...account,
        });
        if (child.pid === undefined) return once(child, "error").then(([error]) => cannotStart(error));
        const tree = new ProcessTree(child.pid, mark);
        this.#running.set(child.pid, { tree, sinceMs });
        return this.#follow(child, tree, pipes?.adopt() ?? (child as Streams));
      } finally {
        pipes?.release();
      }
    } catch (error) {
      return Promise.resolve(cannotStart(error));
    }
  }

  /** Notes the shared memory that the programs have now, so that it is deleted with the folder. */
  noteSharedMemory(): void {
    if (process.platform !== "linux") return;
    const table = processTable("new");
    const found = [...this.#running.values()].flatMap(({ tree, sinceMs }) =>
      sharedMemoryOf(tree.membersIn(table), sinceMs),
    );
    if (found.every((name) => this.#sharedMemory.includes(name))) return;
    this.#sharedMemory = existingOf([...new Set([...this.#sharedMemory, ...found])]);
    this.#watch();
  }

  /** Deletes the folder as soon as the last process has ended. */
  close(): void {
    this.#isClosed = true;
    if (this.#running.size > 0 || this.#place === null) return;
    const { folder, guard } = this.#place;
    this.#place = null;
    try {
      deleteSharedMemory(this.#sharedMemory);
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
      guard.close();
    } catch {
      guard.cleanUp();
    }
  }

  #follow(child: ChildProcess, tree: ProcessTree, { stdin, stdout, stderr }: Streams): Spawned {
    const pid = child.pid!;
    this.#watch();
    const onExit = async (code: number | null, signal: string | null) => {
      // Windows may give the pid to another process at once.
      const hasLeftProcesses = process.platform !== "win32" && tree.signal("SIGKILL");
      if (hasLeftProcesses) await tree.untilEnded();
      this.#running.delete(pid);
      this.#watch();
      if (this.#isClosed) this.close();
      return { code, signal, hasLeftProcesses };
    };
    const exited: Spawned["exited"] = new Promise((resolve) =>
      child.once("exit", (code, signal) => resolve(onExit(code, signal))),
    );
    return { pid, tree, secrets: this.secrets, stdin, stdout, stderr, exited };
  }

  #watch(): void {
    this.#place?.guard.watch(
      Array.from(this.#running.keys(), (pid) => -pid),
      this.#sharedMemory,
    );
  }
}

function sentenceOf(program: string, error: unknown): string {
  const { code, syscall = "" } = error as NodeJS.ErrnoException;
  if (!syscall.startsWith("spawn"))
    return `${program} cannot be started (${messageOf(error)}): check the temporary folder, and the limit of open files.`;
  const advice: Readonly<Record<string, string>> = {
    ENOENT: "its interpreter or its loader is missing. Build it again on this machine",
    EACCES: "its folder or file system does not allow running programs. Move it elsewhere",
    ETXTBSY: "it is still being written. Wait for the end of the build",
  };
  return `${program} cannot be started: ${advice[code ?? ""] ?? `${messageOf(error)}. Try it in a terminal, or take fewer nodes`}.`;
}

/**
 * Null when the system makes no named pipes. `ends` are for the child, the last one as its mark. `adopt` turns the other
 * ends into streams, and `release` closes all that were not adopted.
 */
function openPipes(
  folder: string,
  mark: string,
  account: Account | null,
): { ends: number[]; adopt(): Streams; release(): void } | null {
  const paths = ["stdin", "stdout", "stderr"].map((name) => join(folder, name));
  const markPath = join(folder, mark);
  const opened = new Set<number>();
  const release = () => opened.forEach((fd) => closeSync(fd));
  const open = (path: string, flags: number) => {
    const fd = openSync(path, flags);
    opened.add(fd);
    return fd;
  };
  try {
    if (spawnSync("mkfifo", ["-m", "600", ...paths], { stdio: "ignore" }).status !== 0) return null;
    // Opening one end waits for the other, except for a reader that does not block.
    const readers = paths.map((path) => open(path, constants.O_RDONLY | constants.O_NONBLOCK));
    const writers = paths.map((path) => open(path, constants.O_WRONLY));
    if (account !== null) for (const fd of readers) fchownSync(fd, account.uid, account.gid);
    const streamOf = (fd: number, readable: boolean) => {
      opened.delete(fd);
      return new Socket({ fd, readable, writable: !readable });
    };
    return {
      ends: [
        open(paths[0]!, constants.O_RDONLY),
        writers[1]!,
        writers[2]!,
        open(markPath, constants.O_RDONLY | constants.O_CREAT),
      ],
      adopt: () => ({
        stdin: streamOf(writers[0]!, false),
        stdout: streamOf(readers[1]!, true),
        stderr: streamOf(readers[2]!, true),
      }),
      release,
    };
  } catch (error) {
    release();
    throw error;
  } finally {
    for (const path of [...paths, markPath]) rmSync(path, { force: true });
  }
}
