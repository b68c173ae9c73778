import { mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { watchFiles } from "../../../main/files/watch.ts";
import { skipped } from "../../skipped.ts";

it.skipIf(skipped(process.platform === "win32", "links need special rights on Windows"))(
  "reports each change once, when it has settled",
  () => {
    const folder = mkdtempSync(join(tmpdir(), "lightcone-watch-"));
    vi.useFakeTimers();
    onTestFinished(() => {
      vi.useRealTimers();
      rmSync(folder, { recursive: true });
    });
    const at = (name: string) => join(folder, name);
    for (const name of ["a", "b"]) writeFileSync(at(name), name);
    symlinkSync("a", at("link"));
    let changes = 0;
    watchFiles([at("link")], () => changes++);
    const changesAfter = (looks: number) => {
      for (let look = 0; look < looks; look++) vi.advanceTimersToNextTimer();
      return changes;
    };
    expect(changesAfter(5)).toBe(0);

    writeFileSync(at("a"), "half");
    expect(changesAfter(1)).toBe(0);
    writeFileSync(at("a"), "half and the rest");
    expect([changesAfter(1), changesAfter(1), changesAfter(5)]).toEqual([0, 1, 1]);

    symlinkSync("b", at("next"));
    renameSync(at("next"), at("link"));
    expect(changesAfter(5)).toBe(2);
    rmSync(at("b"));
    expect(changesAfter(5)).toBe(3);
  },
);
