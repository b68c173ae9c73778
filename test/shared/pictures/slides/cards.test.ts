import { expect, it } from "vitest";
import type { Diagram } from "../../../../shared/pictures/slides/diagram/diagram.ts";
import { textOf } from "../../../assets/scenarios.ts";
import { indexOf, lessonOf, measure, wordsOn } from "./decks.ts";

const crash = (states: string) => `
name: A crash
cluster: { kind: paxos, nodes: [A, B, C] }
rarePaths: false
steps:
  - do: { act: { node: A, action: propose, value: milk } }
    caption: B accepts.
    look: [accepts]
    until: accepts
  - after: 100ms
    do: { kill: B }
    caption: B crashes.
  - after: 100ms
    do: { note: end }
label:
  accepts: { node: B, type: receive, name: ACCEPT }
picture: { diagram: { states: ${states} } }
`;

function stepsOf(text: string): Diagram[] {
  const steps = lessonOf(text).deck.slides.filter(({ kind }) => kind === "step");
  return steps.map((slide) => slide.panels()[0]!.figure as Diagram);
}

it("a card has the fields of state and disk, under their names and at their nodes", () => {
  const [first] = stepsOf(crash("[accepted, { field: phase, as: now, at: [A] }]"));
  expect(first!.description).toContain(
    "A: accepted (1, milk); now accepting. B: accepted (1, milk) (changed).",
  );
});

it("of a node that is down, only the disk is shown", () => {
  expect(stepsOf(crash("[accepted, phase]"))[1]!.description).toContain("B: down; accepted (1, milk). C:");
});

it("a field that the node does not have says so on the slide", () => {
  const { deck } = lessonOf(crash("[acepted]"));
  expect(wordsOn(deck, indexOf(deck, "step"))).toContain("no such field");
});

it("lines go on in a second column, and cards without room are reported", () => {
  const [first] = stepsOf(crash("[promised, ballot, seen]"));
  const drawn = (width: number) => first!.draw({ width, height: 270, measure }, null);
  const leftOf = (name: string) =>
    drawn(1024)
      .layers.flat()
      .flatMap((shape) => (shape.kind === "text" && shape.text === name ? shape.at[0] : []))[0]!;
  expect(leftOf("ballot")).toBe(leftOf("promised"));
  expect(leftOf("seen")).toBeGreaterThan(leftOf("promised"));
  expect(drawn(300).missing).toContain("the nodes' states");
});

it("a candidate keeps its votes when it wins", () => {
  expect(stepsOf(textOf("48-raft-election.yaml"))[3]!.description).toContain(
    "B: role leader (changed); term 2; voted for B; votes from A, B (changed).",
  );
});

it("a leader's entry is committed before its followers know it", () => {
  const { description } = stepsOf(textOf("49-raft-log.yaml"))[3]!;
  expect(description).toContain(
    "A: role follower; term 2; log 3: no-op (committed), 4: put x = tea; commit 3.",
  );
  expect(description).toContain(
    "4: put x = tea (committed) (changed); commit 4 (changed); counted A, B (changed).",
  );
});

it("on an upright slide, the cards stand below lanes that have the whole width", () => {
  const diagram = stepsOf(textOf("49-raft-log.yaml"))[4]!;
  const { layers, missing, plot } = diagram.draw({ width: 720, height: 900, measure, isUpright: true }, null);
  const heightsOf = (text: string) =>
    layers.flat().flatMap((shape) => (shape.kind === "text" && shape.text === text ? shape.at[1] : []));
  expect(missing).toEqual([]);
  expect(plot.right).toBeGreaterThan(650);
  expect(heightsOf("role")).toHaveLength(3);
  expect(Math.min(...heightsOf("role"))).toBeGreaterThan(Math.min(...heightsOf("C")));
});
