/**
 * Checks whether the file of a session is still at its path while it is recorded.
 *
 * Most systems allow a file to be removed, replaced or moved while a program writes to it. SQLite does not notice: it
 * goes on writing to a file without a name, and everything is lost with the last process that has it open.
 *
 * The file is recognised by its number on the disk (device and inode). A file that is overwritten in place (`cp other
 * session`, `> session`) keeps its number, but it becomes shorter or holds another session. Windows does not allow an
 * open file to be removed or moved, so only overwriting can happen there.
 */
import { type BigIntStats, statSync } from "node:fs";

/** What happened to the file. */
export type Loss = "removed" | "replaced" | "overwritten";

export class FileWatch {
  readonly #path: string;
  /** Reads the file at the path, and checks whether it is still this session. */
  readonly #holdsSession: () => boolean;
  #file: BigIntStats | null;
  #log: BigIntStats | null;

  /** The file and its write-ahead log must be there. */
  constructor(path: string, holdsSession: () => boolean) {
    this.#path = path;
    this.#holdsSession = holdsSession;
    this.#file = statOf(path);
    this.#log = statOf(`${path}-wal`);
  }

  /**
   * Returns null while the file is in place. Takes a few microseconds, or a fraction of a millisecond after a write to
   * the file.
   */
  poll(): Loss | null {
    try {
      return this.#poll();
    } catch {
      // The system gives no answer, which proves nothing.
      return null;
    }
  }

  /** Whether the write-ahead log beside the file is still the original one. */
  get hasLog(): boolean {
    try {
      return isSame(statOf(`${this.#path}-wal`), this.#log);
    } catch {
      return true;
    }
  }

  #poll(): Loss | null {
    const now = statOf(this.#path);
    if (now === null) return "removed";
    if (!isSame(now, this.#file)) return "replaced";
    if (now.mtimeNs === this.#file?.mtimeNs) return null;
    if (now.size < (this.#file?.size ?? 0) || !this.#holdsSession()) return "overwritten";
    this.#file = now;
    return null;
  }
}

/** Returns null when nothing has this name. Throws when the system gives no answer. */
const statOf = (path: string) => statSync(path, { bigint: true, throwIfNoEntry: false }) ?? null;

const isSame = (one: BigIntStats | null, other: BigIntStats | null) =>
  one?.ino === other?.ino && one?.dev === other?.dev;
