/** Shows the intact rows of a snapshot, and the damage between them, like the records of a log. Changes nothing. */
import { basename } from "node:path";
import type Database from "better-sqlite3";
import type { RecordView } from "../../../shared/contract/storage.ts";
import type { Position } from "../../../shared/node/tables/types.ts";
import type { Disk } from "../disk/disk.ts";
import { readWhole } from "../disk/whole-file.ts";
import { hasTable } from "../has-table.ts";
import { emptyRecord, mutationFields } from "../log/inspect.ts";
import { readable, unreadable } from "../log/sqlite-rows.ts";
import { FrameError, intactFrames, prefixBytes, readHead } from "./frames.ts";
import type { SnapshotHead } from "./snapshot-store.ts";

export interface ReadableSnapshot {
  readonly file: string;
  readonly position: Position;
  /** The offset and length of a row are those of its frame. Throws for a newer format, and when the disk fails. */
  records(): Iterable<RecordView>;
}

/** Whole frames, from this offset of the snapshot on. */
interface Piece {
  readonly offset: number;
  readonly bytes: Buffer;
}

/** `file` is the name that its records give for it. */
export function snapshotInFile(disk: Disk, path: string, file: string): ReadableSnapshot {
  const position = Number.parseInt(basename(path), 10) || 0;
  return {
    file,
    position,
    records: () => recordsOf(file, position, [{ offset: 0, bytes: readWhole(disk, path) }]),
  };
}

/** The snapshots in this state, in the order of their writing. `name` is that of the database. */
export function snapshotsInTables(
  database: Database.Database,
  name: string,
  state: "complete" | "set aside",
): ReadableSnapshot[] {
  if (!hasTable(database, "snapshot_frames")) return [];
  const query = "SELECT id, position FROM snapshots WHERE state = ? ORDER BY id";
  const found = database.prepare<[string], { id: number; position: Position }>(query).all(state);
  return found.map(({ id, position }) => {
    const suffix = state === "complete" ? "" : ` (set aside, number ${id})`;
    const file = `${name}/snapshots/${String(position).padStart(12, "0")}${suffix}`;
    return { file, position, records: () => recordsOf(file, position, piecesInTable(database, id)) };
  });
}

/** Each frame has a query of its own, so that a damaged page does not hide the later frames. */
function* piecesInTable(database: Database.Database, id: number): Generator<Piece> {
  const offsets = database.prepare<[number], number>(
    "SELECT at FROM snapshot_frames WHERE snapshot = ? ORDER BY at",
  );
  const frame = database.prepare<[number, number], Buffer>(
    "SELECT frame FROM snapshot_frames WHERE snapshot = ? AND at = ?",
  );
  const found: number[] = [];
  readable(() => {
    for (const offset of offsets.pluck().iterate(id)) found.push(offset);
  });
  for (const offset of found) {
    const bytes = readable(() => frame.pluck().get(id, offset));
    if (bytes !== unreadable && Buffer.isBuffer(bytes)) yield { offset, bytes };
  }
}

function* recordsOf(file: string, position: Position, pieces: Iterable<Piece>): Generator<RecordView> {
  const common: RecordView = { ...emptyRecord, file, position };
  let [reached, size] = [prefixBytes, prefixBytes];
  const damageUpTo = (end: number, problem: string): RecordView => ({
    ...common,
    type: "damaged",
    offset: reached,
    bytes: end - reached,
    problem,
  });
  for (const { offset, bytes } of pieces) {
    const head = offset === 0 ? headIn(bytes) : null;
    if (head !== null) [common.clock, common.at] = [head.clock, head.at];
    size = Math.max(size, offset + bytes.length);
    for (const { start, end, rows, isFoot } of intactFrames(bytes)) {
      if (offset + start > reached) yield damageUpTo(offset + start, "Not what was written.");
      if (isFoot) return;
      const place = { ...common, type: "put", offset: offset + start, bytes: end - start };
      for (const [ordinal, row] of rows.entries())
        yield { ...place, ordinal, ...mutationFields(row, Infinity) };
      reached = offset + end;
    }
  }
  yield damageUpTo(size, "The end of the snapshot is damaged or missing.");
}

/** Null when the head is damaged. */
function headIn(bytes: Buffer): SnapshotHead | null {
  try {
    return readHead((offset, length) => bytes.subarray(offset, offset + length)).head;
  } catch (error) {
    if (error instanceof FrameError && error.kind === "damaged") return null;
    throw error;
  }
}
