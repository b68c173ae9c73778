/** The roles of Raft on the lanes of a slide's diagram. */
import { expect, it } from "vitest";
import { indexOf, shapesOn, wordsOn } from "../../../../pictures/slides/decks.ts";
import { lesson } from "./shots.ts";

it("a leader is named in its lane before anything has happened", () => {
  const texts = shapesOn(lesson("27-stale-leader").deck, 0).filter((shape) => shape.kind === "text");
  const heightOf = (words: string) => texts.find(({ text }) => text === words)!.at[1];
  expect(heightOf("leader, term 1")).toBeCloseTo(heightOf("A"));
});

it("a candidacy that is won is left out", () => {
  const { deck } = lesson("27-stale-leader");
  const roles = wordsOn(deck, indexOf(deck, "answer")).filter((words) => words.includes("term"));
  expect(roles.sort()).toEqual(["leader, term 1", "leader, term 2"]);
});
