import { expect, it } from "vitest";
import { findRow, linesOf, pageRows, type Unfolding } from "../../../renderer/outline/lines.ts";
import type { OutlineRow } from "../../../shared/trace/outline/types.ts";
import { noSubject } from "../../../shared/trace/search/subject.ts";

const row = (id: string, more: Partial<OutlineRow> = {}): OutlineRow => ({
  id,
  kind: "request",
  at: 0,
  title: id,
  subject: noSubject,
  events: [],
  ...more,
});
const rows = [
  row("write", { status: "ok" }),
  row("load", { kind: "load", rows: [row("good", { status: "ok" }), row("bad", { status: "failed" })] }),
  row("kill", { kind: "fault" }),
];
const shown = (all: OutlineRow[], unfolding: Partial<Unfolding> = {}, chosen: string | null = null) =>
  linesOf(all, { filter: "all", opened: new Map(), pages: new Map(), ...unfolding }, chosen).map((line) =>
    "row" in line ? line.id : line.earlier,
  );

it("a load is one line until it is opened, or one of its requests is chosen", () => {
  expect(shown(rows)).toEqual(["write", "load", "kill"]);
  const open = ["write", "load", "good", "bad", "kill"];
  expect(shown(rows, { opened: new Map([["load", true]]) })).toEqual(open);
  expect(shown(rows, {}, "bad")).toEqual(open);
  expect(findRow(rows, "bad")?.status).toBe("failed");
});

it("a filter finds rows inside others", () => {
  expect(shown(rows, { filter: "failed" })).toEqual(["load", "bad"]);
  expect(shown(rows, { filter: "faults" })).toEqual(["kill"]);
});

it("a long list counts the rows that it leaves out, and keeps the chosen one", () => {
  const many = Array.from({ length: pageRows + 50 }, (_, index) => row(`r${index}`));
  expect(shown(many).slice(0, 2)).toEqual([50, "r50"]);
  expect(shown(many, {}, "r7").slice(0, 4)).toEqual([7, "r7", 42, "r50"]);
  expect(shown(many, {}, "r0").slice(0, 3)).toEqual(["r0", 49, "r50"]);
  expect(shown(many, {}, "r49").slice(0, 3)).toEqual([49, "r49", "r50"]);
  const above = { pages: new Map([["above r2", 2]]) };
  expect(shown(many, above, "r2").slice(0, 5)).toEqual(["r0", "r1", "r2", 47, "r50"]);
  expect(shown(many, { pages: new Map([["before null", 2]]) })).toHaveLength(many.length);
});
