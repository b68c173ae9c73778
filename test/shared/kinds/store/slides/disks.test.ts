import { describe, expect, it } from "vitest";
import { textOf } from "../../../../assets/scenarios.ts";
import { lessonOf } from "../../../pictures/slides/decks.ts";
import { edited, figureOn, idOf, layoutFaults, shapesOf, textsOf } from "./pictures.ts";

const rot = lessonOf(textOf("21-bit-rot.yaml"));
const flush = lessonOf(textOf("22-flush-fails.yaml"));
const power = lessonOf(textOf("23-power-cut.yaml"));

describe("the figure of disks", () => {
  it("shows a damaged value until the start discards it, and then the copy of another node", () => {
    const states = [0, 1, 2].map(
      (later) => /C: disk (\w+)\.$/.exec(figureOn(rot.deck, "step", later).description)![1],
    );
    expect(states).toEqual(["damaged", "empty", "milk"]);
    const aimed = shapesOf(figureOn(rot.deck, "answer")).map(
      (shape) => rot.eventLog.event(idOf(shape))?.name,
    );
    expect(aimed).toEqual(expect.arrayContaining(["disk", "HANDOVER", "handover", "reply"]));
  });

  it("draws the message that asked for a copy", () => {
    const heads = shapesOf(figureOn(rot.deck, "answer")).filter(
      (shape) => shape.kind === "path" && shape.isClosed,
    );
    expect(heads).toHaveLength(2);
  });

  it.each([1, 2, 3])("does not claim to know what a failed flush has left, under seed %i", (seed) => {
    const { description } = figureOn(lessonOf(textOf("22-flush-fails.yaml"), seed).deck, "answer");
    expect(description).toContain("acknowledged by A and B.");
    expect(description).toContain("B: memory milk, disk milk. C: memory not running, disk unknown.");
  });

  it("does not show the failure before it happens", () => {
    expect(figureOn(flush.deck, "step", 1).description).toMatch(/C: memory empty, disk empty\.$/);
  });

  it("draws a copy that arrives after the reply to the right of it", () => {
    expect(figureOn(flush.deck, "answer").description).toMatch(/acknowledged.*flush fails/);
  });

  it("keeps a write that is not flushed in memory only, and loses it with the power", () => {
    const states = [0, 1, 2].map(
      (later) => /C: (memory .*)\.$/.exec(figureOn(power.deck, "step", later).description)![1],
    );
    expect(states).toEqual([
      "memory milk, disk empty",
      "memory not running, disk empty",
      "memory empty, disk empty",
    ]);
    expect(textsOf(figureOn(power.deck, "answer"))).toEqual(
      expect.arrayContaining(["power cut", "read: nothing"]),
    );
  });

  it("tells a kill from a power cut", () => {
    const [flushed, killed] = [0, 1].map((later) => figureOn(power.deck, "change", later, 1).description);
    expect(flushed).toMatch(/power cut.*read: milk.*C: memory milk, disk milk/);
    expect(killed).toMatch(/killed.*read: milk.*C: memory milk, disk milk/);
  });

  it("refuses words for a label that does not exist", () => {
    expect(() => edited("21-bit-rot.yaml", ["rots: { tone", "rotten: { tone"])).toThrow(
      /line \d+.*"rotten"|:\d+.*"rotten"/,
    );
  });

  it("says so when there are too many nodes", () => {
    const { deck } = edited("22-flush-fails.yaml", ["[A, B, C]", "[A, B, C, D, E, F, G, H, I]"]);
    expect(textsOf(figureOn(deck, "scene"))).toEqual(["The rows of 9 nodes do not fit on this slide."]);
  });

  it("fits every canvas", () =>
    expect([rot, flush, power].flatMap(({ deck }) => layoutFaults(deck))).toEqual([]));
});
