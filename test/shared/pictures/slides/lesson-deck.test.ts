/** From a lesson's file and its run to its slides. */
import { describe, expect, it } from "vitest";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { deckOf } from "../../../../shared/pictures/slides/deck.ts";
import { drawSlide, slideSize } from "../../../../shared/pictures/slides/draw-slide.ts";
import { textOf } from "../../../assets/scenarios.ts";
import { indexOf, lessonOf, measure, shapesOn, wordsOn } from "./decks.ts";

const quorum = textOf("12-quorum-not-linearizable.yaml");

describe("the slides of lesson 12", () => {
  const { deck, source, eventLog, changes } = lessonOf(quorum);
  const answer = indexOf(deck, "answer");

  it("show the clients with what they were told, and the lanes with what they held then", () => {
    expect(wordsOn(deck, answer).toSorted()).toEqual(
      [
        ["client 1", "write v1: in flight", "client 2", "read: v1", "then", "client 3", "read: v0"],
        ["A", "v0", "v1", "slow write", "B", "v0", "C", "v0", "v1", "v0"],
        ["2 of 3: A and B", "B does not store v1", "2 of 3: B and C"],
      ]
        .flat()
        .toSorted(),
    );
  });

  it("do not draw what has not happened yet", () => {
    for (let index = 0; index < answer - 1; index++) expect(wordsOn(deck, index)).not.toContain("read: v0");
    expect(wordsOn(deck, answer - 1)).toContain("read: v0");
  });

  it("show the title only from the answer on, because it gives the answer away", () => {
    const hasTitle = deck.slides.map((_, index) =>
      drawSlide(deck, index, { ...slideSize, measure })
        .layers.flat()
        .some((shape) => shape.kind === "text" && shape.text === deck.title),
    );
    expect(hasTitle.indexOf(true)).toBe(answer);
  });

  it("keep each mark where it was on the slide before", () => {
    const [before, after] = [answer - 1, answer].map((index) =>
      shapesOn(deck, index).findLast(
        (shape) => shape.kind === "path" && shape.fill === "value-1" && shape.isClosed,
      ),
    );
    expect(before).toBeDefined();
    expect(before).toEqual(after);
  });

  it("draw the cone of an event that is clicked", () => {
    const selected = deck.slides[answer]!.events[0]!;
    expect(wordsOn(deck, answer)).not.toContain("past");
    expect(wordsOn(deck, answer, { selected })).toContain("past");
  });

  it("show both runs of a change, and only the events of the first can be clicked", () => {
    const change = indexOf(deck, "change");
    expect(wordsOn(deck, change)).toEqual(
      expect.arrayContaining(["A read only reads", "read: v0", "read: v1"]),
    );
    const below = shapesOn(deck, change).filter((shape) => shape.kind === "circle" && shape.centre[1] > 450);
    expect(below.length).toBeGreaterThan(0);
    expect(below.filter(({ target }) => target !== undefined)).toEqual([]);
  });

  it("give no answer to a change whose run did not go as expected", () => {
    const other = lessonOf(quorum.replace("readRepair: blocking", "hints: true")).deck;
    expect(other.slides.at(-1)).toMatchObject({
      kind: "change",
      caption: expect.stringContaining("did not go as"),
    });
  });

  it("give no answer when the run did not go as expected", () => {
    const other = deckOf({ ...source, holds: false }, eventLog, changes)!;
    expect(other.slides.at(-1)!.caption).toContain("did not go as the lesson expects");
    expect(other.right).toBeNull();
  });
});

it("stamps are read from the clocks of the run", () => {
  const text = textOf("06-last-write-wins-loses.yaml").replace("offset: 5s", "offset: 70s");
  const { deck } = lessonOf(text);
  const shapes = shapesOn(deck, indexOf(deck, "answer"));
  expect(wordsOn(deck, indexOf(deck, "answer"))).toEqual(
    expect.arrayContaining(["stamp 12:01:10", "stamp 12:00:01"]),
  );
  const discarded = shapes.findIndex((shape) => shape.kind === "text" && shape.text === "later");
  expect(shapes[discarded + 1], "the line through the discarded value").toMatchObject({ kind: "path" });
});

it("the verdict on a cut follows from its arrows", () => {
  const { deck } = lessonOf(textOf("33-consistent-cut.yaml"));
  expect(wordsOn(deck, indexOf(deck, "answer"))).toContain("consistent cut");
  expect(wordsOn(deck, indexOf(deck, "why"))).toContain("inconsistent cut");
});

it("a scenario without slides has no deck", () => {
  expect(lessonOf(textOf("old/11-read-repair.yaml")).deck).toBeNull();
});

const lineOf = (text: string, part: string) => text.slice(0, text.indexOf(part)).split("\n").length;

describe("a mistake gets a sentence with its line", () => {
  it.each([
    ["look: [write]", "look: [wirte]", 'is "wirte", and no label has this name'],
    ["right: v0 or v1", "right: v2", '"right" is "v2", which is not one of the "choices"'],
    ["next: [first answered,", "next: [nobody,", 'is "nobody", and no label has this name'],
    ["set: { cluster.replication", "set: { steps.99.replication", 'this file has no field at "steps.99'],
    ["set: { cluster.replication", "set: { __proto__.replication", 'this file has no field at "__proto__'],
    ["key: k, nth: 2 }", "key: k, after: second asked }", "no label further up has this name"],
    ["caption: Client 1", `caption: ${"long ".repeat(40)}`, "170"],
  ])("%s as %s", (from, to, sentence) => {
    const text = quorum.replace(from, to);
    expect(() => parseScenario(text, "l.yaml")).toThrow(`l.yaml:${lineOf(text, to)}: `);
    expect(() => parseScenario(text, "l.yaml")).toThrow(sentence);
  });

  it("a change that makes the scenario wrong", () => {
    const text = quorum.replace("readRepair: blocking", "readRepair: sometimes");
    expect(() => parseScenario(text, "l.yaml")).toThrow(
      `l.yaml:${lineOf(text, "- instead:")}: with this change, `,
    );
  });

  it("a label that matches no event of the run", () => {
    const text = quorum.replace("write: { node: A,", "write: { node: B,");
    expect(lessonOf(text).deck.problems[0]).toBe(
      `lesson.yaml:${lineOf(text, "look: [write]")}: no event of this run matches the label "write": correct it under "label".`,
    );
  });
});
