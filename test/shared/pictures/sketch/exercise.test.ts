/** Exercises from a seed, and the check of a student's clocks. */
import { describe, expect, it } from "vitest";
import { checkClock } from "../../../../shared/pictures/sketch/check.ts";
import { exerciseOf, exerciseSizes } from "../../../../shared/pictures/sketch/exercise.ts";
import { crossing, problems, sketchOf } from "./sketches.ts";

describe("an exercise", () => {
  it("stays the same for its seed, because lecturers hand out seeds", () => {
    expect(exerciseOf(7)).toMatchInlineSnapshot(`
      "title: Exercise 7
      lanes: P, Q, R

      Q: a
      Q -> R: m1 ...
      P: b
      P -> R: m2
      ... m1
      R: c
      R -> P: m3
      P -> Q: m4
      "
    `);
  });

  it.each(exerciseSizes)(
    "that is %s has no problem, a message on each lane, and differs by its seed",
    (size) => {
      const texts = Array.from({ length: 100 }, (_, seed) => exerciseOf(seed, size));
      for (const text of texts) {
        const { lanes, items } = sketchOf(text);
        expect(problems(text)).toEqual([]);
        expect(new Set(items.filter(({ kind }) => kind !== "local").map(({ lane }) => lane))).toEqual(
          new Set(lanes),
        );
      }
      expect(new Set(texts.map((text) => text.replace(/^title.*/, ""))).size).toBeGreaterThan(50);
    },
  );
});

describe("a student's clock", () => {
  const sketch = sketchOf(crossing);
  const [first, send, , receive] = sketch.items;

  it.each(["⟨3,1,0⟩", "<3, 1, 0>", " [3 1 0] ", "(3;1;0)", "3,1,0", "V = (3,1,0)", "（３，１，０）"])(
    "may be written as %j",
    (written) => {
      expect(checkClock(sketch, receive!, "vector", written)).toEqual({ verdict: "right" });
    },
  );

  it("may be a Lamport clock, or still be empty", () => {
    expect(
      ["3", "L = 3", " "].map((written) => checkClock(sketch, receive!, "lamport", written).verdict),
    ).toEqual(["right", "right", "empty"]);
  });

  it.each([
    [receive, "vector", "3,1", "unreadable", "in the order P, Q, R"],
    [receive, "lamport", "-3", "unreadable", "one whole number"],
    [
      receive,
      "vector",
      "3,0,0",
      "wrong",
      "entry by entry, the larger of P's last clock and the clock at the send of m2",
    ],
    [receive, "vector", "2,1,0", "wrong", "adds one to P's own entry"],
    [send, "vector", "2,1,0", "wrong", "only when it receives a message"],
    [receive, "lamport", "2", "wrong", "the larger of P's last clock"],
    [first, "lamport", "0", "wrong", "starts at zero"],
  ] as const)("gets its rule, but no number (%#)", (item, kind, written, verdict, rule) => {
    const checked = checkClock(sketch, item!, kind, written);
    expect(checked).toEqual({ verdict, hint: expect.stringContaining(rule) });
    expect(JSON.stringify(checked)).not.toMatch(/\b\d/);
  });
});
