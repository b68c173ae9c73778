/**
 * Snapshots that live as long as the store object: for tests, and for nodes that are meant to forget. They use the same
 * bytes as those on a disk, so a reader never gets the object that was written.
 */
import { FramedStore, type FrameSink, missing, type Scan, snapshotOf } from "./framed.ts";
import type { Snapshot, SnapshotHead, SnapshotInfo, SnapshotStore } from "./snapshot-store.ts";

interface Kept {
  readonly info: SnapshotInfo;
  readonly bytes: Buffer;
}

export class MemorySnapshotStore extends FramedStore implements SnapshotStore {
  readonly #kept = new Map<number, Kept>();

  protected sinkFor(head: SnapshotHead): FrameSink {
    const frames: Buffer[] = [];
    const name = `snapshot ${head.position}`;
    return {
      name,
      write: (frame) => void frames.push(frame),
      finish: ({ rows }) => {
        const bytes = Buffer.concat(frames);
        this.#kept.set(head.position, { info: { ...head, name, bytes: bytes.length, rows }, bytes });
      },
      abandon: () => void (frames.length = 0),
    };
  }

  protected scan(): Scan {
    const all = [...this.#kept.values()].map(({ info }) => info);
    return { sound: all.sort((a, b) => b.position - a.position), damaged: [] };
  }

  open(position: number): Snapshot {
    this.assertOpen();
    const found = this.#kept.get(position);
    if (found === undefined) throw missing(String(position));
    const { info, bytes } = found;
    const read = (offset: number, length: number) => bytes.subarray(offset, offset + length);
    return snapshotOf(info, () => ({ name: info.name, size: bytes.length, read }));
  }

  prune(count: number): void {
    for (const { position } of this.list().slice(count)) this.#kept.delete(position);
  }

  setAside(name: string): string {
    this.assertOpen();
    const found = [...this.#kept.values()].find(({ info }) => info.name === name);
    if (found === undefined) throw missing(name);
    this.#kept.delete(found.info.position);
    return `set-aside ${name}`;
  }
}
