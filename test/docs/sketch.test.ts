/** The sketches and questions of the manual are read as it says. */
import { describe, expect, it } from "vitest";
import { textOfFile } from "./guides/guide.ts";
import { crossing, problems, sketchOf } from "../shared/pictures/sketch/sketches.ts";

const page = textOfFile("docs/sketch.md");

describe("docs/sketch.md", () => {
  it("has sketches without a problem, and the first is the example file", () => {
    const sketches = [...page.matchAll(/^```sketch\n([^]*?)^```/gm)].map(([, text]) => text!);
    expect(sketches[0]).toBe(crossing);
    expect(sketches.flatMap(problems)).toEqual([]);
  });

  it("lists questions whose answers are computed", () => {
    const questions = [...page.matchAll(/`([^`\n]+\?)`/g)].map(([, question]) => question!);
    expect(questions.length).toBeGreaterThan(5);
    for (const question of questions)
      expect(sketchOf(`P: a\nQ: b\ncut\nask: ${question}`).question?.topic.kind, question).not.toBe("open");
  });
});
