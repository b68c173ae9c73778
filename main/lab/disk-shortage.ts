/**
 * Keeps the lab from filling the disk of its data directory, on which the nodes would then fail.
 *
 * The highest load records about 2 MB a second, so below a reserve the lab runs no load. An idle cluster and the
 * requests of other programs still add to the recording, so below a much smaller minimum the recording pauses too.
 * Both limits are a share of a small disk, and a fixed size on a large one.
 */
import { statfsSync } from "node:fs";
import { bytesText } from "../../shared/text/size.ts";

const reserve = { share: 1 / 4, bytes: 500e6 };
const minimum = { share: 1 / 16, bytes: 50e6 };

export interface DiskShortage {
  readonly freeBytes: number;
  /** True below the minimum. */
  readonly isSevere: boolean;
  /** Says how little is free, and what to do. */
  readonly text: string;
}

/** Null while the disk of this folder has its reserve, or does not tell. */
export function diskShortage(folder: string): DiskShortage | null {
  const { freeBytes, totalBytes } = spaceAt(folder);
  const bytesOf = ({ share, bytes }: typeof reserve): number => Math.min(bytes, share * totalBytes);
  if (freeBytes >= bytesOf(reserve)) return null;
  return {
    freeBytes,
    isSevere: freeBytes < bytesOf(minimum),
    text: `The disk of ${folder} has only ${bytesText(freeBytes)} free, and the lab keeps ${bytesText(bytesOf(reserve))} for the nodes. Free some space: delete recordings under "Recordings", or with "lightcone tidy --recordings".`,
  };
}

function spaceAt(folder: string): { readonly freeBytes: number; readonly totalBytes: number } {
  try {
    const { bavail, blocks, bsize } = statfsSync(folder);
    return { freeBytes: bavail * bsize, totalBytes: blocks * bsize };
  } catch {
    // The recorder reports a folder that is gone.
    return { freeBytes: 0, totalBytes: 0 };
  }
}
