import { expect, it } from "vitest";
import { faultsOf, type LaidOut, screen } from "./laid-out.ts";

const label = (text: string, left: number, size = 20) => ({
  text,
  size,
  box: { left, top: 300, right: left + 30, bottom: 320 },
});

it("finds each kind of fault", () => {
  const crowd = Array.from({ length: 21 }, (_, index) => label("x", 200 + 35 * index));
  const labels = [label("a", 0), label("b", 20), label("c", 100, 19), label("d", 1000), ...crowd];
  const slide: LaidOut = { kind: "answer", box: screen, labels, top: 150, missing: ["e"], buttons: [] };
  expect(faultsOf(slide, ["a b", "d y"])).toEqual([
    '"d y" is not there in full',
    'no room for "e"',
    '"b" overlaps "a"',
    '"c" has 19.0 px',
    '"d" is cut off',
    "the picture has 25 labels",
  ]);
});
