/** The lessons that draw vectors: each number is one that a node recorded, and that a class can count in the picture. */
import { describe, expect, it } from "vitest";
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import { detailOf } from "../../shared/events/typed.ts";
import { vectorOf } from "../../shared/kinds/store/scenario/expectations/application.ts";
import type { Diagram } from "../../shared/pictures/slides/diagram/diagram.ts";
import type { Mark, Story } from "../../shared/pictures/story/types.ts";
import { indexOf, lessonOf, measure, wordsOn } from "../shared/pictures/slides/decks.ts";
import { tried } from "../shared/what-ifs/offers.ts";
import { textOf } from "./scenarios.ts";

const nodes = ["A", "B", "C"];
const written = (clock: VectorClock | null | undefined): string =>
  `⟨${nodes.map((node) => clock?.[node] ?? 0).join(",")}⟩`;
const rowsOf = ({ table }: Diagram): string[] =>
  table!.rows.map(({ name, entries }) => `${name} ⟨${entries.map(({ text }) => text).join(",")}⟩`);
const recordedAt = ({ events }: Mark): string =>
  written(events.map(vectorOf).find((clock) => clock !== null));

/** Counts, on each lane, the marks from which the lanes and arrows lead to this one. */
function countedAt({ marks, arrows }: Story, mark: Mark): string {
  const past = new Set([mark]);
  for (const each of past) {
    for (const other of marks) if (other.node === each.node && other.x < each.x) past.add(other);
    for (const { from, to } of arrows) if (to === each) past.add(from);
  }
  return `⟨${nodes.map((node) => [...past].filter((each) => each.node === node).length).join(",")}⟩`;
}

describe.each([1, 2, 3])("Vector clocks (seed %i)", (seed) => {
  const lesson = () => lessonOf(textOf("52-vector-clocks.yaml"), seed);
  const diagrams = () =>
    lesson().deck.slides.flatMap(({ panels }) => panels().map(({ figure }) => figure as Diagram));

  it("draws at each mark the clock that the node recorded, and that counting gives", () => {
    for (const diagram of diagrams()) {
      const { story, table } = diagram;
      const asked = table?.rows.find(({ entries }) => entries[0]!.text === "?")?.mark;
      const drawn = diagram
        .draw({ width: 1024, height: 600, measure }, null)
        .layers.flat()
        .flatMap((shape) =>
          shape.kind === "text" && shape.text.startsWith("⟨") && shape.target?.kind === "event"
            ? [[shape.target.id, shape.text] as const]
            : [],
        );
      expect(new Map(drawn)).toEqual(
        new Map(story.marks.map((mark) => [mark.lead.id, mark === asked ? "⟨?,?,?⟩" : recordedAt(mark)])),
      );
      for (const mark of story.marks) expect(countedAt(story, mark)).toBe(recordedAt(mark));
    }
  });

  it("teaches tick, send, merge and compare", () => {
    const tables = diagrams().flatMap((diagram) =>
      diagram.table ? [...rowsOf(diagram), diagram.table.verdict ?? []].flat().join("; ") : [],
    );
    expect(tables).toEqual([
      "B had ⟨0,0,0⟩; +1 for B ⟨0,1,0⟩",
      "A had ⟨0,0,0⟩; +1 for A ⟨1,0,0⟩; m1 carries ⟨1,0,0⟩",
      "B had ⟨0,1,0⟩; m1 carries ⟨1,0,0⟩; maximum ⟨1,1,0⟩; +1 for B ⟨1,2,0⟩",
      "C had ⟨0,0,0⟩; m2 carries ⟨2,0,0⟩; maximum ⟨2,0,0⟩; +1 for C ⟨2,0,1⟩",
      "B had ⟨1,2,0⟩; +1 for B ⟨1,3,0⟩; m3 carries ⟨1,3,0⟩",
      "C had ⟨2,0,1⟩; m3 carries ⟨1,3,0⟩; C has ⟨?,?,?⟩",
      "C had ⟨2,0,1⟩; m3 carries ⟨1,3,0⟩; maximum ⟨2,3,1⟩; +1 for C ⟨2,3,2⟩",
      "send m1 ⟨1,0,0⟩; send m3 ⟨1,3,0⟩; happened before",
      "send m2 ⟨2,0,0⟩; send m3 ⟨1,3,0⟩; concurrent",
      "send m2 ⟨2,0,0⟩; send m3 ⟨1,3,0⟩; concurrent",
      "send m2 ⟨2,0,0⟩; send m3 ⟨2,4,0⟩; happened before",
    ]);
  });

  it("has the numbers of the run in its sentences", () => {
    const { deck, scenario } = lesson();
    const clock = (label: string) => vectorOf(deck.lesson!.run.labelled(label)!)!;
    expect(scenario.predict!.match(/⟨.*?⟩/g)).toEqual([
      written(clock("receive m2")),
      written(clock("send m3")),
    ]);
    expect(deck.choices[deck.right!]).toBe(written(clock("receive m3")));
    expect(wordsOn(deck, indexOf(deck, "why"))).toContain(
      nodes.map((node) => `${clock("send m3")[node] ?? 0} at ${node}`).join(", "),
    );
  });
});

it.each([
  ["drop:TELL:A:C", "C's receive of m3 has the clock ⟨1,3,1⟩."],
  ["drop:TELL:A:B", "C's receive of m3 has the clock ⟨2,2,2⟩."],
  ["drop:TELL:B:C", "C's receive of m3 never happens."],
])("a what-if of Vector clocks gives the new clock, and draws the recorded ones (%s)", (fault, headline) => {
  const { deck, comparison } = tried(52, fault);
  expect(deck.slides[0]!.caption).toBe(headline);
  // These labels name no node.
  expect(comparison.rows.map(({ topic }) => topic.name)).toContain("A's send of m2 and B's send of m3");
  const marks = deck.slides.flatMap(({ panels }) =>
    panels().flatMap(({ figure }) => (figure as Diagram).story.marks),
  );
  expect(marks).not.toEqual([]);
  expect(marks.map(({ clock }) => written(clock))).toEqual(marks.map(recordedAt));
});

it.each([1, 2, 3])("The order of delivery draws the recorded vectors that make C wait (seed %i)", (seed) => {
  const { deck, changes } = lessonOf(textOf("02-reply-before-question.yaml"), seed);
  const held = changes[0]!.eventLog.all.find(({ name }) => name === "held");
  const { needs, deliveredBefore } = detailOf(held, "held");
  const [before, after] = deck.slides
    .at(-1)!
    .panels()
    .map(({ figure }) => figure as Diagram);
  expect(rowsOf(before!)).toEqual([]);
  expect(rowsOf(after!)).toEqual([
    `C delivered ${written(deliveredBefore)}`,
    `reply needs ${written(needs)}`,
  ]);
  expect(after!.table!.rows[1]!.entries.map(({ isDecisive }) => isDecisive)).toEqual([true, false, false]);
  expect(wordsOn(deck, deck.slides.length - 1).map((text) => text.replaceAll(/\s/g, ""))).toEqual(
    expect.arrayContaining(["⟨0,0,0⟩", "⟨1,0,0⟩"]),
  );
});
