/** The checks of the papers' results and of properties, on right tables and on wrong ones. */
import { expect, it } from "vitest";
import { parse } from "yaml";
import type { Row } from "../../../shared/pictures/slides/what-if/comparison.ts";
import { whatIfSchema } from "../../../shared/scenario/schema/what-if.ts";
import { textOf } from "../../assets/scenarios.ts";
import { lessonFiles, whatIfOn } from "./offers.ts";
import { type Compared, papersAreRight } from "./papers.ts";
import { propertiesAreRight } from "./properties.ts";

const played = (lesson: number, change: string): Compared =>
  whatIfOn(
    textOf(lessonFiles().find((file) => Number.parseInt(file) === lesson)!),
    whatIfSchema.parse(parse(change)),
  );

const drop = (message: string, from: string, to: string) =>
  `drop: { message: ${message}, from: ${from}, to: ${to}, nth: 1 }`;

/** What both checks find after a change to one row. */
function found({ runs, comparison }: Compared, row?: Row, ...instead: Row[]): string {
  const rows = comparison.rows.flatMap((each) => (each === row ? instead : each));
  const changed = { runs, comparison: { ...comparison, rows } };
  return [...papersAreRight(changed), ...propertiesAreRight(changed)].join();
}

const rowsOf = ({ comparison }: Compared, ...kinds: string[]) =>
  comparison.rows.filter(({ topic }) => kinds.includes(topic.about.kind));

it.each([
  ["two-phase commit", 51, drop("VOTE", "B", "Coordinator")],
  ["Paxos", 50, drop("ACCEPT", "A", "B")],
  ["Chandy-Lamport", 38, drop("MARKER", "B", "A")],
  ["Ricart-Agrawala", 39, drop("OK", "B", "A")],
  ["the bully election", 40, "crash: { node: N2, at: 1500 }"],
  ["primary-backup", 41, drop("COPY", "A", "B")],
  ["reliable broadcast", 42, drop("NEWS", "B", "C")],
  ["the two generals", 43, drop("ATTACK", "A", "B")],
  ["the Byzantine generals", 44, drop("HEARD", "B", "A")],
  ["linearizability", 12, "delay: { message: READ_REPLY, from: B, to: C, nth: 1, by: 6000 }"],
  ["causal order", 2, "crash: { node: C, at: 44.506 }"],
])("a row of %s that is wrong, missing or has swapped sides is found", (_, lesson, change) => {
  const tried = played(lesson, change);
  expect(found(tried)).toBe("");
  const rows = rowsOf(tried, "result", "property");
  expect(rows.some(({ difference }) => difference !== "none")).toBe(true);
  for (const row of rows) {
    const finding = `wrong ${row.topic.about.kind}`;
    for (const side of ["left", "right"] as const)
      expect(found(tried, row, { ...row, [side]: { ...row[side], value: !row[side].value } })).toContain(
        finding,
      );
    if (row.difference === "none") continue;
    expect(found(tried, row, { ...row, left: row.right, right: row.left })).toContain(finding);
    expect(found(tried, row)).toContain(finding);
  }
});

it("a row that no check understands is found", () => {
  const tried = played(43, drop("ATTACK", "A", "B"));
  const row = rowsOf(tried, "property")[0]!;
  const other: Row = {
    ...row,
    topic: { ...row.topic, about: { kind: "property", key: "total order is kept" } },
  };
  expect(found(tried, row, row, other)).toContain("unchecked property");
});
