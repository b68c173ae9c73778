/** A disk that a test may fill. */
import { spawnSync } from "node:child_process";
import { appendFileSync, rmSync, statfsSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { temporaryDir } from "./temporary.ts";

const isDone = ([program = "", ...words]: readonly string[]): boolean =>
  spawnSync(program, words).status === 0;

/** A disk of its own of this size, or null where this user may make none. */
export function smallDisk(megabytes: number): string | null {
  const dir = temporaryDir();
  const isMounted = isDone(["mount", "-t", "tmpfs", "-o", `size=${megabytes}m`, "tmpfs", dir]);
  if (!isMounted) return null;
  onTestFinished(() => void isDone(["umount", "-l", dir]));
  return dir;
}

/** Takes all the room there is, but for `leftBytes`; returns the function that gives it back. */
export function fill(disk: string, leftBytes = 0): () => void {
  const ballast = join(disk, "ballast");
  const { bavail, bsize } = statfsSync(disk);
  const page = Buffer.alloc(4096);
  if (leftBytes > 0) appendFileSync(ballast, Buffer.alloc(bavail * bsize - leftBytes));
  else
    expect(() => {
      for (;;) appendFileSync(ballast, page);
    }).toThrow(/ENOSPC/);
  return () => rmSync(ballast);
}
