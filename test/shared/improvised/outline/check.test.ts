import { beforeAll, expect, it } from "vitest";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import type { OutlineRow, RowKind } from "../../../../shared/trace/outline/types.ts";
import { improvise, type Session } from "../session.ts";
import { check, problemsOf } from "./check.ts";
import { harshSession } from "./harsh.ts";

const sessions: Session[] = [];
beforeAll(async () => {
  for (let seed = 1; seed <= 12; seed++) sessions.push(await harshSession(seed));
  sessions.push(await improvise(1));
}, 60_000);

it("finds nothing in sessions that lose many writes", async () => {
  for (const session of sessions) expect(await check(session)).toEqual([]);
});

it.each<[string, RowKind, (row: OutlineRow) => OutlineRow[]]>([
  ["request missing", "request", () => []],
  ["request invented", "request", (row) => [row, row]],
  ["id used twice", "request", (row) => [row, row]],
  ["wrong outcome", "request", (row) => [{ ...row, outcome: "ok" }]],
  ["wrong subject", "request", (row) => [{ ...row, subject: { ...row.subject, key: null } }]],
  ["wrong load", "load", (row) => [{ ...row, rows: row.rows!.slice(1) }]],
  ["wrong count", "load", (row) => [{ ...row, outcome: "1 failed" }]],
  ["fault not listed once", "fault", () => []],
  ["fault invented", "fault", (row) => [{ ...row, title: "Network healed" }]],
  ["loss missing", "loss", () => []],
  [
    "loss invented",
    "request",
    (row) => (row.title.startsWith("write") && row.status === "ok" ? [row, { ...row, kind: "loss" }] : [row]),
  ],
  ["stale read missing", "stale read", () => []],
  ["stale read invented", "request", (row) => [row, { ...row, kind: "stale read" }]],
  ["conflict not listed once", "conflict", () => []],
  ["row out of order", "fault", (row) => [{ ...row, at: 1 }]],
  ["wrong span", "fault", (row) => [{ ...row, at: 1 }]],
])("finds “%s”", (rule, kind, falsify) => {
  const isFound = sessions.some((session) => {
    const outline = outlineOf(EventLog.of(session.events));
    const rows = outline.rows.flatMap((row) => (row.kind === kind ? falsify(row) : row));
    return problemsOf(session, { ...outline, rows }).some((text) => text.startsWith(`${rule}:`));
  });
  expect(isFound).toBe(true);
});
