import { globSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { measureSpeed } from "../../../../../main/kinds/store/speed/measure.ts";
import { workerEntry } from "../../../../entries.ts";

describe("one node against several", () => {
  const never = new AbortController().signal;
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "lightcone-test-"));
    vi.stubEnv("TMPDIR", folder);
    return () => {
      vi.unstubAllEnvs();
      rmSync(folder, { recursive: true });
    };
  });

  it("measures eventual and strong writes on real nodes, and deletes their data", async () => {
    const { status, words, rows } = await measureSpeed(
      workerEntry,
      { nodes: [2], seconds: 0.3 },
      never,
      () => {},
    );
    expect(status, words).toBe("done");
    expect(rows).toMatchObject([
      { nodes: 2, consistency: "eventual" },
      { nodes: 2, consistency: "strong" },
    ]);
    for (const { medianMs } of rows) expect(medianMs).toBeGreaterThan(0);
    expect(globSync("lightcone-*", { cwd: folder })).toEqual([]);
  });

  it("is cancelled in the middle of a measurement", async () => {
    const cancel = new AbortController();
    const end = await measureSpeed(workerEntry, { nodes: [1], seconds: 60 }, cancel.signal, ({ words }) => {
      if (words.startsWith("Measuring")) setImmediate(() => cancel.abort());
    });
    expect(end).toMatchObject({ status: "cancelled", rows: [] });
    expect(globSync("lightcone-*", { cwd: folder })).toEqual([]);
  });

  it("says so when a node ends", async () => {
    writeFileSync(join(folder, "ends.js"), "process.exit(1);");
    const { status, words } = await measureSpeed(
      join(folder, "ends.js"),
      { nodes: [1], seconds: 1 },
      never,
      () => {},
    );
    expect([status, words]).toEqual(["failed", expect.stringContaining("node-1 ended")]);
  });
});
