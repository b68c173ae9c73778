/** Checks a snapshot from its first byte to its last, with every checksum. Only one piece at a time is in memory. */
import { asSentence, plural } from "../../../shared/text/phrases.ts";
import { RealDisk } from "../../storage/disk/real-disk.ts";
import {
  type DecodedHead,
  FrameError,
  readFoot,
  readHead,
  readRows,
} from "../../storage/snapshots/frames.ts";
import type { LogOwner } from "../../storage/log/transaction-log.ts";
import { ownerIn, readerOf } from "./snapshot-file.ts";
import { fileReport, type FileReport, type Finding, unreadable, wholeFile } from "./report.ts";

export interface CheckedSnapshot {
  readonly report: FileReport;
  /** Null when the owner cannot be read either. */
  readonly owner: LogOwner | null;
}

const meaning = "The node skips it at startup, and uses an older snapshot or the log alone.";
const advice =
  "Nothing is lost while the log still goes back to an older snapshot or to its beginning; take a new one with lightcone snapshot.";

/** `pause` is called between pieces. Throws what the file system throws. */
export async function checkSnapshot(
  path: string,
  file: string,
  pause: () => Promise<void>,
): Promise<CheckedSnapshot> {
  const handle = new RealDisk().open(path, "read");
  let head: DecodedHead | null = null;
  const size = handle.size();
  const about = { file, what: "snapshot", bytes: size } as const;
  const of = (report: FileReport) => ({ owner: head && ownerIn(head), report });
  try {
    const read = readerOf(handle);
    head = readHead(read);
    const { rows } = readFoot(read, size, head);
    const pieces = readRows(read, size, head);
    while (pieces.next().done !== true) await pause();
    return of(fileReport(about, describeSnapshot(head.head, rows)));
  } catch (error) {
    if (!(error instanceof FrameError)) throw error;
    const contents = head === null ? "" : describeSnapshot(head.head, null);
    if (error.kind === "newer_format")
      return of(unreadable(about, `${error.message}; use the newer Lightcone`));
    const finding = snapshotFinding(file, error.offset, asSentence(error.message));
    return of(fileReport(about, contents, [{ ...finding, length: Math.max(0, size - error.offset) }]));
  } finally {
    handle.close();
  }
}

export function describeSnapshot(head: { position: number; at: number }, rows: number | null): string {
  const many = rows === null ? "rows" : plural(rows, "row");
  return `${many} as of transaction ${head.position}, ${new Date(head.at).toISOString()}`;
}

export function snapshotFinding(file: string, offset: number | null, message: string): Finding {
  return { kind: "corrupt", file, ...wholeFile, offset, message, meaning, advice };
}
