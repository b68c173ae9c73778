import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { SessionFile } from "../../../main/sessions/file.ts";
import { SqlQueries } from "../../../main/sessions/sql/queries.ts";
import { withRows } from "../../../main/sessions/sql/read.ts";
import { eventsOf } from "../lab/events.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-sql-"));
const path = join(dir, "live.lightcone");
const live = SessionFile.create(path, { id: "live", name: "Live", createdAt: 1, recordedBy: "test" });
live.append(eventsOf("node-1", 7, 1, 1_500));
const queries = new SqlQueries();
afterAll(async () => {
  await queries.cancel();
  live.close();
  rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
});

it("recording and other queries go on beside an endless query, until it is cancelled", async () => {
  const sql = "SELECT count(*) FROM events a, events b, events c, events d";
  const endless = queries.run({ path, sql }, "endless").catch((error: Error) => error.message);
  const many = await queries.run({ path, sql: "SELECT id, x'ff', NULL FROM events ORDER BY id" });
  expect([many.rows.length, many.rows[0], many.hasMore]).toEqual([1_000, [1, "x'ff'", null], true]);
  live.append(eventsOf("node-2", 7, 1, 6_000));
  expect(await queries.run({ path, sql: "SELECT count(*) AS n FROM events;" })).toEqual({
    columns: ["n"],
    rows: [[7_500]],
    hasMore: false,
  });
  await queries.cancel("endless");
  expect(await endless).toBe("The query was cancelled.");
});

it("names the mistake in a query", async () => {
  await expect(queries.run({ path, sql: "SELECT nod FROM events" })).rejects.toThrow("no such column: nod");
});

it("refuses whatever would write", () => {
  const other = join(dir, "other.db");
  for (const sql of [
    "DELETE FROM events RETURNING id",
    "DROP TABLE meta",
    `VACUUM INTO '${other}'`,
    `ATTACH '${other}' AS other`,
    "SELECT 1; DELETE FROM events",
  ])
    expect(() => withRows(path, sql, (_, rows) => [...rows]), sql).toThrow(
      /is read-only|more than one statement/,
    );
  expect(existsSync(other)).toBe(false);
});
