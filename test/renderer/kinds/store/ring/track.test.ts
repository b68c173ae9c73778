import { describe, expect, it } from "vitest";
import { arcPath } from "../../../../../renderer/kinds/store/ring/track.ts";

describe("an arc as a path", () => {
  it("is drawn clockwise, in two halves when it is long", () => {
    expect(arcPath({ from: 0, to: 0.25 }, 100)).toBe("M0,-100A100,100 0 0 1 100,0");
    expect(arcPath({ from: 0, to: 1 }, 100)).toBe("M0,-100A100,100 0 0 1 0,100A100,100 0 0 1 0,-100");
  });
});
