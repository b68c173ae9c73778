import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, it, onTestFinished, vi } from "vitest";
import { openSqliteClockFile } from "../../../../main/storage/clocks/sqlite-clock-file.ts";

it("has the drive write out its cache, which macOS does only on request", () => {
  const dir = mkdtempSync(join(tmpdir(), "lightcone-clock-file-"));
  const pragma = vi.spyOn(Database.prototype, "pragma");
  const store = openSqliteClockFile(join(dir, "clocks.db"));
  const database = pragma.mock.contexts[0] as Database.Database;
  pragma.mockRestore();
  onTestFinished(async () => {
    await store.close();
    rmSync(dir, { recursive: true });
  });
  expect(database.pragma("fullfsync", { simple: true })).toBe(1);
  expect(database.pragma("synchronous", { simple: true })).toBe(2);
});
