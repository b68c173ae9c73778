/** A snapshot as a separate file outside of any data directory, to be kept elsewhere and restored from. */
import { dirname } from "node:path";
import { asNodeId } from "../../../shared/ids.ts";
import type { Mutation } from "../../../shared/node/tables/types.ts";
import type { DiskFile } from "../../storage/disk/disk.ts";
import { RealDisk } from "../../storage/disk/real-disk.ts";
import { temporarySuffix } from "../../storage/disk/whole-file.ts";
import type { LogOwner } from "../../storage/log/transaction-log.ts";
import { FramedWriter } from "../../storage/snapshots/framed.ts";
import { type DecodedHead, readHead, readRows, type ReadBytes } from "../../storage/snapshots/frames.ts";
import type { SnapshotHead, SnapshotInfo, SnapshotWriter } from "../../storage/snapshots/snapshot-store.ts";
import { slicesOf } from "../../storage/steps.ts";

/** When `finish` returns, the file has its name and is complete and durable. Throws SnapshotError. */
export function snapshotFileWriter(path: string, owner: LogOwner, head: SnapshotHead): SnapshotWriter {
  const disk = new RealDisk();
  // A name that is not in use, so that no existing file is overwritten.
  const temporary = `${path}.${process.pid}${temporarySuffix}`;
  const file = disk.open(temporary, "create");
  let end = 0;
  const place = {
    name: path,
    write: (frame: Buffer) => {
      file.write(frame, end);
      end += frame.length;
    },
    finish: () => {
      file.sync();
      file.close();
      disk.rename(temporary, path);
      disk.syncDirectory(dirname(path));
    },
    abandon: () => {
      file.close();
      disk.remove(temporary);
    },
  };
  return new FramedWriter(place, owner, head);
}

const rowsAtOnce = 1_000;

/** Writes all rows and finishes the snapshot. */
export function writeRows(writer: SnapshotWriter, rows: Iterable<Mutation>): SnapshotInfo {
  try {
    for (const slice of slicesOf(rows, rowsAtOnce)) writer.add(slice);
    return writer.finish();
  } catch (error) {
    writer.abandon();
    throw error;
  }
}

export const ownerIn = ({ owner: { node, cluster } }: DecodedHead): LogOwner => ({
  node: asNodeId(node),
  cluster,
});

export interface SnapshotFile {
  readonly head: DecodedHead;
  rows(): Generator<Mutation>;
  close(): void;
}

/** Throws FrameError, here and while rows are read, and what the file system throws. */
export function openSnapshotFile(path: string): SnapshotFile {
  const file = new RealDisk().open(path, "read");
  const read = readerOf(file);
  try {
    const head = readHead(read);
    return {
      head,
      *rows() {
        for (const piece of readRows(read, file.size(), head)) yield* piece;
      },
      close: () => file.close(),
    };
  } catch (error) {
    file.close();
    throw error;
  }
}

/** Returns fewer bytes only at the end of the file, whatever a damaged length asks for. */
export const readerOf =
  (file: DiskFile): ReadBytes =>
  (offset, length) => {
    const buffer = Buffer.allocUnsafe(Math.min(length, Math.max(0, file.size() - offset)));
    return buffer.subarray(0, file.read(buffer, offset));
  };
