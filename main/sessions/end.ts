/**
 * Finds out how a recording ended.
 *
 * While a session is recorded, its newest events are in the write-ahead log beside the file. So a plain copy of the
 * file alone is a valid session that lacks its end, and its events do not show that.
 *
 * Therefore the file identifies itself while it is recorded: it holds its own number on the disk (inode) and the time
 * when it got that number. These differ in a copy. If they match, the file is the recording itself: then either it is
 * still being recorded, or its lab was killed. In that case the log lies beside it, and it is complete up to there.
 */
import { statSync } from "node:fs";

/** Files of earlier versions do not say how they ended, and count as closed. */
export type SessionEnd = "closed" | "recording" | "killed" | "copied";

export const openEnd = (path: string) => `open:${numberOf(path)}`;

/** `isOpenElsewhere` tells whether another program has the file open. It is called only if the answer matters. */
export function endOf(path: string, stored: string | undefined, isOpenElsewhere: () => boolean): SessionEnd {
  if (stored === undefined || stored === "closed") return "closed";
  if (stored === "killed") return "killed";
  if (stored !== openEnd(path)) return "copied";
  return isOpenElsewhere() ? "recording" : "killed";
}

export const endNotes: Readonly<Record<SessionEnd, string | null>> = {
  closed: null,
  recording: "It is still being recorded: more will follow.",
  killed: "Its lab ended without closing it: it holds what had been recorded until then.",
  copied: "It was copied while it was recorded: the end may be missing. Export it from the lab instead.",
};

function numberOf(path: string): string {
  const { ino, birthtimeMs } = statSync(path, { bigint: true });
  return `${ino}:${birthtimeMs}`;
}
