/**
 * Stores snapshots as files: `<data-dir>/snapshots/<position, 12 digits>.snapshot`.
 *
 * A snapshot is written under a name that ends in `.tmp`, then flushed and renamed, then the directory is flushed. So a
 * file with its final name is always complete on the disk, and when `finish` returns, the name survives a power cut too
 * (Pillai et al. 2014, "All File Systems Are Not Created Equal", §3). Temporary files that a crash left are removed
 * when the store is opened. But nothing is removed, made or renamed before all files were checked: a directory that
 * belongs to another node stays as it is.
 */
import { join } from "node:path";
import type { TimeMs } from "../../../shared/ids.ts";
import { disposable } from "../../files/with-file.ts";
import type { Disk } from "../disk/disk.ts";
import type { LogOwner } from "../log/transaction-log.ts";
import { setAsideDirectory } from "../set-aside.ts";
import {
  attempt,
  type Bytes,
  FramedStore,
  type FrameSink,
  infoOf,
  missing,
  type Scan,
  snapshotOf,
} from "./framed.ts";
import {
  type DamagedSnapshot,
  type Snapshot,
  SnapshotError,
  type SnapshotHead,
  type SnapshotInfo,
  type SnapshotStore,
} from "./snapshot-store.ts";

export interface FileSnapshotOptions {
  readonly disk: Disk;
  readonly dataDir: string;
  readonly owner: LogOwner;
  /** Wall clock, for the names of things that are set aside. */
  readonly now: () => TimeMs;
  /** For a directory that another process may be using: temporary files stay. */
  readonly readOnly?: boolean;
  /** In the data directory. By default "snapshots". */
  readonly folder?: string;
}

/**
 * Number of bytes after which the file is flushed. One flush of the whole file would block the node and its log for as
 * long as the disk takes.
 */
const flushedAtOnceBytes = 1024 * 1024;
const namePattern = /^\d{12}\.snapshot$/;
const leftoverPattern = /^\d{12}\.snapshot\.tmp$/;

export class FileSnapshotStore extends FramedStore implements SnapshotStore {
  readonly #options: FileSnapshotOptions;
  readonly #folder: string;

  /** Throws SnapshotError "foreign", "newer_format" or "io", with nothing changed. */
  constructor(options: FileSnapshotOptions) {
    super(options.owner);
    this.#options = options;
    this.#folder = options.folder ?? "snapshots";
    this.scan();
    if (options.readOnly !== true) this.#removeLeftovers();
  }

  open(position: number): Snapshot {
    this.assertOpen();
    const name = this.#nameOf(position);
    if (!this.#options.disk.exists(this.#path(name))) throw missing(String(position));
    const open = () => this.#open(name);
    using bytes = disposable(open());
    return snapshotOf(infoOf(bytes, this.#options.owner), open);
  }

  prune(count: number): void {
    const old = this.list().slice(count);
    if (old.length === 0) return;
    attempt("Old snapshots cannot be removed", () => {
      for (const { name } of old) this.#options.disk.remove(this.#path(name));
      this.#options.disk.syncDirectory(this.#path(this.#folder));
    });
  }

  setAside(name: string): string {
    this.assertOpen();
    const { disk, dataDir, now } = this.#options;
    const base = name.slice(this.#folder.length + 1);
    if (!namePattern.test(base) || !disk.exists(this.#path(name))) throw missing(name);
    return attempt(`The snapshot ${name} cannot be set aside`, () => {
      const dir = setAsideDirectory(disk, dataDir, "snapshot", now());
      disk.rename(this.#path(name), this.#path(`${dir}/${base}`));
      disk.syncDirectory(this.#path(dir));
      disk.syncDirectory(this.#path(this.#folder));
      return `${dir}/${base}`;
    });
  }

  /** Reads the beginning and the end of every file. */
  protected scan(): Scan {
    const sound: SnapshotInfo[] = [];
    const damaged: DamagedSnapshot[] = [];
    for (const base of this.#names(namePattern)) {
      const name = `${this.#folder}/${base}`;
      const bytes = this.#open(name);
      try {
        const info = infoOf(bytes, this.#options.owner);
        if (this.#nameOf(info.position) === name) sound.push(info);
        else {
          const message = `The snapshot ${name} is damaged at byte 0: its head says that it was taken at position ${info.position}.`;
          damaged.push({ name, message });
        }
      } catch (error) {
        if (!(error instanceof SnapshotError) || error.kind !== "damaged") throw error;
        damaged.push({ name, message: error.message });
      } finally {
        bytes.close();
      }
    }
    sound.sort((a, b) => b.position - a.position);
    return { sound, damaged };
  }

  #nameOf(position: number): string {
    return `${this.#folder}/${String(position).padStart(12, "0")}.snapshot`;
  }

  #names(pattern: RegExp): string[] {
    return attempt(`The directory ${this.#path(this.#folder)} cannot be read`, () =>
      this.#options.disk.list(this.#path(this.#folder)).filter((name) => pattern.test(name)),
    );
  }

  #removeLeftovers(): void {
    for (const name of this.#names(leftoverPattern)) {
      attempt(`The unfinished snapshot ${this.#folder}/${name} cannot be removed`, () =>
        this.#options.disk.remove(this.#path(`${this.#folder}/${name}`)),
      );
    }
  }

  #open(name: string): Required<Bytes> {
    return attempt(`The snapshot ${name} cannot be read`, () => {
      const file = this.#options.disk.open(this.#path(name), "read");
      const read = (offset: number, length: number) => {
        const into = Buffer.allocUnsafe(length);
        return into.subarray(0, file.read(into, offset));
      };
      return { name, size: file.size(), read, close: () => file.close() };
    });
  }

  protected sinkFor({ position }: SnapshotHead): FrameSink {
    const { disk } = this.#options;
    const name = this.#nameOf(position);
    const path = this.#path(name);
    const temporary = `${path}.tmp`;
    const file = attempt(`The snapshot ${name} cannot be written`, () => {
      disk.makeDirectory(this.#path(this.#folder));
      disk.remove(temporary);
      return disk.open(temporary, "create");
    });
    let end = 0;
    let synced = 0;
    /**
     * The file to remove if writing fails. A snapshot that has replaced another one holds the same rows, so it stays.
     */
    let unfinished: string | null = temporary;
    return {
      name,
      write: (frame) => {
        file.write(frame, end);
        end += frame.length;
        if (end - synced < flushedAtOnceBytes) return;
        file.sync();
        synced = end;
      },
      finish: () => {
        file.sync();
        file.close();
        const isNew = !disk.exists(path);
        disk.rename(temporary, path);
        unfinished = isNew ? path : null;
        disk.syncDirectory(this.#path(this.#folder));
      },
      abandon: () => {
        file.close();
        try {
          if (unfinished !== null) disk.remove(unfinished);
        } catch {
          return; // The disk refuses this too: the unfinished file stays until the next start removes it.
        }
      },
    };
  }

  #path(name: string): string {
    return join(this.#options.dataDir, name);
  }
}
