import { describe, expect, it } from "vitest";
import { textOf } from "../../../../assets/scenarios.ts";
import { lessonOf } from "../../../pictures/slides/decks.ts";
import { circlesOf, edited, figureOn, idOf, layoutFaults, shapesOf, textsOf } from "./pictures.ts";

const file = "16-ring-against-modulo.yaml";
const { deck, eventLog } = lessonOf(textOf(file));
const handover = eventLog.all.find(({ name }) => name === "handover")!;

describe("the figure of the ring", () => {
  it("shows nothing of the newcomer before it joins", () => {
    const texts = textsOf(figureOn(deck, "scene"));
    expect(texts).toEqual(expect.arrayContaining(["A", "B", "C", "D", "30 keys"]));
    expect(texts).not.toContain("E");
  });

  it("moves no key before the newcomer has received it", () => {
    expect(textsOf(figureOn(deck, "step", 1))).toEqual(expect.arrayContaining(["E", "was C’s", "30 keys"]));
  });

  it("has a loud dot for each key that was handed over", () => {
    const dots = circlesOf(figureOn(deck, "answer"), "node-5").filter((dot) => idOf(dot) === handover.id);
    expect(dots).toHaveLength(5);
    expect(handover.detail!["keys"]).toHaveLength(5);
    expect(circlesOf(figureOn(deck, "answer"), "faint")).toHaveLength(25);
  });

  it("says how many keys move, on the ring and with modulo", () => {
    const answer = figureOn(deck, "answer");
    expect(textsOf(answer)).toEqual(expect.arrayContaining(["5 of 30 keys", "17 %", "77 %"]));
    expect(answer.description).toContain(
      "5 of 30 keys move from C to E. With the hash modulo n, 23 of 30 keys move.",
    );
    expect(textsOf(figureOn(deck, "why", 1))).toContain("23 of 30 keys move");
  });

  it("names every giver when there are many tokens", () => {
    expect(figureOn(deck, "change", 0, 1).description).toContain("move from A, B, C and D to E");
  });

  it("marks the dots of the selected event", () => {
    const glows = shapesOf(figureOn(deck, "answer"), handover.id).filter(({ stroke }) => stroke === "accent");
    expect(glows).toHaveLength(5);
  });

  it("fits every canvas, also with nodes that lie close together", () => {
    expect(layoutFaults(deck)).toEqual([]);
    // N lies 1 % of the ring before A.
    expect(layoutFaults(edited(file, ["E", "N"]).deck)).toEqual([]);
  });
});
