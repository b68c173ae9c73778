/** The words of an algorithm's bands on a slide. */
import { expect, it } from "vitest";
import { indexOf, lessonOf, shapesOn, wordsOn } from "./decks.ts";
import { oldText } from "./rules/lessons.ts";

/** The coordinator commits and crashes at once, so its band is too short for its word. */
function wordsWith(diagram: string): string[] {
  const { deck } = lessonOf(`
name: Bands
answer: The end.
cluster: { kind: two-phase-commit, nodes: [Coordinator, A, B] }
steps:
  - do: [{ crash: { node: Coordinator, sends: 2 } }, { act: { node: Coordinator, action: begin } }]
  - { after: 400ms, do: { note: end } }
picture: { diagram: { lanes: [A, Coordinator, B], hide: [{ name: ASK }] } }
label: { decision: { name: output } }
proof: { look: [decision], picture: { diagram: ${diagram} } }
`);
  return wordsOn(deck, indexOf(deck, "answer"));
}

it("a hidden label gets no band, and the others keep theirs", () => {
  expect(wordsWith("{}")).toContain("prepared");
  const words = wordsWith("{ hide: [{ name: label, text: prepared }] }");
  expect(words).not.toContain("prepared");
  expect(words).toContain("commit");
});

it("a short band does not repeat what its step says", () => {
  expect(wordsWith("{ say: { decision: decides } }")).toContain("commit");
  const words = wordsWith("{ say: { decision: decides commit } }");
  expect(words.filter((word) => word.includes("commit"))).toEqual(["decides commit"]);
});

it("a traitor is named on the line of its name, and its band has its word once", () => {
  const { deck } = lessonOf(oldText("44-byzantine-generals"));
  const heightsOf = (word: string) =>
    shapesOn(deck, indexOf(deck, "change")).flatMap((shape) =>
      shape.kind === "text" && shape.text === word ? Math.round(shape.at[1]) : [],
    );
  const traitors = [heightsOf("B")[0], heightsOf("General")[1]];
  expect(heightsOf("traitor")).toEqual(traitors);
  expect(heightsOf("lies")).toEqual(traitors);
});
