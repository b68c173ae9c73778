/** The common part of all snapshot stores: the bytes are the same, only their place differs. */
import type { Mutation } from "../../../shared/node/tables/types.ts";
import type { LogOwner } from "../log/transaction-log.ts";
import {
  type DecodedHead,
  type Foot,
  FrameEncoder,
  FrameError,
  type ReadBytes,
  readFoot,
  readHead,
  readRows,
} from "./frames.ts";
import {
  type DamagedSnapshot,
  type Snapshot,
  SnapshotError,
  type SnapshotHead,
  type SnapshotInfo,
  type SnapshotWriter,
} from "./snapshot-store.ts";

/** Where one snapshot is being written. Each call throws what the disk throws. */
export interface FrameSink {
  readonly name: string;
  write(frame: Buffer): void;
  /** The snapshot is complete, listed and durable on return. */
  finish(foot: Foot): void;
  /** Removes everything that was written, as far as the disk permits. */
  abandon(): void;
}

/** Where the bytes of one snapshot lie. */
export interface Bytes {
  readonly name: string;
  readonly size: number;
  readonly read: ReadBytes;
  close?(): void;
}

export interface Scan {
  /** Newest first. */
  readonly sound: readonly SnapshotInfo[];
  readonly damaged: readonly DamagedSnapshot[];
}

/** Lets a store write one snapshot at a time, and refuses calls after `close`. */
export abstract class FramedStore {
  readonly #owner: LogOwner;
  #writer: SnapshotWriter | null = null;
  #isClosed = false;

  constructor(owner: LogOwner) {
    this.#owner = owner;
  }

  protected abstract sinkFor(head: SnapshotHead): FrameSink;
  protected abstract scan(): Scan;

  begin(head: SnapshotHead): SnapshotWriter {
    this.assertOpen();
    this.#writer?.abandon();
    return (this.#writer = new FramedWriter(this.sinkFor(head), this.#owner, head));
  }

  list(): readonly SnapshotInfo[] {
    this.assertOpen();
    return this.scan().sound;
  }

  damaged(): readonly DamagedSnapshot[] {
    this.assertOpen();
    return this.scan().damaged;
  }

  close(): void {
    this.#writer?.abandon();
    this.#isClosed = true;
  }

  protected assertOpen(): void {
    if (this.#isClosed) throw new SnapshotError("closed", "The snapshot store is closed.");
  }
}

export class FramedWriter implements SnapshotWriter {
  readonly #sink: FrameSink;
  readonly #head: SnapshotHead;
  readonly #encoder = new FrameEncoder();
  #state: "open" | "done" | "abandoned" = "open";

  constructor(sink: FrameSink, owner: LogOwner, head: SnapshotHead) {
    this.#sink = sink;
    this.#head = head;
    this.#attempt(() => sink.write(this.#encoder.begin(owner, head)));
  }

  get plainBytes(): number {
    return this.#encoder.plainBytes;
  }

  add(rows: readonly Mutation[]): void {
    this.#attempt(() => {
      for (const frame of this.#encoder.add(rows)) this.#sink.write(frame);
    });
  }

  finish(): SnapshotInfo {
    this.#attempt(() => {
      for (const frame of this.#encoder.end()) this.#sink.write(frame);
      this.#sink.finish(this.#encoder.foot);
    });
    this.#state = "done";
    return { ...this.#head, name: this.#sink.name, ...this.#encoder.foot };
  }

  abandon(): void {
    if (this.#state !== "open") return;
    this.#state = "abandoned";
    this.#sink.abandon();
  }

  #attempt(action: () => void): void {
    if (this.#state !== "open") {
      throw new SnapshotError("closed", `The snapshot ${this.#sink.name} is no longer being written.`);
    }
    try {
      action();
    } catch (error) {
      this.abandon();
      throw cannot(`The snapshot ${this.#sink.name} cannot be written`, error);
    }
  }
}

/** Reads the beginning and the end. Throws SnapshotError "damaged", "newer_format", "foreign" or "io". */
export function infoOf(bytes: Bytes, owner: LogOwner): SnapshotInfo {
  return explained(bytes, () => {
    const decoded = readHead(bytes.read);
    checkOwner(bytes.name, decoded, owner);
    return { ...decoded.head, name: bytes.name, bytes: bytes.size, rows: footOf(bytes, decoded).rows };
  });
}

function footOf({ read, size }: Bytes, head: DecodedHead): Foot {
  try {
    return readFoot(read, size, head);
  } catch (error) {
    // The end shows that something is wrong. To find out where, all rows must be read.
    for (const _ of readRows(read, size, head));
    throw error;
  }
}

/** Throws SnapshotError on the way: all rows yielded before it are sound. */
function* rowsOf(bytes: Bytes): Generator<Mutation> {
  const frames = explained(bytes, () => readRows(bytes.read, bytes.size, readHead(bytes.read)));
  for (;;) {
    const next = explained(bytes, () => frames.next());
    if (next.done === true) return;
    yield* next.value;
  }
}

/** `open` is called when rows are requested, and `close` when no more are needed. */
export function snapshotOf(info: SnapshotInfo, open: () => Bytes): Snapshot {
  return {
    info,
    *rows() {
      const bytes = open();
      try {
        yield* rowsOf(bytes);
      } finally {
        bytes.close?.();
      }
    },
  };
}

function checkOwner(name: string, { owner: found }: DecodedHead, owner: LogOwner): void {
  const { node, cluster } = owner;
  if (found.node !== node) {
    const whose = `belongs to ${found.node}, not to ${node}`;
    throw new SnapshotError(
      "foreign",
      `The snapshot ${name} ${whose}; move it away, choose another --data-dir or --node-id=${found.node}.`,
    );
  }
  if (found.cluster !== cluster) {
    const whose = `belongs to cluster "${found.cluster}", not to "${cluster}"`;
    throw new SnapshotError(
      "foreign",
      `The snapshot ${name} ${whose}; move it away, choose another --data-dir or --cluster=${found.cluster}.`,
    );
  }
}

function explained<Result>({ name }: Bytes, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof FrameError && error.kind === "newer_format") {
      const sentence = `The snapshot ${name} ${error.message}; use the newer Lightcone, or another --data-dir.`;
      throw new SnapshotError("newer_format", sentence);
    }
    if (error instanceof FrameError) {
      const sentence = `The snapshot ${name} is damaged at byte ${error.offset}: ${error.message}.`;
      throw new SnapshotError("damaged", sentence, { offset: error.offset });
    }
    throw cannot(`The snapshot ${name} cannot be read`, error);
  }
}

/** Makes an error from the sentence and the system's error code. */
export function cannot(sentence: string, error: unknown): Error {
  if (error instanceof SnapshotError) return error;
  const code = (error as NodeJS.ErrnoException).code;
  if (code === undefined) return error as Error;
  if (code === "SQLITE_CORRUPT" || code === "SQLITE_NOTADB")
    return new SnapshotError("damaged", `${sentence}: the database is damaged there. (${code})`, {
      cause: error,
    });
  return new SnapshotError("io", `${sentence}; check the disk. (${code})`, { cause: error });
}

export const missing = (what: string) =>
  new SnapshotError("missing", `There is no snapshot ${what}; list the snapshots to see which exist.`);

export function attempt<Result>(sentence: string, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    throw cannot(sentence, error);
  }
}
